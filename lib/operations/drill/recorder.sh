#!/bin/bash
# `start_recorder FILE…` runs record.sh as a service until the probes are ready; `await_recorder` waits for its end. Both print its log.
: "${folder?where it works}"

unit=slipway-drill-probes.service
recording() { [[ $(systemctl show -p ActiveState $unit) =~ =(active|activating|deactivating)$ ]]; }

follow_until() { # FILE
  local shown=0 lines over
  while :; do
    if [ -e "$folder/$1" ] || ! recording; then over=yes; else over=; fi
    lines=$(wc -l < "$folder/log")
    [ "$lines" -le "$shown" ] || sed -n "$((shown + 1)),${lines}p" "$folder/log"
    shown=$lines
    [ -z "$over" ] || return 0
    sleep 1
  done
}

start_recorder() {
  systemctl stop $unit 2> /dev/null || true
  systemctl reset-failed $unit 2> /dev/null || true
  rm -rf -- "$folder"
  install -d -m 0700 "$folder"
  cp -- "$@" "$folder"
  : > "$folder/log"
  trap 'systemctl stop --no-block $unit 2> /dev/null || true' EXIT
  systemd-run --quiet --unit=$unit /bin/bash -c "cd $folder && umask 077 && HOME=/root exec bash -Eeuo pipefail record.sh >> log 2>&1"
  follow_until ready
  [ -e "$folder/ready" ] || return 1
  : > "$folder/log"
  trap - EXIT
}

await_recorder() {
  [ -e "$folder/log" ] || { echo 'The measurements were lost because this host rebooted. Start a new drill' >&2; return 1; }
  follow_until end-of-service
  systemctl reset-failed $unit 2> /dev/null || true
  [ -e "$folder/result.json" ] || { echo 'The probes recorded no result. Start a new drill' >&2; return 1; }
}
