#!/bin/bash
# `wait_for SECONDS WHAT COMMAND…` polls three times a second, then at most once a second to save CPU. A timeout error includes the last
# output of COMMAND.

# Prints nodes under disk, memory or PID pressure, a common cause of timeouts: `node1 DiskPressure=True`.
under_pressure() {
  kubectl --request-timeout=5s get nodes -o 'jsonpath={range .items[*]}{.metadata.name}{range .status.conditions[?(@.status=="True")]} {.type}={.status}{end}{"\n"}{end}' 2>/dev/null |
    sed -n 's/ Ready=True//; /Pressure=True/p' || true
}
wait_for() {
  # The prefix avoids shadowing the variables of COMMAND.
  local wait_seconds=$1 wait_what=$2 wait_until=$((SECONDS + $1)) wait_began=$SECONDS wait_pause wait_state wait_said=
  shift 2
  while ! wait_state=$("$@" 2>&1); do
    if [ "$SECONDS" -ge "$wait_until" ]; then
      echo "Waited $wait_seconds s for $wait_what; last seen: $(printf %s "$wait_state" | tail -n 3)" >&2
      under_pressure >&2
      return 1
    fi
    if [ "$wait_state" != "$wait_said" ] && [ -n "$wait_state" ]; then printf 'Waiting for %s: %s\n' "$wait_what" "$(printf %s "$wait_state" | tail -n 1)"; wait_said=$wait_state; fi
    # A slow check suggests a busy host, where polling takes CPU from the pods that it waits for. So a long wait pauses
    # for as long as the check took, up to 5 s.
    wait_pause=$((wait_until - SECONDS > 120 ? SECONDS - wait_began : 1))
    wait_pause=$((wait_pause > 5 ? 5 : wait_pause < 1 ? 1 : wait_pause))
    if [ $((wait_until - SECONDS)) -gt $((wait_seconds - 5)) ]; then sleep 0.3; else sleep "$wait_pause"; fi
    wait_began=$SECONDS
  done
}
