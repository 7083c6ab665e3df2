#!/bin/bash
# Installs containerd, runc and the CNI plugins, and restarts containerd. The caller defines `write_stamp`, `cri_works`, and
# `open_containerd`, `open_runc` and `open_cni`, which print the unpacked files.
: "${drop_in?overrides the limit of open files in the unit}"
. lib/runbook/kubernetes/open-files.sh

mkdir -p /etc/containerd/certs.d /etc/cni/net.d /opt/cni/bin /usr/local/sbin
echo 'Installing containerd'
open_containerd | tar -x -C /usr/local --no-same-owner bin/containerd bin/containerd-shim-runc-v2 bin/ctr
echo 'Installing runc'
open_runc > /usr/local/sbin/runc.new
chmod 0755 /usr/local/sbin/runc.new
mv -f /usr/local/sbin/runc.new /usr/local/sbin/runc
echo 'Installing CNI plugins'
open_cni | tar -x -C /opt/cni/bin --no-same-owner
write_stamp
if [ "$nr_open" -lt "$open_files" ] || [ -e "$drop_in" ]; then
  mkdir -p "${drop_in%/*}"
  open_files_drop_in > "$drop_in"
fi
echo 'Starting containerd'
systemctl daemon-reload
systemctl enable --quiet containerd
# Restart, so that a running containerd loads the configuration. Containers keep running (KillMode=process).
systemctl restart containerd
cri_works || { echo 'The containerd CRI plugin did not start. Check the containerd override, and see journalctl -u containerd' >&2; exit 1; }
