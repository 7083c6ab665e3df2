#!/bin/bash
# `pods_here`: the pods that have to leave a node, a line each: NAMESPACE NAME ending|PHASE KIND, where KIND makes the pod again. Pods of DaemonSets and
# static pods (of kind Node) belong to the node. So does what a controller has put there since the node was cordoned: it tolerates that, as Rainbond's
# gateway does, and would come back after each eviction.
: "${node?that they run on}"

pods_here() {
  local pods since
  since=$(kubectl get node "$node" --ignore-not-found -o 'jsonpath={.spec.taints[?(@.key=="node.kubernetes.io/unschedulable")].timeAdded}') || return 1
  pods=$(kubectl get pods --all-namespaces --field-selector "spec.nodeName=$node" -o 'go-template={{range .items}}{{$kind := "nobody"}}{{range .metadata.ownerReferences}}{{if .controller}}{{$kind = .kind}}{{end}}{{end}}{{.metadata.namespace}} {{.metadata.name}} {{if .metadata.deletionTimestamp}}ending{{else}}{{.status.phase}}{{end}} {{$kind}} {{.metadata.creationTimestamp}}{{"\n"}}{{end}}') || return 1
  awk -v since="$since" 'NF >= 4 && $4 != "DaemonSet" && $4 != "Node" && ($4 == "nobody" || since == "" || $5 <= since) { print $1, $2, $3, $4 }' <<< "$pods"
}
