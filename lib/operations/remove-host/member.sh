#!/bin/bash
# `member_of ADDRESS` prints the host's etcd member, if any. `others_vote ADDRESS` checks that the remaining members have quorum.
: "${own?the address of a member of etcd that stays; empty where none is asked}"
. lib/runbook/kubernetes/etcd.sh

member_of() {
  local all
  all=$(etcd_members "$own") || { echo "could not get the member list from etcd at $own"; return 1; }
  awk -v url="https://$1:2380" '$4 == url' <<< "$all"
}
others_vote() {
  local all id role started url voters=0 healthy=0 silent='' said
  all=$(etcd_members "$own") || { echo "could not get the member list from etcd at $own"; return 1; }
  while read -r id role started url; do
    [ -n "$id" ] && [ "$url" != "https://$1:2380" ] || continue
    if [ "$role" = learner ]; then echo "the etcd member at $url ($started) is still a learner"; return 1; fi
    voters=$((voters + 1))
    url=${url#https://}
    if said=$(etcd_votes "${url%:*}"); then healthy=$((healthy + 1)); else silent="$silent; $said"; fi
  done <<< "$all"
  [ "$healthy" -gt $((voters / 2)) ] || { echo "$healthy of the $voters other etcd members are healthy, but quorum requires $((voters / 2 + 1))$silent"; return 1; }
}
