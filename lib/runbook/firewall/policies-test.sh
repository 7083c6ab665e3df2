#!/bin/bash
# `test_policies`: on each node, a pod in a private namespace is closed to another namespace, and still gets replies and DNS responses.
# Uses `policies` and `apply` of policies.sh.
: "${test_pods?file of the test namespaces}"
: "${count?of the nodes}"
: "${domain?of the cluster}"
. lib/runbook/wait-for.sh
. lib/runbook/firewall/connects.sh

private=slipway-verify-private
public=slipway-verify-public
remove_tests() { kubectl delete namespace $private $public --ignore-not-found --wait="$1" > /dev/null; }
running_in() { kubectl -n "$1" get pods --field-selector status.phase=Running -o 'jsonpath={range .items[*]}{.spec.nodeName} {.metadata.name} {.status.podIP}{"\n"}{end}' | sort; }
pairs() { join <(running_in $private) <(running_in $public) | awk 'NF == 5'; }
all_run() { [ "$(pairs | wc -l)" -ge "$count" ] || { echo "not running on every node yet $(last_warning $private)"; return 1; }; }
# Prints the server's response, if any. Fails only if kubectl does.
response() { # NAMESPACE POD SERVER
  # shellcheck disable=SC2016 # for the shell of the pod
  kubectl -n "$1" exec "$2" -- sh -c 'for _ in 1 2; do timeout 8 nc -w 2 "$0" 8080 < /dev/null 2> /dev/null | grep . && break; sleep 0.2; done' "$3" < /dev/null
}

enforced_on() { # NODE PRIVATE-POD ADDRESS PUBLIC-POD ADDRESS
  local got labels="On $1, check that slipway-firewall.service is active and that \"modprobe xt_connlabel\" works"
  [ "$(connects "$3:8080")" = open ] || { echo "this host cannot reach the private test pod on $1"; return 1; }
  got=$(response $public "$4" "$3") || return 1
  [ -z "$got" ] || { echo "a denied connection succeeded. On $1, check that \"modprobe nft_queue\" works, and the log of kube-network-policies"; return 1; }
  got=$(response $private "$2" "$5") || return 1
  [ -n "$got" ] || { echo "a pod in a private namespace gets no replies. $labels"; return 1; }
  got=$(response $private "$2" "probe.$public.svc.$domain") || return 1
  [ -n "$got" ] || { echo "a pod in a private namespace cannot reach a Service by its DNS name. Check CoreDNS. $labels"; return 1; }
}

test_policies() {
  local found pair each failed=0 tests=()
  trap 'remove_tests false || true' EXIT
  remove_tests true
  policies "$test_pods" | apply - > /dev/null
  wait_for 120 'the test pods' all_run
  found=$(pairs)
  [ "$(grep -c . <<< "$found")" -ge "$count" ] || { echo 'A test pod has stopped' >&2; exit 1; }
  while read -ra pair; do
    wait_for 90 "NetworkPolicy on ${pair[0]}" enforced_on "${pair[@]}" &&
      echo "On ${pair[0]}, a private pod is closed to other namespaces, and gets replies and DNS responses" &
    tests+=($!)
  done <<< "$found"
  for each in "${tests[@]}"; do wait "$each" || failed=1; done
  [ $failed = 0 ] || exit 1
}
