#!/bin/bash
# Prints the time service, the kernel's synchronization status and the offset that the service reports.
: "${units?daemons that keep clocks, with blanks between}"
. lib/hosts/readings.sh

# shellcheck disable=SC2086 # several units
print_units $units && echo end-of-units
see_clock; echo "kernel $clock_synchronized"
see_processes
while read -r _ name; do
  case $name in
    chronyd) type -P chronyc > /dev/null && echo "chrony $(timeout 3 chronyc -n -c tracking)" ;;
    ntpd) type -P ntpq > /dev/null && timeout 3 ntpq -nc rv < /dev/null | while IFS= read -r line; do echo "ntpq $line"; done ;;
    systemd-timesyn) timeout 3 timedatectl timesync-status 2> /dev/null | while read -r line; do echo "timesync $line"; done ;;
  esac
done <<< "$processes"
echo end
