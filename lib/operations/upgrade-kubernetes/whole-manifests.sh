#!/bin/bash
# `whole_manifests FOLDER BACKUP` restores missing static pod manifests. kubeadm removes each one before writing its replacement, so a crash
# can lose one.

whole_manifests() {
  local name
  (umask 077; mkdir -p "$2")
  for name in etcd kube-apiserver kube-controller-manager kube-scheduler; do
    if [ -f "$1/$name.yaml" ]; then
      cp -p "$1/$name.yaml" "$2/"
    elif [ -f "$2/$name.yaml" ]; then
      # Rename atomically, so that the kubelet never reads a partial manifest.
      cp -p "$2/$name.yaml" "${1%/*}/.$name.yaml"
      mv "${1%/*}/.$name.yaml" "$1/$name.yaml"
      echo "The $name manifest was missing after an interrupted attempt. Restored the previous manifest"
    fi
  done
}
