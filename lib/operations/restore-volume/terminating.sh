#!/bin/bash
# A Terminating claim is deleted as soon as its pods stop, usually with its data. The caller includes volumes/workloads.sh.

protect_terminating() { # NAMESPACE CLAIM WORKLOADS: retains the volume of the claim being restored, and fails for the workloads' others
  local all name volume deleted users
  all=$(kubectl -n "$1" get persistentvolumeclaims -o 'jsonpath={range .items[*]}{.metadata.name} {.spec.volumeName} {.metadata.deletionTimestamp}{"\n"}{end}')
  while read -r name volume deleted; do
    [ -n "$deleted" ] || continue
    if [ "$name" = "$2" ]; then
      kubectl patch persistentvolume "$volume" -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
      continue
    fi
    users=$(workloads_of "$1" "$name")
    if [ -n "$users" ] && grep -qxF "$users" <<< "$3"; then
      echo "Claim $1/$name is Terminating, and stopping the application would delete it. Retain its volume and recreate the claim, then retry" >&2
      return 1
    fi
  done <<< "$all"
}
