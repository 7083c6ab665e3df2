#!/bin/bash
# Blocks the claims that were not loaded, before any application exists. The caller includes volumes/pending.sh.
# shellcheck disable=SC2154

block_pending() {
  local all each
  all=$(pending_claims)
  [ -n "$all" ] || { echo 'No volume needs to be blocked'; return 0; }
  apply_pending_policy
  for each in $all; do
    if [ "${each%/*}" = rbd-system ]; then
      # No application can start without Rainbond.
      echo "Warning: $each was skipped, so Rainbond starts without some of its images or files. Rebuild or upload them"
      kubectl -n rbd-system label persistentvolumeclaim "${each#*/}" "$pending_label-"
    else
      echo "Warning: $each is not restored. Its pods cannot start until you restore the volume or remove the claim's label $pending_label"
    fi
  done
}

# An API server takes a moment to load a new policy.
pending_is_blocked() {
  local all each answer
  all=$(pending_claims) || return 1
  for each in $all; do
    answer=$(kubectl -n "${each%/*}" create --dry-run=server -f - 2>&1 << POD
apiVersion: v1
kind: Pod
metadata: {name: slipway-restore-probe}
spec:
  securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
  volumes: [{name: data, persistentVolumeClaim: {claimName: "${each#*/}"}}]
  containers: [{name: probe, image: probe, securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}}]
POD
    ) || true
    [[ $answer == *'is not restored'* ]] || { echo "$each is not blocked: $answer"; return 1; }
  done
}
