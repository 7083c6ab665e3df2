#!/bin/bash
# kubeadm requires its exact image tags. Pulls those that the bundle lacks, if a registry is reachable.
: "${config?the configuration of kubeadm}"
. lib/modules/distribution/kubeadm/kubeadm.sh

wanted=$(kubeadm config images list --config "$config" 2>/dev/null)
have=$(ctr -n k8s.io images ls -q 2>/dev/null)
lacking=$(grep -vxF -- "$have" <<< "$wanted" | paste -sd' ' || true)
if [ -n "$lacking" ]; then
  echo "Pulling images that are missing from the bundle: $lacking"
  timeout 240 kubeadm config images pull --config "$config" 2>&1 | uncoloured || {
    echo "kubeadm $(kubeadm version -o short) requires images that are missing from the bundle and that this host cannot pull: $lacking. Add them to the bundle with exactly these tags" >&2
    exit 1
  }
fi
