#!/bin/bash
# Queries Ceph's state through kubectl. An OSD is the daemon for one disk.
: "${wanted?HOST=COUNT of disks for each host, with blanks between}"
: "${stopping?health checks that mean that writes wait, with | between}"
. lib/runbook/last-warning.sh

rook() { kubectl -n rook-ceph "$@"; }
ceph() { rook exec deployment/rook-ceph-operator -- ceph --conf /var/lib/rook/rook-ceph/rook-ceph.config --connect-timeout 20 "$@" < /dev/null; }
# Prints the latest warning, except for probe failures, which are normal during startup.
trouble() { last_warning rook-ceph 'reason!=Unhealthy'; }

ceph_runs() {
  local pods each host count app found seen ready of
  pods=$(rook get pods -o 'jsonpath={range .items[*]}{.metadata.labels.app} {.status.conditions[?(@.type=="Ready")].status} {.spec.nodeName}{"\n"}{end}') || return 1
  for each in mon=3 mgr=2; do
    app=${each%=*} count=${each#*=}
    found=$(grep -c "^rook-ceph-$app True " <<< "$pods") || true
    [ "$found" -ge "$count" ] || { echo "$found of $count rook-ceph-$app pods are ready $(trouble)"; return 1; }
  done
  for each in $wanted; do
    host=${each%=*} count=${each#*=}
    found=$(grep -cxF "rook-ceph-osd True $host" <<< "$pods") || true
    [ "$found" -ge "$count" ] || {
      # Rook skips unsuitable disks, and logs the reason only in this job.
      seen=$(rook logs "job/rook-ceph-osd-prepare-$host" -c provision --pod-running-timeout=1s 2> /dev/null | grep -E ' [EC] \| |cephosd: skipping device "[^"]*"(:| because)' | tail -n 1) || true
      echo "$found of $count OSDs on $host are ready ${seen:-$(trouble)}"
      return 1
    }
  done
  found=$(grep -c '^rook-ceph-mds True ' <<< "$pods") || true
  [ "$found" -ge 2 ] || { echo "$found of 2 rook-ceph-mds pods are ready $(trouble)"; return 1; }
  seen=$(rook get cephclusters,cephfilesystems,cephfilesystemsubvolumegroups -o 'jsonpath={range .items[*]}{.kind}|{.metadata.generation}|{.status.observedGeneration}|{.status.phase}|{.status.message}{"\n"}{end}') || return 1
  # Compare generations too: Ready may refer to the previous spec.
  awk -F '|' 'NF > 4 && $4 != "Ready" { print $1 " is " $4 ": " $5; exit 1 } NF > 4 && $2 != $3 { print $1 " is being updated"; exit 1 }' <<< "$seen" || return 1
  seen=$(rook get daemonset rook-ceph.cephfs.csi.ceph.com-nodeplugin --ignore-not-found -o 'jsonpath={.status.numberReady} {.status.desiredNumberScheduled}') || return 1
  read -r ready of <<< "$seen"
  [ "${of:-0}" != 0 ] && [ "$ready" = "$of" ] || { echo "the CephFS CSI driver is ready on ${ready:-0} of ${of:-0} nodes $(trouble)"; return 1; }
  seen=$(ceph health detail) || return 1
  ! grep -E "\] ($stopping):" <<< "$seen"
}

orphans() { # prints the IDs of OSDs whose node was removed, or replaced by one with empty disks
  local nodes osds
  nodes=$(kubectl get nodes -o 'jsonpath={range .items[*]}{.metadata.name} {.metadata.annotations.slipway\.io/ceph-since}{"\n"}{end}') || return 1
  osds=$(rook get deployments -l app=rook-ceph-osd -o 'jsonpath={range .items[*]}{.metadata.labels.ceph-osd-id} {.spec.template.spec.nodeSelector.kubernetes\.io/hostname} {.metadata.creationTimestamp}{"\n"}{end}') || return 1
  printf '%s\n' "$nodes" "$osds" | awk 'NF < 3 { since[$1] = $2 } NF == 3 && (!($2 in since) || since[$2] > $3) { print $1 }'
}
# Mark the OSDs out instead of purging them, so that their disks stay readable while Ceph rebuilds the replicas.
give_up_orphans() {
  local ids id
  ids=$(orphans)
  for id in $ids; do
    ceph osd out "$id"
    rook delete deployment "rook-ceph-osd-$id" --ignore-not-found
  done
  # Restart the operator: it doesn't discover new disks while it waits for a lost OSD.
  [ -z "$ids" ] || rook delete pods -l app=rook-ceph-operator
}
