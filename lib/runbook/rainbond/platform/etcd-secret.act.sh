#!/bin/bash
# Stores the first client certificate that every etcd member accepts in the Secret. Runs after etcd-secret.sh.
: "${candidates?one line of CA, certificate and key paths for each}"
: "${refusal?the error when none is accepted}"

command -v openssl >/dev/null || { echo 'openssl is required on this host to verify the etcd certificates' >&2; exit 1; }
found=
tried=
while read -r ca certificate key; do
  [ -s "$ca" ] && [ -s "$certificate" ] && [ -s "$key" ] || continue
  if said=$(all_take "$ca" "$certificate" "$key"); then found=1; break; fi
  tried="$tried$said"$'\n'
done <<< "$candidates"
if [ -z "$found" ]; then
  echo "$refusal" >&2
  printf '%s' "${tried:-no certificate files found in the default locations of kubeadm, RKE2, K3s and RKE1
}" >&2
  exit 1
fi
echo "All etcd members accept $certificate"
kubectl -n rbd-system create secret generic rbd-etcd-secret --from-file=ca-file="$ca" --from-file=cert-file="$certificate" --from-file=key-file="$key" --dry-run=client -o yaml |
  kubectl apply --server-side --force-conflicts -f -
