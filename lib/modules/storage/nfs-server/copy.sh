#!/bin/bash
# `copy_once` syncs the export to the standby. The source must have the pair's marker, and the target must not have another one: syncing
# from an empty disk would erase the copy.
: "${path?the exported folder}"
: "${peer?ADDRESS:PORT at which the other host receives}"
state=/var/lib/slipway/nfs mark=$path/.slipway-pair receiver=rsync://slipway@$peer/volumes

send() { rsync --password-file=/etc/slipway/nfs/password --contimeout=10 --timeout=300 "$@"; }
their_mark() {
  rm -f $state/theirs
  send --ignore-missing-args "$receiver/.slipway-pair" $state/theirs || return 1
  [ ! -f $state/theirs ] || cat $state/theirs
}
copy_once() {
  local theirs status=0
  [ -s "$mark" ] || { echo "$mark is missing, so nothing is copied. Is the disk of the volumes mounted?"; return 1; }
  theirs=$(their_mark 2> $state/said) || { echo "$peer takes no copy: $(head -n 1 $state/said)"; return 1; }
  [ "${theirs:-$(cat "$mark")}" = "$(cat "$mark")" ] || { echo "$peer has the volumes of another pair, so nothing is copied"; return 1; }
  [ -n "$theirs" ] || send "$mark" "$receiver/" || return 1
  touch $state/began
  # times by the nanosecond: a file may change twice in a second and keep its size
  send -aHAXS --numeric-ids --delete --modify-window=-1 --exclude={/lost+found,/.slipway-copied,/.slipway-set-aside} "$path/" "$receiver/" 2> $state/said || status=$?
  # 24: a file was deleted meanwhile
  [ $status = 0 ] || [ $status = 24 ] || { echo "the copy to $peer failed: $(head -n 1 $state/said)"; return 1; }
  send -t $state/began "$receiver/.slipway-copied" || return 1
  mv $state/began $state/copied
}
