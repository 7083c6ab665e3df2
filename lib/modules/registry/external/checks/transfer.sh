#!/bin/bash
# Times one HTTP request from the host, using /dev/tcp or openssl. Headers, including credentials, arrive on stdin. Prints the status line,
# the response size and the duration in nanoseconds. Exits with 42 if openssl is missing.
: "${host?of the registry}"
: "${port?of the registry}"
: "${scheme?http: or https:}"
: "${ca?PEM that the server has to prove itself against}"
: "${nonce?what the body begins with; empty for none}"
: "${bytes?the length of the body: zeros follow}"

headers=$(cat)
request() {
  printf '%s\r\n\r\n' "$headers"
  if [ -n "$nonce" ]; then
    printf %s "$nonce"
    head -c $((bytes - ${#nonce})) /dev/zero
  fi
}
call() {
  if [ "$scheme" = http: ]; then
    exec 3<> "/dev/tcp/$host/$port" && { request >&3 & cat <&3; }
    return
  fi
  local name=(-verify_hostname "$host" -servername "$host")
  if [[ $host == *:* || $host =~ ^[0-9.]+$ ]]; then name=(-verify_ip "$host" -noservername); fi
  request | openssl s_client -quiet -verify_return_error -verify_quiet -CAfile <(printf %s "$ca") "${name[@]}" -connect "$host:$port" 2> /dev/null
}
[ "$scheme" = http: ] || command -v openssl > /dev/null || exit 42
began=$(date +%s%N)
call | { IFS= read -r status; rest=$(wc -c); printf '%s\n%s\n' "${status%$'\r'}" "$rest"; }
echo $(($(date +%s%N) - began))
