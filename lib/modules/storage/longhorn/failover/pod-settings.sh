#!/bin/bash
# Functions that check the admission policies for the pods of a failover, and restart the pods that predate them.
: "${variable?that the policy for API connections sets}"
: "${groups?lines of NAMESPACE SELECTOR PATTERN. The pattern matches the QoS class and variable names of a current pod}"
. lib/runbook/wait-for.sh

settings='{{.status.qosClass}}{{range (index .spec.containers 0).env}} {{.name}}{{end}}'

policies_work() {
  local found
  found=$(kubectl -n longhorn-system run slipway-policy-test --image=none --env TEST=1 --labels app=csi-attacher --dry-run=server -o "go-template=$settings") || return 1
  [[ $found == Burstable*"$variable"* ]] || { echo 'new pods do not get the settings yet'; return 1; }
}
# "NAMESPACE SELECTOR NAME" of each pod without its settings.
outdated_pods() {
  local namespace selector pattern pods
  while read -r namespace selector pattern; do
    pods=$(kubectl -n "$namespace" get pods -l "$selector" --field-selector status.phase=Running \
      -o 'go-template={{range .items}}{{if not .metadata.deletionTimestamp}}{{.metadata.name}} '"$settings"'{{"\n"}}{{end}}{{end}}' < /dev/null) || return 1
    awk -v group="$namespace $selector" -v pattern="$pattern" 'NF && $0 !~ pattern { print group, $1 }' <<< "$pods"
  done <<< "$groups"
}
none_outdated() {
  local pods
  pods=$(outdated_pods) || return 1
  [ -z "$pods" ] || { echo "without the settings: $(cut -d' ' -f3 <<< "$pods" | xargs)"; return 1; }
}
ready_pods() { # NAMESPACE SELECTOR
  kubectl -n "$1" get pods -l "$2" -o 'jsonpath={range .items[*]}{.status.conditions[?(@.type=="Ready")].status}{"\n"}{end}' | awk '/True/ { n++ } END { print n + 0 }'
}
has_ready_pods() { [ "$(ready_pods "$1" "$2")" -ge "$3" ]; }
# One at a time, so that volumes can be attached throughout. These pods carry no I/O.
restart_outdated() {
  local pods namespace selector pod ready
  pods=$(outdated_pods)
  while read -r namespace selector pod; do
    [ -n "$pod" ] || continue
    ready=$(ready_pods "$namespace" "$selector")
    kubectl -n "$namespace" delete pod "$pod" --ignore-not-found --timeout=120s < /dev/null
    wait_for 300 "the replacement of $pod" has_ready_pods "$namespace" "$selector" "$ready" < /dev/null
  done <<< "$pods"
}
