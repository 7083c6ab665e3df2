#!/bin/bash
# `pods_here` prints NAMESPACE NAME ending|PHASE OWNER-KIND for each pod to evict. It skips DaemonSet pods, static pods, and pods that a
# controller scheduled after the cordon, such as Rainbond's gateway, which would return after each eviction.
: "${node?that they run on}"

pods_here() {
  local pods since
  since=$(kubectl get node "$node" --ignore-not-found -o 'jsonpath={.spec.taints[?(@.key=="node.kubernetes.io/unschedulable")].timeAdded}') || return 1
  pods=$(kubectl get pods --all-namespaces --field-selector "spec.nodeName=$node" -o 'go-template={{range .items}}{{$kind := "nobody"}}{{range .metadata.ownerReferences}}{{if .controller}}{{$kind = .kind}}{{end}}{{end}}{{.metadata.namespace}} {{.metadata.name}} {{if .metadata.deletionTimestamp}}ending{{else}}{{.status.phase}}{{end}} {{$kind}} {{.metadata.creationTimestamp}}{{"\n"}}{{end}}') || return 1
  awk -v since="$since" 'NF >= 4 && $4 != "DaemonSet" && $4 != "Node" && ($4 == "nobody" || since == "" || $5 <= since) { print $1, $2, $3, $4 }' <<< "$pods"
}
