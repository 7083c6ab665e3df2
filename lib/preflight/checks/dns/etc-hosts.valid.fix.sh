#!/bin/bash
# Removes incorrect entries for the plan's hosts from /etc/hosts, and adds localhost. Slipway's block is unchanged.
: "${wanted?NAME=ADDRESS, with blanks between}"
: "${own?the name of this host}"

awk -v wanted="$wanted" -v own="$own" '
BEGIN { count = split(wanted, pairs, " "); for (i = 1; i <= count; i++) { split(pairs[i], pair, "="); right[pair[1]] = pair[2] } }
/^# slipway begin$/ { ours = 1 }
/^# slipway end$/ { ours = 0 }
ours || /^[[:space:]]*(#|$)/ || $1 ~ /:/ { print; next }
{
  line = $1; left = 0; dropped = 0; rest = ""
  for (i = 2; i <= NF; i++) {
    if ($i ~ /^#/) { for (; i <= NF; i++) rest = rest " " $i; break }
    name = tolower($i)
    if ((name in right) && right[name] != $1 && !(name == own && $1 ~ /^127[.]/)) { dropped = 1; continue }
    if ($1 ~ /^127[.]/ && name == "localhost") localhost = 1
    line = line " " $i; left++
  }
  if (!dropped) print; else if (left > 0) print line rest; else print "# slipway: " $0
}
END { if (!localhost) print "127.0.0.1 localhost" }'
