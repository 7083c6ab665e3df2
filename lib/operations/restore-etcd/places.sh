#!/bin/bash
# Paths for an etcd restore. Manifests of stopped components are stored in $stopped, where a retry finds them.
: "${manifests?the folder of static pods}"
home=/var/lib/slipway/etcd
stopped=$home/manifests
manifest_of() { # COMPONENT: prints the manifest's path, whether running or stopped
  local folder
  for folder in $manifests $stopped; do
    if [ -f "$folder/$1.yaml" ]; then echo "$folder/$1.yaml"; return 0; fi
  done
  echo "$1.yaml not found in $manifests: this host is not a kubeadm control plane" >&2
  return 1
}
start_component() { # NAME: its manifest goes back to its folder, and the kubelet starts it
  [ ! -f "$stopped/$1.yaml" ] || mv "$stopped/$1.yaml" "$manifests/$1.yaml"
}
etcd_data() { sed -n 's/^ *- --data-dir=//p' "$(manifest_of etcd)"; }
