#!/bin/bash
# `wait_for SECONDS WHAT COMMAND…` asks three times a second, and once a second when it takes long: each kubectl takes processor time from what is awaited.
# COMMAND prints the state that it sees, and the last one is in the error.

# Nodes that lack disk, memory or process numbers take no pods, whatever it is that was waited for: `node1 DiskPressure=True`.
under_pressure() {
  kubectl --request-timeout=5s get nodes -o 'jsonpath={range .items[*]}{.metadata.name}{range .status.conditions[?(@.status=="True")]} {.type}={.status}{end}{"\n"}{end}' 2>/dev/null |
    sed -n 's/ Ready=True//; /Pressure=True/p' || true
}
wait_for() {
  local seconds=$1 what=$2 until=$((SECONDS + $1)) state said=
  shift 2
  while ! state=$("$@" 2>&1); do
    if [ "$SECONDS" -ge "$until" ]; then
      echo "Waited $seconds s for $what; last seen: $(printf %s "$state" | tail -n 3)" >&2
      under_pressure >&2
      return 1
    fi
    if [ "$state" != "$said" ] && [ -n "$state" ]; then printf 'Waiting for %s: %s\n' "$what" "$(printf %s "$state" | tail -n 1)"; said=$state; fi
    if [ $((until - SECONDS)) -gt $((seconds - 5)) ]; then sleep 0.3; else sleep 1; fi
  done
}
