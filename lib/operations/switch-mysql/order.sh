#!/bin/bash
# `order REQUEST` sends a request to the local MySQL keeper, and prints the reason if it is refused. `writes` succeeds on the primary. Both
# use local files and ports, because the Kubernetes API may be down with the other host.
: "${port?where the host says whether it writes}"
folder=/var/lib/slipway/mysql

writes() { curl -sf -o /dev/null -m 3 --noproxy '*' "http://127.0.0.1:$port/" || { echo "MySQL $(cat $folder/state 2> /dev/null || echo 'is not running on this host')"; return 1; }; }
order() {
  local until=$((SECONDS + 30))
  rm -f $folder/answer
  echo "$1" > $folder-order
  mv -fT $folder-order $folder/order || return 1
  while [ -e $folder/order ]; do
    [ $SECONDS -lt $until ] || { rm -f $folder/order; echo 'MySQL is not running on this host. After a reboot, it needs the Kubernetes API to start'; return 1; }
    sleep 0.2
  done
  until=$((SECONDS + 700))
  until [ -e $folder/answer ]; do
    [ $SECONDS -lt $until ] || { echo 'Timed out waiting for a response from MySQL'; return 1; }
    sleep 0.2
  done
  [ "$(cat $folder/answer)" = obeyed ] || { cat $folder/answer; return 1; }
}
