#!/bin/bash
# Prints current sysctl values, and the lines that set them at boot as FILE:LINE.
: "${keys?names as sysctl has them, with blanks between}"

pattern=
for key in $keys; do
  value=absent
  [ ! -r "/proc/sys/${key//.//}" ] || read -r value < "/proc/sys/${key//.//}"
  echo "now $key $value"
  pattern+="|${key//./[./]}"
done
# A file masks those of the same name in later folders, even if it is empty or links to /dev/null.
declare -A files
for path in {/etc,/run,/usr/local/lib,/usr/lib}/sysctl.d/*.conf; do [ -n "${files[${path##*/}]-}" ] || files[${path##*/}]=$path; done
grep -HsE "^[[:space:]]*-?(${pattern#|})[[:space:]]*=" "${files[@]}" /etc/sysctl.conf || true
