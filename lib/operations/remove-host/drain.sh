#!/bin/bash
# Empties a node pod by pod. Disruption budgets decide when each may go, and the log names the one that holds a pod back.
: "${seconds?that the budgets may take}"
: "${alone?pods that nothing makes again and that may go all the same: NAMESPACE/NAME, with blanks between}"
: "${forced?pods whose budget never lets go and that may go all the same}"
. lib/runbook/wait-for.sh
. lib/operations/remove-host/pods-here.sh

evict() { # NAMESPACE NAME
  printf '{"apiVersion":"policy/v1","kind":"Eviction","metadata":{"namespace":"%s","name":"%s"}}' "$1" "$2" |
    kubectl create --raw "/api/v1/namespaces/$1/pods/$2/eviction" -f - 2>&1
}
budgets() { # NAMESPACE: prints the PodDisruptionBudgets that currently allow no disruption
  kubectl -n "$1" get poddisruptionbudgets -o 'go-template={{range .items}}{{.metadata.name}} {{.status.disruptionsAllowed}} {{.status.currentHealthy}} {{.status.desiredHealthy}}{{"\n"}}{{end}}' < /dev/null |
    awk '$2 == 0 { printf "%s%s (%s pods healthy, %s needed)", (found++ ? ", " : ""), $1, $3, $4 }'
}
# NAMESPACE NAME: succeeds if one of Slipway's own budgets blocks the pod, and the other replica is unschedulable or has had three minutes
# to start. These budgets must not block the upgrade of a small or full cluster.
own_budget_yields() {
  local selectors selector pods
  selectors=$(kubectl -n "$1" get poddisruptionbudgets -l app.kubernetes.io/managed-by=slipway -o 'jsonpath={.items[*].metadata.annotations.slipway\.io/pods}' < /dev/null) || return 1
  for selector in $selectors; do
    pods=$(kubectl -n "$1" get pods -l "$selector" -o 'jsonpath={range .items[*]}{.metadata.name} {.status.conditions[?(@.type=="PodScheduled")].reason}{"\n"}{end}' < /dev/null) || return 1
    grep -q "^$2 " <<< "$pods" || continue
    if grep -q ' Unschedulable$' <<< "$pods" || [ $((SECONDS - drain_began)) -ge 180 ]; then return 0; fi
  done
  return 1
}
drain_began=$SECONDS
empty() {
  local pods namespace name state kind said held='' ending=''
  pods=$(pods_here) || { echo 'could not list the pods on the node'; return 1; }
  [ -n "$pods" ] || return 0
  while read -r namespace name state kind; do
    if [ "$state" = ending ]; then ending="$ending $namespace/$name"; continue; fi
    case " $forced " in *" $namespace/$name "*)
      kubectl -n "$namespace" delete pod "$name" --ignore-not-found --wait=false < /dev/null > /dev/null
      continue ;;
    esac
    if said=$(evict "$namespace" "$name"); then ending="$ending $namespace/$name"; continue; fi
    case $said in
      *NotFound*) ;;
      *'disruption budget'*)
        if own_budget_yields "$namespace" "$name"; then
          kubectl -n "$namespace" delete pod "$name" --ignore-not-found --wait=false < /dev/null > /dev/null
          ending="$ending $namespace/$name"
        else
          held="$held${held:+; }$namespace/$name cannot be evicted; PodDisruptionBudgets in its namespace that allow no disruptions: $(budgets "$namespace")"
        fi ;;
      *) held="$held${held:+; }$namespace/$name: $said" ;;
    esac
  done <<< "$pods"
  # Limit the rate of eviction requests.
  sleep 2
  if [ -n "$held" ]; then echo "$held"; else echo "terminating:$ending"; fi
  return 1
}

unknown=
pods=$(pods_here)
while read -r namespace name state kind; do
  [ "$kind" = nobody ] || continue
  case "$state $alone " in ending*|Succeeded*|Failed*|*" $namespace/$name "*) ;; *) unknown="$unknown $namespace/$name" ;; esac
done <<< "$pods"
if [ -n "$unknown" ]; then
  echo "These pods have no controller to recreate them, and their deletion was not accepted:$unknown. Delete them and retry, or reopen the operation's page and accept their deletion" >&2
  exit 1
fi
wait_for "$seconds" "the pods on $node to be evicted" empty
