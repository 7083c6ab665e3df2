#!/bin/bash
# Removes Rainbond's node labels and annotations, and Slipway's block of the Corefile.

. lib/runbook/rainbond/uninstall/find-objects.sh
found_marks | while read -r verb node key; do kubectl "$verb" node "$node" "$key-"; done
if [ -n "$(found_dns)" ]; then
  work=/run/slipway/uninstall-marks
  mkdir -p "$work"
  kubectl -n kube-system get configmap coredns -o 'jsonpath={.data.Corefile}' | sed '/^# slipway begin/,/^# slipway end$/d' > "$work/Corefile"
  [ -s "$work/Corefile" ] || { echo 'The Corefile would be empty without the Slipway block, so it was not changed' >&2; exit 1; }
  kubectl -n kube-system create configmap coredns --from-file=Corefile="$work/Corefile" --dry-run=client -o yaml | kubectl apply --server-side --force-conflicts --field-manager=slipway -f -
  kubectl -n kube-system rollout restart deployment coredns
  if ! kubectl -n kube-system rollout status deployment coredns --timeout=120s; then
    echo 'The CoreDNS rollout has not finished. The Rainbond records are already removed, so the cause is elsewhere:'
    kubectl -n kube-system get pods -l k8s-app=kube-dns -o wide
    kubectl -n kube-system get events --field-selector type=Warning --sort-by=.lastTimestamp | { grep coredns || true; } | tail -n 5
  fi
fi
