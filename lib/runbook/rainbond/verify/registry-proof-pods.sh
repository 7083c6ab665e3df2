#!/bin/bash
# `pods` prints a pod for each ready node that pulls and runs the test image. `pulled` succeeds when all of them have finished.

pods() {
  local name architecture number=0
  kubectl get nodes -o 'go-template={{range .items}}{{$ready := "False"}}{{range .status.conditions}}{{if eq .type "Ready"}}{{$ready = .status}}{{end}}{{end}}{{.metadata.name}} {{.status.nodeInfo.architecture}} {{$ready}}{{"\n"}}{{end}}' |
    awk '$3 == "True" { print $1, $2 }' | while read -r name architecture; do
      number=$((number + 1))
      cat <<POD
---
apiVersion: v1
kind: Pod
metadata: {name: pull-$number, namespace: slipway-proof, labels: {app: slipway-registry-proof}}
spec:
  nodeName: "$name"
  restartPolicy: Never
  automountServiceAccountToken: false
  terminationGracePeriodSeconds: 0
  tolerations: [{operator: Exists}]
  imagePullSecrets: [{name: registry}]
  containers:
  - {name: exit, image: "goodrain.me/slipway-proof/exit:1", imagePullPolicy: Always, command: [/exit-$architecture]}
POD
    done
}
pulled() {
  local left
  left=$(kubectl -n slipway-proof get pods -l app=slipway-registry-proof -o 'go-template={{range .items}}{{if ne .status.phase "Succeeded"}}{{.spec.nodeName}}: {{.status.phase}}{{range .status.containerStatuses}}{{with .state.waiting}} {{.reason}} {{.message}}{{end}}{{with .state.terminated}} {{.reason}} {{.message}}{{end}}{{end}}{{"\n"}}{{end}}{{end}}') || return 1
  [ -z "$left" ] || { printf 'the test image from goodrain.me has not run on %s\n' "$left"; return 1; }
}
