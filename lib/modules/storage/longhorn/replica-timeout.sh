#!/bin/bash
# A volume keeps the parameters that its StorageClass had at creation. Earlier releases set a stale replica timeout of 30 minutes.
: "${stale_minutes?for which Longhorn keeps a failed replica}"

short_timeout_volumes() {
  kubectl -n longhorn-system get volumes.longhorn.io -o 'jsonpath={range .items[*]}{.metadata.name} {.spec.staleReplicaTimeout}{"\n"}{end}' | awk '$2 == 30 { print $1 }'
}
has_replica_timeouts() {
  local volumes
  volumes=$(short_timeout_volumes) || return 1
  [ -z "$volumes" ] || { echo "volumes still discard a failed replica after 30 minutes: ${volumes//$'\n'/ }"; return 1; }
}
set_replica_timeouts() {
  local volumes volume result=0
  volumes=$(short_timeout_volumes) || return 1
  for volume in $volumes; do
    kubectl -n longhorn-system patch volumes.longhorn.io "$volume" --type merge -p "{\"spec\": {\"staleReplicaTimeout\": $stale_minutes}}" > /dev/null || result=1
  done
  return $result
}
