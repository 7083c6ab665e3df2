#!/bin/bash
# Functions that check the admission policy for Longhorn's API connections, and restart the pods that predate it.
: "${apps?values of the app label, with commas between}"
: "${variable?that the policy sets}"
. lib/runbook/wait-for.sh

policy_works() {
  local names
  names=$(kubectl -n longhorn-system run slipway-policy-test --image=none --env TEST=1 --labels "app=${apps%%,*}" --dry-run=server -o 'jsonpath={.spec.containers[0].env[*].name}') || return 1
  [[ $names == *"$variable"* ]] || { echo 'new pods do not get the timeouts yet'; return 1; }
}
# "NAME APP" of each pod without the timeouts.
outdated_pods() {
  local pods
  pods=$(kubectl -n longhorn-system get pods -l "app in ($apps)" --field-selector status.phase=Running -o 'go-template=
    {{- range .items}}{{if not .metadata.deletionTimestamp}}{{.metadata.name}} {{.metadata.labels.app}}{{range (index .spec.containers 0).env}} {{.name}}{{end}}{{"\n"}}{{end}}{{end}}') || return 1
  awk -v variable="$variable" 'NF && !index($0, variable) { print $1, $2 }' <<< "$pods"
}
none_outdated() {
  local pods
  pods=$(outdated_pods) || return 1
  [ -z "$pods" ] || { echo "without the timeouts: $(cut -d' ' -f1 <<< "$pods" | xargs)"; return 1; }
}
ready_pods() { # APP
  kubectl -n longhorn-system get pods -l "app=$1" -o 'jsonpath={range .items[*]}{.status.conditions[?(@.type=="Ready")].status}{"\n"}{end}' | awk '/True/ { n++ } END { print n + 0 }'
}
has_ready_pods() { [ "$(ready_pods "$1")" -ge "$2" ]; }
# One at a time, so that volumes can be attached throughout. These pods carry no I/O.
restart_outdated() {
  local pods pod app ready
  pods=$(outdated_pods)
  while read -r pod app; do
    [ -n "$pod" ] || continue
    ready=$(ready_pods "$app")
    kubectl -n longhorn-system delete pod "$pod" --ignore-not-found --timeout=120s < /dev/null
    wait_for 300 "the replacement of $pod" has_ready_pods "$app" "$ready" < /dev/null
  done <<< "$pods"
}
