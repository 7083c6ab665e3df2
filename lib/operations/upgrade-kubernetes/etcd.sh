#!/bin/bash
# Uses the current kubeadm to upgrade etcd to the patch release that the next etcd minor version requires.
: "${first?yes on the control plane that begins}"
: "${now?version that the cluster has}"
: "${tag?of the image of etcd}"
. lib/operations/upgrade-kubernetes/others-well.sh
. lib/operations/upgrade-kubernetes/kubeadm-upgrade.sh
. lib/operations/upgrade-kubernetes/etcd-tag.sh

found=$(kubeadm version -o short)
[ "$found" = "$now" ] || { echo "kubeadm on this host is $found, expected $now. Run the install for the cluster's plan again, then retry" >&2; exit 1; }
others_well
if [ "$first" = yes ]; then etcd_tag "$tag"; fi
kubeadm_upgrade kubeadm "$now"
