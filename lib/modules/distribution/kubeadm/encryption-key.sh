#!/bin/bash
# Installs the encryption configuration, unless this host already runs a control plane with another key or with none.
: "${from?the configuration of this plan}"
: "${to?where the API server reads it}"
: "${manifest?of the API server}"
: "${stamps?the folder that says which steps have ended on this host}"

if [ -f "$manifest" ] && { [ -f "$stamps/kubeadm-init" ] || [ -f "$stamps/join-finish" ]; }; then
  if ! grep -qF -- "--encryption-provider-config=$to" "$manifest"; then
    echo 'This cluster was installed without Secret encryption, and Slipway cannot enable it afterwards: API servers without the key could not read Secrets written by the others. Turn off kubernetes.encryptSecrets in the plan' >&2
    exit 1
  fi
  if [ -f "$to" ] && ! cmp -s "$from" "$to"; then
    echo "$to does not match the encryption key stored with this plan. It was left unchanged, because a different key would make all Secrets unreadable. Use the plan that installed this cluster, or restore Slipway's backup" >&2
    exit 1
  fi
fi
install -D -m 0600 "$from" "$to.new"
sync "$to.new"
mv -f "$to.new" "$to"
echo 'The encryption key is installed'
