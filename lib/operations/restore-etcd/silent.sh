#!/bin/bash
# `silent`: 0 when neither an API server nor etcd listens on this host.
. lib/runbook/kubernetes/processes.sh

silent() {
  local component
  for component in kube-apiserver etcd; do
    ! processes $component > /dev/null || { echo "$component is still running"; return 1; }
  done
}
