#!/bin/bash
# Removes a previous cluster's chains from each iptables backend.
: "${prefixes?beginnings of their names, with | between}"

for family in iptables iptables-legacy iptables-nft ip6tables; do
  type -P "$family-save" > /dev/null && type -P "$family-restore" > /dev/null || continue
  rules=$("$family-save" 2> /dev/null) || continue
  grep -qE "($prefixes)" <<< "$rules" || continue
  grep -vE "($prefixes)" <<< "$rules" | "$family-restore"
  echo "Chains of an earlier Kubernetes are out of $family"
done
