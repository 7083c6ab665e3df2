#!/bin/bash
# Deploys the test application as plain Kubernetes objects and requests it at the entry. The caller defines `remove`, `keep_proof`,
# `http_ask` and `wait_for`.
: "${manifests?the file with its objects}"
: "${expected_answer?what it responds}"
: "${entry_address?for a nip.io name, where the cluster has no domain}"
: "${proof_address?where the request goes}"
: "${fallback_image?used where the nodes share no image with a shell}"

. lib/runbook/probe-image.sh
trap 'remove false || true' EXIT
remove true
suffix=$(kubectl -n rbd-system get rainbondclusters.rainbond.io rainbondcluster -o 'jsonpath={.spec.suffixHTTPHost}')
suffix=${suffix:-$entry_address.nip.io}
name=slipway-proof.$suffix
image=$(probe_image "$fallback_image")
sed -e "s/@SUFFIX@/$suffix/" -e "s|@IMAGE@|$image|" "$manifests" | kubectl apply -f -
. lib/runbook/last-warning.sh
runs() {
  local ready
  ready=$(kubectl -n slipway-proof get deployment slipway-proof -o 'jsonpath={.status.readyReplicas}') || return 1
  [ "${ready:-0}" -ge 1 ] || { echo "the test application is not running yet $(last_warning slipway-proof)"; return 1; }
}
reached() {
  local said
  said=$(http_ask "$proof_address" 80 "$name" /) || true
  case $said in *"$expected_answer"*) ;; *) echo "http://$name/ at $proof_address: $(printf %s "${said:-no response}" | head -n 1 | tr -d '\r')"; return 1 ;; esac
}
wait_for 180 'the test application' runs
wait_for 120 'the test application to respond at the entry address' reached
echo "http://$name/ responds at $proof_address"
keep_proof
remove true
