#!/bin/bash
# Writes through one API server and reads through each, then restarts components that may have cached newer data.
: "${addresses?of the restored control planes, with spaces between}"
: "${lost?names of control planes that are lost, with spaces between}"
: "${networks?namespaces of pod networks, with spaces between}"
. lib/runbook/wait-for.sh

proof=slipway-restore-proof written=$(date -u +%Y-%m-%dT%H:%M:%SZ)
write() { kubectl -n kube-system create configmap $proof --from-literal=written="$written" --dry-run=client -o yaml | kubectl apply --server-side --force-conflicts -f -; }
reads() { # ADDRESS
  local found
  found=$(kubectl --server "https://$1:6443" -n kube-system get configmap $proof -o 'jsonpath={.data.written}') || return 1
  [ "$found" = "$written" ] || { echo "the API server at $1 returned '$found', expected '$written'"; return 1; }
}
wait_for 120 'a test write to succeed' write
for address in $addresses; do
  wait_for 60 "the test value to be readable through $address" reads "$address"
  echo "Read the test value back through $address"
done
kubectl -n kube-system delete configmap $proof
# Delete the Nodes of lost hosts, so that their pods are rescheduled.
for node in $lost; do kubectl delete node "$node" --ignore-not-found --timeout=60s; done

again() { # NAMESPACE KIND…
  local names
  names=$(kubectl -n "$1" get "${@:2}" -o name --ignore-not-found)
  [ -z "$names" ] || printf '%s\n' "$names" | xargs kubectl -n "$1" rollout restart
}
again kube-system daemonset/kube-proxy deployment/coredns
for namespace in $networks; do again "$namespace" daemonset; done
again rbd-system deployment/rainbond-operator
echo 'Nodes after the restore:'
kubectl get nodes
