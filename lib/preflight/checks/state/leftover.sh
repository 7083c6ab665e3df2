#!/bin/bash
# Common start of the leftover checks: reads the cluster's owner and the running processes.
: "${live?programs that count, a regular expression}"
. lib/hosts/readings.sh
. lib/preflight/checks/ownership.sh

print_ownership
see_processes
while read -r _ name; do if [[ $name =~ ^($live)$ ]]; then echo "live $name"; fi; done <<< "$processes"
