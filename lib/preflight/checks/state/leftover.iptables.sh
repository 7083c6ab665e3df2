#!/bin/bash
# Chains of an earlier Kubernetes. iptables has two backends, and a host may have rules in both; each program shows one.
: "${prefixes?beginnings of their names, with | between}"

for saver in iptables-save iptables-legacy-save iptables-nft-save ip6tables-save; do
  type -P "$saver" > /dev/null || continue
  # The command fails if the kernel lacks that backend.
  rules=$("$saver" 2> /dev/null) && echo "looked $saver"
  while IFS= read -r line; do
    if [[ $line =~ ^:($prefixes)[^\ ]* ]]; then line=${line%% *}; echo "found ${line#:}"; fi
  done <<< "$rules"
done
if type -P nft > /dev/null && tables=$(nft list chains 2> /dev/null); then
  echo 'looked nft'
  while IFS= read -r line; do
    if [[ $line =~ ^[[:space:]]+chain\ ($prefixes) ]]; then line=${line#*chain }; echo "found ${line%% *}"; fi
  done <<< "$tables"
fi
# Without the tools, check the kernel modules: if neither backend is loaded, there are no rules.
if ! type -P iptables-save > /dev/null && ! type -P nft > /dev/null && [ ! -d /sys/module/nf_tables ] && [ ! -d /sys/module/ip_tables ]; then
  builtin=/lib/modules/$(uname -r)/modules.builtin
  if [ -r "$builtin" ] && ! grep -qE '/(nf_tables|ip_tables)\.ko' "$builtin"; then echo 'looked kernel'; fi
fi
