#!/bin/bash
# Adds the missing entries to no_proxy and NO_PROXY in /etc/environment.
: "${missing?entries, with commas between}"

awk -v missing="$missing" '
function extended(list,   i, count, add, have, j, parts, n) {
  count = split(missing, add, ",")
  for (i = 1; i <= count; i++) {
    have = 0; n = split(list, parts, /[, ]+/)
    for (j = 1; j <= n; j++) if (parts[j] == add[i]) have = 1
    if (!have) list = list (list == "" ? "" : ",") add[i]
  }
  return list
}
/^(export )?(no_proxy|NO_PROXY)=/ {
  at = index($0, "="); name = substr($0, 1, at - 1); sub(/^export /, "", name); list = substr($0, at + 1)
  gsub(/["\047]/, "", list)
  list = extended(list)
  if (tolower(name) == name) { small = list; hasSmall = 1 } else { large = list; hasLarge = 1 }
  print name "=" list
  next
}
{ print }
END {
  if (!hasSmall) print "no_proxy=" (hasLarge ? large : missing)
  if (!hasLarge) print "NO_PROXY=" (hasSmall ? small : missing)
}'
