#!/bin/bash
# Sockets that listen, and the systemd unit of each process that has one: `unit PID CGROUP`.
. lib/hosts/readings.sh
. lib/preflight/checks/ownership.sh

print_ownership
see_listening || exit 1
printf '%s\n' "$listening"
declare -A pids
rest=$listening
while [[ $rest =~ pid=([0-9]+)(.*) ]]; do pids[${BASH_REMATCH[1]}]=1 rest=${BASH_REMATCH[2]}; done
for pid in "${!pids[@]}"; do
  own=
  { while IFS= read -r line; do
    case $line in *:name=systemd:*) own=$line; break ;; 0:*) own=$line ;; esac
  done < "/proc/$pid/cgroup"; } 2> /dev/null
  printf 'unit %s %s\n' "$pid" "$own"
done
# A web server that was only stopped listens on port 80 again after a reboot.
for server in {nginx,openresty,tengine,apache2,httpd,caddy,lighttpd}.service; do
  [ -e "/etc/systemd/system/multi-user.target.wants/$server" ] || continue
  if systemctl is-enabled --quiet "$server" && ! systemctl is-active --quiet "$server"; then echo "stopped $server"; fi
done
echo end
