#!/bin/bash
# Runs `kubeadm join` with the configuration in `$folder`. Retries while the host's old Node is still Ready.
# shellcheck disable=SC2154 # the script that reads this file sets it
. lib/modules/distribution/kubeadm/try-join.sh
trap 'rm -f $folder/said' EXIT
# A reinstalled host's old Node stays Ready for up to a minute, and kubeadm rejects a name that is in use.
while true; do
  try_join $folder/said --config $folder/kubeadm.yaml
  [ "$join_status" != 0 ] || break
  grep -q 'already exists in the cluster' $folder/said && [ "$SECONDS" -lt 120 ] || exit "$join_status"
  echo 'Kubernetes still reports a node with this name as Ready: trying again in 10 s'
  sleep 10
  kubeadm reset --force >/dev/null 2>&1
done
