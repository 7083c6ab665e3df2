#!/bin/bash
# Ceph's hooks for host operations.
: "${node?that is drained}"

# Flags that Rook sets for a drain are warnings too, so only the checks about data count.
storage_is_whole() {
  local seen
  seen=$(kubectl -n rook-ceph exec deployment/rook-ceph-operator -- ceph --conf /var/lib/rook/rook-ceph/rook-ceph.config --connect-timeout 20 health detail < /dev/null) || return 1
  ! grep -E '\] (PG_AVAILABILITY|PG_DEGRADED|FS_DEGRADED|MON_DOWN|OSD_DOWN):' <<< "$seen"
}
storage_is_settled() { storage_is_whole; }
