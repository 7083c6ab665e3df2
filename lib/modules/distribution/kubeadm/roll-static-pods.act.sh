#!/bin/bash
# Rewrites the static pods of a control plane or an etcd host from the plan. Only changed ones restart. When one doesn't come up, all are rolled back.
: "${folder?with kubeadm.yaml, and scratch.yaml whose certificates are in its subfolder pki}"
: "${own?address of this host}"
: "${part?etcd or control-plane}"
: "${data?the folder of etcd}"
. lib/operations/upgrade-kubernetes/addresses-away.sh
. lib/operations/upgrade-kubernetes/kubelet-elsewhere.sh
. lib/operations/upgrade-kubernetes/gate.sh
. lib/runbook/kubernetes/processes.sh
. lib/modules/distribution/kubeadm/same-cluster.sh

manifests=/etc/kubernetes/manifests pki=/etc/kubernetes/pki rollback=/var/lib/kubelet/slipway/rollback-$part

names_in() { openssl x509 -noout -text -in "$1" | grep -oE '(DNS|IP Address):[^,]+' | sort -u; }
# PHASE FILE CA: reissues a certificate that lacks a name. Servers reload certificates without a restart.
add_names() (
  trap 'rm -rf "$folder/pki"' EXIT
  rm -rf "$folder/pki"
  for ending in crt key; do install -D -m 0600 "$pki/$3.$ending" "$folder/pki/$3.$ending"; done
  kubeadm init phase certs "$1" --config "$folder/scratch.yaml" > /dev/null
  if [ -n "$(comm -13 <(names_in "$pki/$2.crt") <(names_in "$folder/pki/$2.crt"))" ]; then
    cp "$folder/pki/$2".{key,crt} "$(dirname "$pki/$2")"
    echo "Reissued $2.crt with the new names"
  fi
)
serves() { # COMPONENT [OLD-PROCESS]
  local process
  process=$(processes "$1") || { echo "$1 is not running"; return 1; }
  [ "$process" != "${2-}" ] || { echo "$1 has not restarted yet"; return 1; }
  case $1 in etcd) etcd_votes "$own" ;; kube-apiserver) api_ready "$own:6443" ;; esac || return 1
  [ -n "${2-}" ] || return 0
  sleep 5
  [ "$(processes "$1")" = "$process" ] || { echo "$1 has exited"; return 1; }
}
rewrite() { # COMPONENT PHASE…
  local component=$1 sum process
  sum=$(sha256sum < "$manifests/$1.yaml") process=$(processes "$1" || echo none)
  kubeadm init phase "${@:2}" --config "$folder/kubeadm.yaml" > /dev/null
  if [ "$(sha256sum < "$manifests/$1.yaml")" = "$sum" ]; then process=; else echo "Restarting $1"; fi
  wait_for 240 "$1" serves "$1" "$process" || { tail -qn 5 /var/log/pods/kube-system_"$component"-*/*/*.log >&2; return 1; }
}
roll_back() {
  local saved
  for saved in "$rollback"/*.yaml; do
    # The kubelet must never read half a file.
    cp -p "$saved" /etc/kubernetes/.rollback.yaml
    mv /etc/kubernetes/.rollback.yaml "$manifests/${saved##*/}"
  done
  rm -rf "$rollback"
  echo 'A static pod failed to start with the new settings, so this host was rolled back. Correct the kubeadm override, then run the plan again' >&2
}
rewrite_all() (
  trap roll_back EXIT
  [[ $part != etcd ]] || rewrite etcd etcd local
  if [[ $part == control-plane ]]; then
    for name in apiserver controller-manager scheduler; do rewrite kube-$name control-plane $name; done
  fi
  [ ! -f $manifests/kube-apiserver.yaml ] || wait_for 240 kube-apiserver serves kube-apiserver
  trap - EXIT
)

# An interrupted attempt has checked this, and may have left the API server down.
[ -d "$rollback" ] || same_cluster "$folder/kubeadm.yaml"
if grep -qs -- --encryption-provider-config= $manifests/kube-apiserver.yaml && ! grep -q encryption-provider-config "$folder/kubeadm.yaml"; then
  echo 'Secrets in this cluster are encrypted and would become unreadable. Turn encryption back on in the plan' >&2
  exit 1
fi
if [[ $part == etcd ]]; then
  [ "$(readlink -m "$(sed -n 's/^ *- --data-dir=//p' $manifests/etcd.yaml)")" = "$(readlink -m "$data")" ] ||
    { echo "The etcd data directory is not $data and cannot be moved. Revert etcd.local.dataDir in the kubeadm override" >&2; exit 1; }
  for name in server peer; do add_names etcd-$name etcd/$name etcd/ca; done
fi
[[ $part != control-plane ]] || add_names apiserver apiserver ca
wait_for 300 'the other control planes' gate
# After an interrupted attempt the copy is older than the manifests, and known to work.
if [ ! -d "$rollback" ]; then
  mkdir -p "$rollback.new"
  cp -p $manifests/*.yaml "$rollback.new"
  mv "$rollback.new" "$rollback"
fi
addresses_away
with_kubelet_elsewhere rewrite_all
rm -rf "$rollback"
