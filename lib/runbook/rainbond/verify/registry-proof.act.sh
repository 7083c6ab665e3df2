#!/bin/bash
# Pushes a test image to the built-in registry and runs it on every node. The caller defines `write_programs`, `keep_proof` and the
# functions of push-image.sh.
# shellcheck disable=SC2034 # push_image reads `registry_login`

. lib/runbook/rainbond/verify/registry-proof-pods.sh
umask 077
work=/run/slipway/rainbond-registry-proof/image
rm -rf -- "$work"
mkdir -p "$work"
cd "$work" || exit
remove() { cd /; rm -rf -- "$work"; kubectl delete namespace slipway-proof --ignore-not-found --wait="$1" >/dev/null; }
trap 'remove false || true' EXIT
registry_login=$(read_registry_login)
mkdir root
write_programs
make_image amd64 '{}'
wait_for 180 'the built-in registry' push_image slipway-proof/exit 1
echo 'Pushed a test image to goodrain.me'
kubectl delete namespace slipway-proof --ignore-not-found --wait=true >/dev/null
kubectl create namespace slipway-proof >/dev/null
printf '{"auths":{"goodrain.me":{"auth":"%s"}}}' "$registry_login" > login.json
kubectl -n slipway-proof create secret generic registry --type=kubernetes.io/dockerconfigjson --from-file=.dockerconfigjson=login.json >/dev/null
pods > pods.yaml
kubectl apply -f pods.yaml
if ! wait_for 240 'the test image to run on every node' pulled; then
  echo 'Each node needs goodrain.me in /etc/hosts (added by the Rainbond operator) and a containerd hosts.toml with skip_verify = true for goodrain.me (written by Slipway if the plan has an SSH credential for the node)' >&2
  exit 1
fi
echo "Pulled and ran the test image on $(grep -c '^kind: Pod' pods.yaml) nodes"
keep_proof
remove true
