#!/bin/bash
# Tests an NFS export and prints one line per result. Holds a file lock until stdin closes, then cleans up. The caller includes mount.sh.
: "${lock?name of the file that all hosts lock, the same on each}"
: "${nonce?part of the name of the folder that it makes}"

# A later run deletes test folders older than `minutes`.
prefix=.slipway-preflight- minutes=10
# Set by in-namespace.sh.
work=${work:?}
at=$work/at locks=yes mine=
mkdir "$at"
trap '[ -z "$mine" ] || rm -rf "$mine"; umount -l "$at" 2> /dev/null' EXIT
trap 'exit 1' TERM INT HUP
mount_export "$at" 2> "$work/error"
status=$?
if [ $status -ne 0 ]; then echo "mount $status $(tr '\n' ' ' < "$work/error")"; exit 0; fi
echo mount 0
find "$at" -maxdepth 1 -name "$prefix*" -mmin +$minutes -exec rm -rf {} + 2> /dev/null
mine=$at/$prefix$nonce-$(hostname)-$$
if ! mkdir "$mine" 2> "$work/error"; then echo "write $(tr '\n' ' ' < "$work/error")"; mine=; exit 0; fi
echo write
touch "$mine/owner" && chown 12345:12345 "$mine/owner" 2> /dev/null
echo "owner $(stat -c '%u:%g' "$mine/owner")"
# With all_squash and anonuid=0, root can do all of the above, but other users don't own their files.
# Root writes nothing in the open folder, where any user of the export could plant a symlink.
(mkdir -m 777 "$mine/open" && cd "$mine/open" && setpriv --reuid 12345 --regid 12345 --clear-groups touch user && stat -c 'user %u' user) 2> /dev/null
began=$(date +%s%N)
dd if=/dev/zero of="$mine/sync" bs=4096 count=50 oflag=dsync 2> /dev/null && echo "sync 50 $(($(date +%s%N) - began))"
echo "space $(df -P -B1 "$at" | awk 'NR == 2 { print $4 }')"
if [ "$locks" = no ]; then
  echo 'lock unsupported'
else
  exec 7>> "$at/$prefix$lock.lock"
  flock -n 7
  echo "lock $?"
fi
echo 'done'
cat > /dev/null
rm -f "$at/$prefix$lock.lock"
