#!/bin/bash
# `mount_export FOLDER` mounts an NFS export with mount.nfs, or directly through the kernel client if that is missing. NFSv3 locking needs
# rpc.statd, which mount.nfs starts.
: "${server?the name or address of the server}"
: "${path?of the export}"
: "${version?3, 4, 4.1 or 4.2}"

mount_export() {
  grep -qE '[[:space:]]nfs4?$' /proc/filesystems || modprobe -n -q nfs 2> /dev/null || { echo no-client; exit 0; }
  local options=vers=$version,soft,timeo=50,retrans=1 address
  # shellcheck disable=SC2034 # read by those who call this
  if [ "$version" = 3 ] && ! type mount.nfs rpc.statd &> /dev/null; then locks=no options+=,nolock; fi
  if command -v mount.nfs > /dev/null; then
    timeout -k 1 20 mount -t nfs -o "$options" "$server:$path" "$1"
  else
    address=$(getent ahostsv4 "$server" | awk '{ print $1; exit }')
    options+=,addr=$address
    [ "$version" != 3 ] || options+=,mountaddr=$address
    timeout -k 1 20 mount -i -t nfs -o "$options" "$server:$path" "$1"
  fi
}
