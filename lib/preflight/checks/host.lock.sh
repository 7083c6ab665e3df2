#!/bin/bash
# Detects concurrent installs: prints lock files with their age in seconds, and the systemd units of Slipway's steps.
: "${files?lock files of installers}"

printf -v now '%(%s)T' -1
for file in $files; do
  [ -e "$file" ] && echo "lock $file $((now - $(stat -c %Y "$file")))"
done
echo units
# These files exist only as long as their units.
for file in /run/systemd/transient/slipway-*.service /run/systemd/system/slipway-*.service /etc/systemd/system/slipway-*.service; do
  if [ -e "$file" ]; then systemctl list-units --plain --no-legend --no-pager --state=active,activating 'slipway-*.service' 2> /dev/null; break; fi
done
echo end
