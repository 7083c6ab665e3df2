#!/bin/bash
# `kubeadm join` with the configuration in `$folder`, again while Kubernetes still knows the host from before.
# shellcheck disable=SC2154 # the script that reads this file sets it
join() { kubeadm join --config $folder/kubeadm.yaml 2>&1 | uncoloured | tee $folder/said; }
trap 'rm -f $folder/said' EXIT
# the Node object of a host that was installed anew stays Ready for up to a minute, and kubeadm refuses a name that is in use
until join; do
  grep -q 'already exists in the cluster' $folder/said && [ "$SECONDS" -lt 120 ] || exit 1
  echo 'Kubernetes still takes the node of that name for Ready: trying again in 10 s'
  sleep 10
  kubeadm reset --force >/dev/null 2>&1
done
