#!/bin/bash
# `etcd_program_to NAME FILE` copies a binary from the etcd image, or from the host if the image lacks it. `etcdutl_to FILE` does that for
# etcdutl.
. lib/operations/restore-etcd/places.sh

etcdutl_to() { etcd_program_to etcdutl "$1"; }
etcd_program_to() {
  local image mounted own
  image=$(sed -n 's/^ *image: *//p' "$(manifest_of etcd)" | tr -d "\"'")
  mounted=$(mktemp -d)
  if ctr -n k8s.io images mount "$image" "$mounted" > /dev/null 2>&1; then
    cp "$mounted/usr/local/bin/$1" "$2" 2> /dev/null || true
    ctr -n k8s.io images unmount --rm "$mounted" > /dev/null 2>&1 || umount "$mounted" || true
  fi
  rmdir "$mounted" || true
  own=$(command -v "$1" || true)
  [ -x "$2" ] || [ -z "$own" ] || cp "$own" "$2"
  [ -x "$2" ] || {
    echo "$1 not found in image $image or on this host. Copy it from the release archive of the same etcd version to /usr/local/bin on each control plane" >&2
    return 1
  }
}
