#!/bin/bash
# Starts a time service, and installs one if there is none. The caller defines `install_daemon`.
: "${clock_units?the services to try, separated by spaces}"
: "${clock_package?the package that install_daemon installs}"
: "${unfinished?a file that exists while a package installation is incomplete}"

rm -f /var/lib/slipway/stamps/clock-unavailable
start() {
  local unit
  for unit in $clock_units; do
    systemctl cat "$unit" >/dev/null 2>&1 || continue
    echo "Starting $unit"
    systemctl enable --now --quiet "$unit" && return 0
  done
  return 1
}
{ [ ! -e "$unfinished" ] && start; } || {
  echo 'No time service is running; installing' "$clock_package"
  if install_daemon && start; then :; else
    # Going on without a daemon is tolerable; a broken package database is not.
    [ ! -e "$unfinished" ] || exit 1
    echo 'Could not install or start a time service: the clock is not synchronized'
    mkdir -p /var/lib/slipway/stamps
    touch /var/lib/slipway/stamps/clock-unavailable
  fi
}
