#!/bin/bash
# The workloads that were running at the time of the backup carry a label until they run again.
: "${label?its key}"

awaited() { kubectl get deployments,statefulsets,daemonsets --all-namespaces -l "$label" "$@"; }

all_running() {
  local waiting
  waiting=$(awaited -o 'go-template={{range .items}}{{.metadata.namespace}}/{{.metadata.name}} {{or .spec.replicas .status.desiredNumberScheduled 0}} {{or .status.readyReplicas .status.numberReady 0}}{{"\n"}}{{end}}' |
    awk '$2 > 0 && $3 == 0 { print $1 }' | paste -sd' ') || return 1
  [ -z "$waiting" ] || { echo "workloads without a ready pod: $waiting. Fix them, or remove their label $label to skip them, then retry"; return 1; }
}
