#!/bin/bash
# Sends one request with the host's curl, through the proxies that Helm will use. Prints the response, then
# `@@answer <curl exit status> <HTTP status> <challenge>`. The configuration arrives on stdin, because all users can read command lines.
# Exits with 42 if curl is missing.
: "${url?what is asked for}"
: "${ca?PEM that the server has to prove itself against, empty for what the host trusts}"
: "${seconds?that it may take}"
: "${most?bytes of the answer that are taken}"
. lib/runbook/proxies.sh

command -v curl > /dev/null || exit 42
umask 077
work=$(mktemp -d /run/slipway-chart.XXXXXX) || exit 1
trap 'rm -rf -- "$work"' EXIT
host_proxies
trusted=()
if [ -n "$ca" ]; then
  printf '%s\n' "$ca" > "$work/ca"
  trusted=(--cacert "$work/ca")
fi
code=$(curl -sS -L -m "$seconds" --connect-timeout 8 --max-filesize "$most" -K - "${trusted[@]}" -o "$work/body" -D "$work/headers" \
  -w '%{http_code}' -- "$url" 2> "$work/said")
rc=$?
cat "$work/said" >&2
[ ! -s "$work/body" ] || head -c "$most" "$work/body"
challenge=$(grep -i '^www-authenticate:' "$work/headers" 2> /dev/null | tail -n 1 | cut -d: -f2- | tr -d '\r\n')
printf '\n@@answer %s %s %s\n' "$rc" "${code:-000}" "$challenge"
