#!/bin/bash
# Keepalived's check of the local API server. It fails at once if the server is down. A slow or unready server keeps the virtual IP for a
# grace period, and then until a peer is healthier, because each failover resets all connections and adds load.
: "${own?URL on this host}"
: "${peers?the same on the other hosts that may hold the address, with blanks between; or empty}"
: "${patience?seconds in which it has to answer well once}"

# SECONDS URL: 0 for a good answer, 7 when nothing listens. Nothing is sent, so the certificate need not be checked.
ask() {
  local code
  code=$(curl -sk --noproxy '*' -o /dev/null -m "$1" -w '%{http_code}' "$2") || return
  [ "$code" = 200 ]
}
another_serves() {
  local peer
  for peer in $peers; do ! ask 1 "$peer" || return 0; done
  return 1
}

while [ "$SECONDS" -lt "$patience" ]; do
  ask $((patience - SECONDS > 1 ? patience - SECONDS : 1)) "$own"
  case $? in
    0) exit 0 ;;
    7) exit 1 ;;
  esac
  sleep 1
done
! another_serves
