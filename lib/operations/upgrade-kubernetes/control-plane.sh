#!/bin/bash
# Upgrades this control plane with the new kubeadm, which rolls back any component that fails to start.
: "${first?yes on the control plane that begins}"
: "${version?that it gets}"
: "${tag?of the image of etcd that the plan names, or empty}"
: "${edits?of the ClusterConfiguration, one a line; or empty}"
. lib/modules/distribution/kubeadm/cluster-configuration.sh
. lib/operations/upgrade-kubernetes/others-well.sh
. lib/operations/upgrade-kubernetes/kubeadm-upgrade.sh
. lib/operations/upgrade-kubernetes/etcd-tag.sh

upgrade=/var/lib/slipway/upgrade
others_well
# Back up only once: after an interrupted run, some files are already upgraded.
if [ ! -d "$upgrade/before-$version" ]; then
  (umask 077; mkdir -p "$upgrade/before.part")
  tar -C /etc/kubernetes --exclude=./tmp -cf - . | tar -C "$upgrade/before.part" -xf -
  find "$upgrade" -mindepth 1 -maxdepth 1 -name 'before-*' -exec rm -rf {} +
  mv "$upgrade/before.part" "$upgrade/before-$version"
  echo "Backed up /etc/kubernetes to $upgrade/before-$version"
fi
if [ "$first" = yes ]; then
  etcd_tag "$tag"
  edit_cluster_configuration "$edits"
fi
kubeadm_upgrade "$upgrade/kubeadm" "$version"
# The upgrade also renewed the certificate in admin.conf.
root_kubeconfig
# Keep only kubeadm's newest backup, because each contains the entire etcd database.
for kind in etcd manifests; do
  { find /etc/kubernetes/tmp -mindepth 1 -maxdepth 1 -name "kubeadm-backup-$kind-*" -printf '%T@ %p\n' 2> /dev/null || true; } |
    sort -rn | tail -n +2 | cut -d' ' -f2- | xargs -r rm -rf
done
mkdir -p /var/lib/slipway/stamps
echo "$version" > /var/lib/slipway/stamps/upgrade-control-plane
