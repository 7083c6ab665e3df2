#!/bin/bash
# Where a restore of etcd finds and keeps things on a control plane. A manifest that is stopped waits in $stopped, so that a restore that broke off finds it again.
: "${manifests?the folder of static pods}"
home=/var/lib/slipway/etcd
stopped=$home/manifests
manifest_of() { # COMPONENT: its manifest, wherever it is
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
