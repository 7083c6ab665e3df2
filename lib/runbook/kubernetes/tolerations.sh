#!/bin/bash
# The short toleration of platform pods for an unreachable node.
: "${seconds?that they tolerate it}"
: "${pods?a namespace and a label selector on each line}"
. lib/runbook/wait-for.sh

taint=node.kubernetes.io/unreachable
policy_works() { # tests the policy with a server-side dry run of a DNS pod
  local found
  found=$(kubectl -n kube-system run slipway-failover --image=none --labels=k8s-app=kube-dns --dry-run=server -o 'jsonpath={.spec.tolerations[0].tolerationSeconds}') || return 1
  [ "$found" = "$seconds" ] || { echo "a new platform pod would tolerate an unreachable node for $found s"; return 1; }
}
slow_pods() { # NAMESPACE NAME of those that were created before the policy
  local namespace selector found
  while read -r namespace selector; do
    found=$(kubectl -n "$namespace" get pods -l "$selector" -o "jsonpath={range .items[*]}{.metadata.name} {.spec.tolerations[?(@.key==\"$taint\")].tolerationSeconds}{\"\\n\"}{end}" < /dev/null) || return 1
    awk -v namespace="$namespace" -v seconds="$seconds" 'NF > 1 && $2 != seconds { print namespace, $1 }' <<< "$found"
  done <<< "$pods"
}
none_slow() {
  local slow
  slow=$(slow_pods) || return 1
  [ -z "$slow" ] || { echo "These pods would take minutes to be evicted from an unreachable node: ${slow//$'\n'/, }"; return 1; }
}
shorten_tolerations() { # a running pod may gain a toleration, and isn't restarted for it
  local slow namespace name said
  slow=$(slow_pods)
  [ -n "$slow" ] || return 0
  while read -r namespace name; do
    said=$(kubectl -n "$namespace" patch pod "$name" --type json -p "[{\"op\": \"add\", \"path\": \"/spec/tolerations/0\", \"value\": {\"key\": \"$taint\", \"operator\": \"Exists\", \"effect\": \"NoExecute\", \"tolerationSeconds\": $seconds}}]" 2>&1 < /dev/null) ||
      [[ $said == *NotFound* ]] || { echo "$said" >&2; return 1; }
    echo "$said"
  done <<< "$slow"
}
