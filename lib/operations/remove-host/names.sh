#!/bin/bash
# `without_host FILE` prints a hosts file without the removed host. If goodrain.me pointed to it, it now points to the next gateway:
# Rainbond's operator only appends lines, and the first match wins.
: "${address?of the host that leaves}"
: "${node?its name}"
: "${gateway?the address of the next gateway, or empty}"

without_host() {
  awk -v address="$address" -v node="$node" -v gateway="$gateway" '
    $1 != address { print; next }
    {
      kept = ""; moved = ""; comment = ""
      for (i = 2; i <= NF; i++) {
        if ($i ~ /^#/) { for (; i <= NF; i++) comment = comment " " $i; break }
        if ($i == "goodrain.me" || $i == "region.goodrain.me") moved = moved " " $i
        else if ($i != node) kept = kept " " $i
      }
      if (kept != "") print address kept comment
      if (moved != "" && gateway != "") print gateway moved
    }' "$1"
}
