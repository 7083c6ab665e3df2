#!/bin/bash
# Deletes the reviewed leftovers through Longhorn. Each is checked again first, because a run can be retried much later.
: "${leftovers?one word each: RESOURCE/NAME/VOLUME/DIRECTORY/VERDICT}"
. lib/modules/storage/longhorn/replicas.sh

still_leftover() { # RESOURCE NAME VOLUME DIRECTORY VERDICT
  local seen
  seen=$(longhorn get replicas.longhorn.io -o 'jsonpath={range .items[*]}{.metadata.name} {.spec.dataDirectoryName} {.spec.failedAt}{"\n"}{end}') || return 1
  awk -v name="$2" -v directory="$4" '$2 == directory && ($1 != name || $3 == "") { exit 1 }' <<< "$seen" || { echo 'a replica uses it again'; return 1; }
  # On a host that is down, Longhorn would delete only the object and leave the files.
  if [ "$1" = orphans ]; then
    seen=$(longhorn get orphans.longhorn.io "$2" -o 'jsonpath={.status.conditions[?(@.type=="DataCleanable")].status}') || return 1
  else
    seen=$(longhorn get replicas.longhorn.io "$2" -o 'jsonpath={.spec.nodeID}') || return 1
    seen=$(longhorn get nodes.longhorn.io "$seen" -o 'jsonpath={.status.conditions[?(@.type=="Ready")].status}') || return 1
  fi
  [ "$seen" = True ] || { echo 'its host or disk is unavailable'; return 1; }
  [[ $3 != slipway-backup-* ]] || return 0
  seen=$(longhorn get volumes.longhorn.io "$3" --ignore-not-found -o name) || return 1
  if [ -z "$seen" ]; then
    [ "$5" = unknown ] || { echo "volume $3 no longer exists"; return 1; }
    return 0
  fi
  [ "$5" != unknown ] || { echo "volume $3 exists again"; return 1; }
  seen=$(lacking_replicas) || return 1
  # An orphan may occupy the space that a rebuild needs. A failed replica is what Longhorn would rebuild.
  awk -v resource="$1" -v volume="$3" '$1 == volume && ($2 == 0 || resource == "replicas") { print "volume " $1 " has " $2 " of " $3 " replicas"; exit 1 }' <<< "$seen"
}
remaining_leftovers() {
  local seen leftover name
  seen=$(longhorn get orphans.longhorn.io,replicas.longhorn.io -o 'jsonpath={.items[*].metadata.name}') || return 1
  for leftover in $leftovers; do
    name=${leftover#*/}
    [[ " $seen " != *" ${name%%/*} "* ]] || echo "$leftover"
  done
}
remove_leftovers() {
  local remaining leftover resource name volume directory verdict reason result=0
  remaining=$(remaining_leftovers) || return 1
  for leftover in $remaining; do
    IFS=/ read -r resource name volume directory verdict <<< "$leftover"
    if reason=$(still_leftover "$resource" "$name" "$volume" "$directory" "$verdict"); then
      echo "Deleting $directory"
      longhorn delete "$resource.longhorn.io" "$name" --ignore-not-found --wait=false > /dev/null || result=1
    else
      echo "Kept $directory: ${reason:-it could not be checked}. Review the operation again" >&2
      result=1
    fi
  done
  return $result
}
leftovers_removed() {
  local remaining
  remaining=$(remaining_leftovers) || return 1
  [ -z "$remaining" ] || { echo "Not deleted yet: $(cut -d / -f 4 <<< "$remaining" | paste -sd ' ')"; return 1; }
}
