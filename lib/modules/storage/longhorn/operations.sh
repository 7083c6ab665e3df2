#!/bin/bash
# Longhorn's hooks for host operations.
: "${node?that is drained or removed}"
. lib/modules/storage/longhorn/replicas.sh

rebuilt() { # [NODE that doesn't count]: no volume lacks a replica for which there is room
  local seen
  seen=$(lacking_replicas "$1") || return 1
  awk '$4 == "room" { print "volume " $1 " has " $2 " of " $3 " replicas"; waits = 1 } END { exit waits }' <<< "$seen"
}
storage_is_settled() { rebuilt ''; }
# Every volume has its replicas, or one on each storage host if those are fewer. Longhorn's own disruption budget protects only the last replica.
storage_is_whole() {
  local seen
  seen=$(lacking_replicas) || return 1
  awk -v node="$node" '
    NF == 0 || $4 == "no-host" { next }
    # Only this host lacks its replica and cannot get it. Stopping the host loses nothing, and may be its repair.
    $2 > 0 && $6 == node && ($4 == "no-room" || $4 == "unavailable") { next }
    {
      advice["no-room"] = "free disk space on " $6 ", or enlarge the disks"
      advice["unavailable"] = "start, uncordon or replace " $6 ". After replacing a disk, install the plan again"
      advice["detached"] = "it is not rebuilt while unused. Install the plan again, or start its application"
      advice["faulted"] = "start any host that is off. Only if its disks are lost, restore the volume or delete its claim"
      print "volume " $1 " has " $2 " of " $3 " replicas" ($5 == "/" ? "" : " (claim " $5 ")") ($4 == "room" ? "" : ": " advice[$4])
      waits = 1
    }
    END { exit waits }' <<< "$seen"
}

node_spec() { longhorn get nodes.longhorn.io "$node" --ignore-not-found -o "jsonpath={.spec.$1}"; }
set_eviction() { # REQUESTED ALLOW-SCHEDULING
  longhorn patch nodes.longhorn.io "$node" --type merge -p "{\"spec\": {\"evictionRequested\": $1, \"allowScheduling\": $2}}" > /dev/null
}
storage_left_host() {
  local seen
  seen=$(node_spec evictionRequested) || return 1
  [ "$seen" != true ] || { echo "Longhorn is still evicting replicas from $node"; return 1; }
  seen=$(lacking_replicas "$node") || return 1
  awk -v node="$node" '$4 == "room" { print "volume " $1 " still needs its replica on " node; stays = 1 }
    NF && $4 != "room" && $2 == 0 { print node " has the only healthy replica of volume " $1 ", and no other host has room for it. Add a host, free disk space or delete its claim, then retry"; stays = 1 }
    END { exit stays }' <<< "$seen"
}
# The request is always withdrawn, so that a host whose removal is abandoned gets replicas again.
leave_host() ( # SECONDS; needs wait_for
  allowed=$(node_spec allowScheduling) || exit 1
  trap 'wait_for 60 "Longhorn to withdraw the eviction request" set_eviction false "${allowed:-false}"' EXIT
  if ! rebuilt "$node" > /dev/null; then
    wait_for 60 'Longhorn to accept the eviction request' set_eviction true false || exit 1
    wait_for "$1" 'replicas to be rebuilt on the other hosts' rebuilt "$node"
  fi
)

storage_forgot_host() {
  local seen
  seen=$(longhorn get nodes.longhorn.io "$node" --ignore-not-found -o name) || return 1
  [ -z "$seen" ] || { echo "Node $node is still registered in Longhorn"; return 1; }
}
# Longhorn's webhook refuses to delete a node that allows scheduling or has replicas.
forget_host() {
  local seen replica volume healthy
  ! storage_forgot_host > /dev/null || return 0
  longhorn patch nodes.longhorn.io "$node" --type merge -p '{"spec": {"allowScheduling": false}}' > /dev/null || return 1
  seen=$(longhorn get replicas.longhorn.io -o 'jsonpath={range .items[*]}{.metadata.name} {.spec.volumeName} node={.spec.nodeID} healthy={.spec.healthyAt} failed={.spec.failedAt}{"\n"}{end}') || return 1
  while read -r replica volume healthy; do
    [[ $healthy == healthy= || $volume == slipway-backup-* ]] || awk -v volume="$volume" -v node="node=$node" '$2 == volume && $3 != node && $4 != "healthy=" && $5 == "failed=" { whole = 1 } END { exit !whole }' <<< "$seen" || {
      echo "$node has the only healthy replica of volume $volume. The data is still in /var/lib/longhorn on that host: copy it, delete the volume's claim, then retry"
      return 1
    }
    longhorn delete replicas.longhorn.io "$replica" --wait=false < /dev/null > /dev/null || return 1
  done < <(awk -v node="node=$node" '$3 == node { print $1, $2, $4 }' <<< "$seen")
  longhorn delete nodes.longhorn.io "$node" --ignore-not-found --timeout=30s
}
