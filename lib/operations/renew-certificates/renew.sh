#!/bin/bash
# Renews one control plane's certificates, then kills its components so that the kubelet restarts them. An interruption therefore leaves
# nothing stopped. Changing the manifests instead would make the kubelet wait for its API server before starting etcd, until the node is
# NotReady.
: "${own?the address of this host}"
: "${others?addresses of the other control planes, with spaces between}"
. lib/runbook/wait-for.sh
. lib/runbook/kubernetes/api-ready.sh
. lib/runbook/kubernetes/etcd.sh
. lib/runbook/kubernetes/processes.sh
. lib/operations/renew-certificates/renew-all.sh

manifests=/etc/kubernetes/manifests
now=$(date -u +%Y%m%dT%H%M%SZ)
well() { # checks the other control planes, which serve while this one restarts
  local address
  for address in $others; do
    api_ready "$address:6443" || return 1
    [ ! -f $manifests/etcd.yaml ] || etcd_votes "$address" || return 1
  done
}
components=(kube-apiserver kube-controller-manager kube-scheduler)
[ ! -f $manifests/etcd.yaml ] || components+=(etcd)
declare -A before=()
all_listen() { # every component listens, with a new process ID
  local component is
  for component in "${components[@]}"; do
    is=$(processes "$component") || { echo "$component has not started yet"; return 1; }
    [ "$is" != "${before[$component]:-}" ] || { echo "$component has not stopped yet"; return 1; }
  done
}
# Skip the health checks if the certificates have expired: the control plane is already down.
if openssl x509 -noout -checkend 0 -in /etc/kubernetes/pki/apiserver.crt > /dev/null; then
  wait_for 180 'the other control planes' well
  # Processes are found by port. A component that is still starting has loaded the old certificates, but doesn't listen yet.
  wait_for 120 'the control plane components on this host' all_listen || true
fi

kept=/var/lib/slipway/certificates/$now
(umask 077; mkdir -p "$kept")
cp -a /etc/kubernetes/pki /etc/kubernetes/*.conf "$kept/"
echo "Backed up the previous certificates to $kept"
renew_all
root_kubeconfig

for component in "${components[@]}"; do before[$component]=$(processes "$component") || true; done
xargs -r kill <<< "${before[*]}" || true
# Requests finish quickly, but watches and writes to the stopped etcd can delay the API server's shutdown by a minute.
server=${before[kube-apiserver]}
[ -z "$server" ] || timeout 5 tail --pid="$server" -s 0.2 -f /dev/null || kill -KILL "$server" || true
wait_for 360 'the control plane components to restart' all_listen
[ ! -f $manifests/etcd.yaml ] || wait_for 120 etcd etcd_votes "$own"
wait_for 360 'the API server' api_ready "$own:6443"
echo 'The control plane components on this host restarted with the new certificates'
# Keep only the three newest backups, because they contain private keys.
find /var/lib/slipway/certificates -mindepth 1 -maxdepth 1 -type d | sort | head -n -3 | xargs -r rm -rf
