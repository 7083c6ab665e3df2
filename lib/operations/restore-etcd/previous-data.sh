#!/bin/bash
# Copies Longhorn's records from this member's previous data into the restored etcd, before any API server starts.
# It reads a copy of the database file, which needs no quorum and leaves the data for a rollback unchanged.
: "${address?of this host}"
. lib/operations/restore-etcd/temporary-etcd.sh
. lib/runbook/wait-for.sh
. lib/runbook/kubernetes/etcd.sh
. lib/modules/storage/longhorn/etcd-records.sh

restored_etcd() { etcd_curl "$address" "$1" @- -m 60; }
previous_etcd() { etcd_curl 127.0.0.1 "$1" @- -m 60 --connect-to "::127.0.0.1:$port"; }

read_database() { # FILE
  "$trial/etcdutl" snapshot restore "$1" --skip-hash-check --data-dir "$trial/data" --name trial --initial-cluster "trial=$peer" \
    --initial-advertise-peer-urls "$peer" > "$trial/log" 2>&1 || return 1
  start_temporary_etcd
  local deadline=$((SECONDS + 300))
  until read_previous_records 2> /dev/null; do
    kill -0 "$etcd" 2> /dev/null && [ $SECONDS -lt $deadline ] || return 1
    sleep 1
  done
}

carry_over_previous_data() {
  local database needed free
  wait_for 300 'etcd quorum' etcd_votes "$address"
  database=$(etcd_data)/slipway-before/member/snap/db
  # Without the flag, the folder is from an earlier restore.
  [ -f $home/unfinished ] && [ -f "$database" ] || { echo 'This host has no previous etcd data'; return 0; }
  trap 'stop_temporary_etcd; rm -rf "$trial"' EXIT
  trap 'exit 1' TERM INT HUP
  rm -rf "$trial"
  mkdir -m 0700 "$trial"
  # The margin is for the two programs and the write-ahead log.
  needed=$(($(stat -c %s "$database") / 1048576 + 256)) free=$(df -m --output=avail "$trial" | tail -n 1 | tr -d ' ')
  [ "$free" -ge "$needed" ] || { echo "$home has $free MB free, but reading the previous etcd data requires $needed MB. Free up space, then retry" >&2; return 1; }
  etcdutl_to "$trial/etcdutl"
  etcd_program_to etcd "$trial/etcd"
  choose_ports
  if read_database "$database"; then
    write_previous_records
  else
    # Damaged data is a reason to restore, so it must not stop the run.
    tail -n 5 "$trial/log"
    echo 'warning: the previous etcd data on this host is unreadable'
  fi
}
