#!/bin/bash
# Queries a nonexistent name in each search domain, and prints the response as `domain DOMAIN BYTES`. Uses raw UDP, because getent can't
# distinguish NXDOMAIN from a timeout, which must not pass.
servers=() domains=()
while read -r word rest || [ -n "$word" ]; do
  case $word in
    nameserver) servers+=("${rest%% *}") ;;
    # The last entry takes precedence.
    search | domain) read -r -a domains <<< "$rest" ;;
  esac
done < /etc/resolv.conf
label=slipway-$RANDOM$RANDOM
# NAME SERVER
ask() {
  local part query='\x51\x1f\x01\x00\x00\x01\x00\x00\x00\x00\x00\x00'
  local IFS=.
  for part in $1; do
    printf -v part '\\x%02x%s' "${#part}" "$part"
    query+=$part
  done
  query+='\x00\x00\x01\x00\x01'
  # shellcheck disable=SC2059 # its bytes are escaped
  { exec 3<> "/dev/udp/$2/53" && printf "$query" >&3; } 2> /dev/null || return
  timeout 2 dd bs=512 count=1 <&3 2> /dev/null | od -An -v -tx1 -w512
  exec 3>&-
}
for domain in "${domains[@]}"; do
  domain=${domain%.}
  [ -n "$domain" ] || continue
  answer=
  for server in "${servers[@]:0:2}"; do
    answer=$(ask "$label.$domain" "$server")
    [ -z "$answer" ] || break
  done
  echo "domain $domain $answer"
done
echo end
