#!/bin/bash
# Prints apt's package candidates, and `answers URL|SUITE` for each reachable repository. Release files are fetched in parallel through apt,
# with its proxies and credentials.
: "${names?packages, with blanks between}"
: "${fetch?yes to download the lists if the host has none}"
. lib/runbook/packages/apt.sh

if [ "$fetch" = yes ] && cache=$(mktemp -d /var/tmp/slipway-lists.XXXXXX); then
  trap 'rm -rf "$cache"' EXIT
  # Unpacked lists exceed the file size limit of a check.
  ulimit -S -f hard
  use_own_lists "$cache"
fi
query() { timeout 10 apt-cache "${lists[@]}" "$@" 2> /dev/null; }
# shellcheck disable=SC2086 # several names
policy=$(query policy $names)
# apt installs a virtual package if exactly one package provides it. That package's policy is printed under the virtual name.
virtual=$(awk -F : '/^[^ ]/ { name = $1 } /Candidate: \(none\)/ { print name }' <<< "$policy")
for name in $virtual; do
  provider=$(query showpkg "$name" | awk 'found && !seen[$1]++ { print $1 } /^Reverse Provides:/ { found = 1 }')
  [[ -z $provider || $provider == *$'\n'* ]] || policy+=$'\n'$(query policy "$provider" | sed "1s/.*/$name:/")
done
printf '%s\n' "$policy"
case $policy in *'Installed: (none)'*) folder=$(mktemp -d /run/slipway-repositories.XXXXXX) ;; *) folder= ;; esac
# URL SUITE
ask() {
  local base=$1 file
  # For a mirror list, test only the first mirror.
  case $1 in mirror+file:*) base=${1#mirror+file:}; base=$(grep -m 1 -oE '^[a-z]+://[^[:space:]]+' "/${base##/}") ;; esac
  for file in InRelease Release; do
    timeout 6 /usr/lib/apt/apt-helper -o APT::Sandbox::User=root -o Acquire::Retries=0 \
      download-file "${base%/}/dists/$2/$file" "$folder/$BASHPID" > /dev/null 2>&1 && { echo "answers $1|$2"; return; }
  done
}
if [ -n "$folder" ]; then
  while read -r url suite; do ask "$url" "$suite" & done < <(
    printf '%s\n' "$policy" | awk '$NF == "Packages" && $3 ~ /\// { sub(/\/[^\/]*$/, "", $3); print $2, $3 }' | sort -u
  )
  wait
  rm -rf "$folder"
fi
