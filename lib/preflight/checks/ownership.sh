#!/bin/bash
# Reports which plan owns this host's Kubernetes: `owner` and, if recorded, `owner-id` (lib/runbook/owner.ts). `ours done` means that the
# host joined; `ours begun` means an incomplete attempt, which the next init or join cleans up.
print_ownership() {
  local owner='' owner_id='' stamp file stamps=/var/lib/slipway/stamps
  for stamp in $stamps/{kubeadm-init,join}-begun; do
    [ ! -r "$stamp" ] || { owner_id=; IFS= read -r owner; IFS= read -r owner_id; } < "$stamp"
  done
  echo "owner $owner"
  [ -z "$owner_id" ] || echo "owner-id $owner_id"
  for stamp in $stamps/{kubeadm-init,join-finish,join-worker}; do [ ! -e "$stamp" ] || echo 'ours done'; done
  [ ! -e $stamps/keepalived.loaded ] || echo 'configured keepalived'
  for file in /etc/kubernetes/kubelet.conf /etc/kubernetes/bootstrap-kubelet.conf /etc/kubernetes/manifests/* /etc/kubernetes/pki; do
    [ ! -e "$file" ] || echo 'ours begun'
  done
}
# Prints `vip-owner` and `vip-owner-id`: the plan that assigned its virtual IP to this host before kubeadm init.
print_vip_owner() {
  local owner owner_id='' stamp=/var/lib/slipway/stamps/hold-vip
  [ -r $stamp ] || return 0
  { IFS= read -r owner; IFS= read -r owner_id; } < $stamp
  echo "vip-owner $owner"
  [ -z "$owner_id" ] || echo "vip-owner-id $owner_id"
}
