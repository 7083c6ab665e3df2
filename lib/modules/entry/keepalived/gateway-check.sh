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
: "${vip?the virtual IP}"
: "${takeover_checks?number of checks that outlast a normal takeover}"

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
api() { # URL of the gateway on that host, then -f to require readiness
  local address=${1#*//}
  request 1 "${@:2}" "https://${address%%[:/]*}:$api_port/readyz"
}
# A peer that fails the API check can't take a shared virtual IP. An unready API server passes that check while none is ready.
can_hold() { [ -z "$api_port" ] || api "$1" -f || { [ $? = 22 ] && ! api "$own" -f; }; }

# Keepalived may be stopped on the better host. Succeeds once the virtual IP has stayed unassigned, and from then on until another host
# has it. The file has one character for each consecutive check that found it unassigned.
record=${TMPDIR:-/tmp}/slipway-vip-unassigned
unassigned=''
if [[ -f $record && -O $record ]]; then
  unassigned=$(< "$record")
  rm -f "$record"
fi
last_resort() {
  case $(LC_ALL=C request 1 -v -w 'from %{local_ip};' ${route:+-H "Host: $route"} "http://$vip/" 2>&1) in
    *"from $vip;"*) ;;
    *'> GET '* | *'Connection refused'*) return 1 ;;
    *) unassigned+=. ;;
  esac
  (set -C && echo "${unassigned:0:takeover_checks}" > "$record") && ((${#unassigned} >= takeover_checks))
}

while state=$(rank $((patience - SECONDS > 1 ? patience - SECONDS : 1)) "$own"); [[ $state == [12] ]] && ((SECONDS + 1 < patience)); do
  sleep 1
done
[ "$state" != 5 ] || exit 0
for peer in $peers; do
  other=$(rank 1 "$peer")
  if ((other > state && other > 1)) && can_hold "$peer"; then
    ((state >= 3)) && last_resort
    exit
  fi
done
[[ $state == 0 && -n $idle ]] || exit 0
request "$patience" -f "$idle"
# curl's 28 is a timeout: slow, not gone
case $? in 0 | 28) exit 0 ;; *) exit 1 ;; esac
