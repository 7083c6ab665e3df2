#!/bin/bash
# `ports_answer` succeeds when Rainbond's ports answer at the entry. The caller defines `http_ask`.
: "${entry?the address of the entry}"
: "${with_console?yes or no}"

answers_http() { # PORT WORST
  local line
  line=$(http_ask "$entry" "$1" slipway-probe.invalid / | head -n 1 | tr -d '\r') || true
  case $line in 'HTTP/1.'*) ;; *) echo "$entry:$1 is not responding"; return 1 ;; esac
  case $line in 'HTTP/1.'?' '[23]*) ;; *) [ "$2" = any ] || { echo "$entry:$1 returned $line"; return 1; } ;; esac
  echo "$entry:$1 returned $line"
}
answers_tls() { # PORT
  local said
  said=$(timeout 8 openssl s_client -connect "$entry:$1" -servername slipway-probe.invalid </dev/null 2>&1) || true
  grep -q 'has read [1-9]' <<< "$said" || { echo "$entry:$1 does not respond to a TLS handshake"; return 1; }
  echo "$entry:$1 responds to a TLS handshake"
}
ports_answer() {
  answers_http 80 any && answers_tls 443 && answers_http 6060 any && { [ "$with_console" = no ] || answers_http 7070 well; }
}
