#!/bin/bash
# `gateways_route` succeeds when every gateway serves the check route with the current configuration. `restart_gateways` replaces those
# that don't, one at a time. The caller defines `http_ask`.
: "${gateways?NAME=ADDRESS of each gateway host, separated by spaces}"
: "${check_host?host name of the check route}"
: "${current?its status code on a working gateway}"
: "${stale?its status code on a gateway that ignores changes}"
: "${drain_route?manifest that moves the virtual IP away from HOST}"
: "${drain_seconds?how long Keepalived needs for that; 0 without a virtual IP or a second gateway}"
. lib/runbook/wait-for.sh
. lib/runbook/rainbond/gateway/gateways.sh
. lib/runbook/rainbond/gateway/gateway-config.sh

responds() { # PATTERN NAME=ADDRESS…
  local gateway status failed=0
  for gateway in "${@:2}"; do
    status=$(http_ask "${gateway#*=}" 80 "$check_host" "/${gateway%=*}" | awk 'NR == 1 { print $2 }') || true
    [[ $status =~ ^($1)$ ]] && continue
    failed=1
    case $status in
      '') echo "the gateway on ${gateway%=*} does not respond at ${gateway#*=}:80" ;;
      "$stale") echo "the gateway on ${gateway%=*} ignores route changes: its ingress controller has stopped or restarted" ;;
      *) echo "the gateway on ${gateway%=*} answers the check route with HTTP $status" ;;
    esac
  done
  return "$failed"
}
gateways_route() {
  local outdated
  outdated=$(outdated_gateways) || return 1
  [ -z "$outdated" ] || { echo "the gateway has an outdated configuration on: $outdated"; return 1; }
  # shellcheck disable=SC2086 # one argument per gateway
  responds "$current" $gateways
}

end_drain() { kubectl delete --ignore-not-found -f - <<< "$drain_route" > /dev/null; }
# The old process can outlive its pod object, so the new pod must be ready too.
replaced() {
  separate_gateways
  [[ $'\n'$(gateway_pods) == *$'\n'"${1%=*} True "* ]] || { echo 'its new pod is not ready'; return 1; }
  responds "$current" "$1"
}
restart_gateway() { # NAME=ADDRESS
  local name=${1%=*}
  echo "Restarting the gateway on $name"
  # Retried, because the API may share the virtual IP that has just moved.
  wait_for 60 'the API server' kubectl -n rbd-system delete pods -l name=rbd-gateway --field-selector "spec.nodeName=$name"
  wait_for 60 'the API server' end_drain
  wait_for 240 "the gateway on $name" replaced "$1" || {
    echo "No further gateway was restarted. Check the logs, then resume the run: kubectl -n rbd-system logs -l name=rbd-gateway --all-containers --prefix" >&2
    return 1
  }
}
restart_gateways() {
  local each outdated
  end_drain
  # shellcheck disable=SC2086 # one argument per gateway
  wait_for 90 'the check route' responds "$current|$stale" $gateways 2>&1 || true
  # Broken gateways first, so that they can take over from the working ones.
  for each in $gateways; do
    if ! wait_for 5 'the check route' responds "$current" "$each" 2> /dev/null; then restart_gateway "$each"; fi
  done
  outdated=$(outdated_gateways)
  for each in $gateways; do
    [[ " $outdated " == *" ${each%=*} "* ]] || continue
    if [ "$drain_seconds" != 0 ]; then
      echo "Moving the virtual IP away from ${each%=*}"
      kubectl apply -f - <<< "${drain_route/HOST/${each%=*}}" > /dev/null
      sleep "$drain_seconds"
    fi
    restart_gateway "$each"
  done
}
