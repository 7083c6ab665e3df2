#!/bin/bash
# `runs` succeeds when the NFS provisioner was applied from this manifest and all its replicas are available. Runs after ../made-class.sh.
: "${deployment?its Deployment}"
: "${wanted_replicas?how many replicas}"
: "${manifest_sum?the SHA-256 of its manifest}"

. lib/runbook/last-warning.sh
runs() {
  local sum ready
  class_is || return 1
  sum=$(mark_of -n slipway-storage get deployment "$deployment") || return 1
  [ "$sum" = "$manifest_sum" ] || { echo 'the NFS provisioner is not installed, or its manifest is outdated'; return 1; }
  ready=$(kubectl -n slipway-storage get deployment "$deployment" -o 'jsonpath={.status.updatedReplicas} {.status.availableReplicas}') || return 1
  [ "$ready" = "$wanted_replicas $wanted_replicas" ] || {
    ready=${ready#* }
    echo "${ready:-0} of $wanted_replicas NFS provisioner replicas are available $(last_warning slipway-storage)"
    return 1
  }
}
