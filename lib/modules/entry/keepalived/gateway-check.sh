#!/bin/bash
# Keepalived's check of this host's gateway. It fails only if another host's gateway is in a better state, so the virtual IP stays assigned
# before Rainbond is installed, while the cluster lacks the check route, and when all gateways have the same fault.
: "${own?URL of the gateway on this host}"
: "${peers?URLs of the other gateways, separated by spaces; or empty}"
: "${route?host name of the check route; empty if this Rainbond has none}"
: "${current?status code of that route on a working gateway}"
: "${stale?its status code on a gateway that ignores changes}"
: "${patience?seconds that a slow gateway has to respond}"
: "${idle?URL that decides while no gateway runs; or empty}"
: "${api_port?port of the API servers if they share the virtual IP; or empty}"

request() { curl -sk --noproxy '*' -o /dev/null -m "$@"; }
# SECONDS URL. Prints 5: current routes; 4: stale routes; 3: no check route; 2: server error; 1: no response; 0: connection refused.
rank() {
  local code
  code=$(request "$1" -w '%{http_code}' ${route:+-H "Host: $route"} "$2")
  case $?:${route:+route}:$code in
    7:*) echo 0 ;;
    *:route:"$current" | *::[1-4]??) echo 5 ;;
    *:route:"$stale") echo 4 ;;
    *:[1-4]??) echo 3 ;;
    *:5??) echo 2 ;;
    *) echo 1 ;;
  esac
}
api_ready() { # URL of the gateway on that host
  local address=${1#*//}
  request 1 -f "https://${address%%[:/]*}:$api_port/readyz"
}

while state=$(rank $((patience - SECONDS > 1 ? patience - SECONDS : 1)) "$own"); [[ $state == [12] ]] && ((SECONDS + 1 < patience)); do
  sleep 1
done
[ "$state" != 5 ] || exit 0
for peer in $peers; do
  other=$(rank 1 "$peer")
  ((other > state && other > 1)) || continue
  # A peer that fails the API check can't take a shared virtual IP.
  if [ -z "$api_port" ] || api_ready "$peer" || ! api_ready "$own"; then exit 1; fi
done
[[ $state == 0 && -n $idle ]] || exit 0
request "$patience" -f "$idle"
# curl's 28 is a timeout: slow, not gone
case $? in 0 | 28) exit 0 ;; *) exit 1 ;; esac
