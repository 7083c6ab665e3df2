#!/bin/bash
# Writes the files from standard input (path, mode and base64 content, one line each) and starts the unit of a detached command.
# Prints started, already-started, no-systemd or `fenced N`.
: "${home?the folder of the cluster}"
: "${folder?where output and status of this attempt stay}"
: "${tmpfs?where its scripts are until it ends}"
: "${unit?its systemd unit}"
: "${fence?the fencing number of the run}"
: "${deadline?seconds, or 0 for none}"

set -u
umask 077
command -v systemd-run > /dev/null || { echo no-systemd; exit 0; }
mkdir -p "$home" /run/slipway || exit 1
. lib/hosts/take-fence.sh
known() { [ "$(systemctl show -p LoadState -- "$unit")" = LoadState=loaded ]; }
if [ -d "$folder/started" ] || [ -e "$folder/exit" ] || { [ -d "$folder" ] && known; }; then echo already-started; exit 0; fi
. lib/hosts/end-leftovers.sh
[ "$(stat -f -c %T /run/slipway)" = tmpfs ] || mount -t tmpfs -o mode=0700,size=64m slipway /run/slipway || exit 1
chmod 0700 /run/slipway
rm -rf -- "$tmpfs"
mkdir -p "$folder" "$tmpfs" && : > "$folder/output" || exit 1
: > "$tmpfs/list"
while IFS= read -r path && IFS= read -r mode && IFS= read -r content; do
  case $path in
    /run/slipway/*) mask=077; case $path in "$tmpfs"/*) ;; *) printf '%s\n' "$path" >> "$tmpfs/list" ;; esac ;;
    *) mask=022 ;;
  esac
  (umask "$mask"; mkdir -p -- "${path%/*}") || exit 1
  new=${path%/*}/.${path##*/}.slipway
  printf %s "$content" | base64 -d > "$new" && chown 0:0 -- "$new" && chmod "$mode" -- "$new" && mv -f -- "$new" "$path" || exit 1
done
[ -s "$tmpfs/finish" ] || exit 1
version=$(systemctl --version 2> /dev/null | sed -n '1s/^systemd \([0-9]*\).*/\1/p')
version=${version:-0}
if [ "$version" -ge 240 ]; then
  systemd-run --quiet --collect --unit="$unit" -p KillMode=control-group -p TimeoutStopSec=10 -p RuntimeMaxSec=${deadline/#0/infinity} \
    -p "ExecStopPost=/bin/bash $tmpfs/finish $folder $tmpfs" /bin/bash "$tmpfs/main" "$folder" "$tmpfs" 0 9>&- < /dev/null
else
  # Old versions of systemd-run lack ExecStopPost= and --collect, so use a unit file in /run.
  printf '[Service]\nType=simple\nKillMode=control-group\nTimeoutStopSec=10\nExecStart=/bin/bash %s %s %s %s\nExecStopPost=/bin/bash %s %s %s\n' \
    "$tmpfs/main" "$folder" "$tmpfs" "$deadline" "$tmpfs/finish" "$folder" "$tmpfs" > "/run/systemd/system/$unit" || exit 1
  systemctl daemon-reload && systemctl start "$unit" 9>&- < /dev/null
fi
rc=$?
if [ $rc != 0 ] && ! known && [ ! -d "$folder/started" ]; then exit 1; fi
echo started
