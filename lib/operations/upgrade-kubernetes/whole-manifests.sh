#!/bin/bash
# `whole_manifests FOLDER KEPT`: kubeadm takes each manifest away before it puts the new one there. A host that went down between the two lacks one, which comes back from the copy that was made before.

whole_manifests() {
  local name
  (umask 077; mkdir -p "$2")
  for name in etcd kube-apiserver kube-controller-manager kube-scheduler; do
    if [ -f "$1/$name.yaml" ]; then
      cp -p "$1/$name.yaml" "$2/"
    elif [ -f "$2/$name.yaml" ]; then
      # the kubelet reads whatever is in the folder: so it is never half there
      cp -p "$2/$name.yaml" "${1%/*}/.$name.yaml"
      mv "${1%/*}/.$name.yaml" "$1/$name.yaml"
      echo "The $name manifest was missing after an interrupted attempt. Restored the previous manifest"
    fi
  done
}
