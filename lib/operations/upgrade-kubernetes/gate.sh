#!/bin/bash
# `gate` checks that a control plane or etcd member can safely stop: the listed members vote, agree on the leader and have no alarms, and
# the listed API servers are ready.
: "${planes?addresses of the control planes that have to be well, with blanks between; or empty}"
: "${voters?the same for the members of etcd}"
. lib/runbook/kubernetes/api-ready.sh
. lib/runbook/kubernetes/etcd.sh

gate() {
  local members others alarms address leader='' found
  for address in $planes; do api_ready "$address:6443" || return 1; done
  [ -n "$voters" ] || return 0
  members=$(etcd_members "${voters%% *}") || { echo "could not get the member list from etcd at ${voters%% *}"; return 1; }
  others=$(grep -v ' voter started ' <<< "$members" || true)
  [ -z "$others" ] || { echo "etcd has a learner or an unstarted member: $others"; return 1; }
  for address in $voters; do
    etcd_votes "$address" || return 1
    found=$(etcd_ask "$address" maintenance/status '{}' | grep -o '"leader":"[0-9]*"') || return 1
    [ "${leader:-$found}" = "$found" ] || { echo 'the etcd members report different leaders'; return 1; }
    leader=$found
  done
  alarms=$(etcd_ask "${voters%% *}" maintenance/alarm '{"action":"GET"}') || { echo 'could not get the alarm list from etcd'; return 1; }
  case $alarms in *'"alarm":"'*) echo "etcd has an active alarm: ${alarms#*\"alarms\":}"; return 1 ;; esac
}
