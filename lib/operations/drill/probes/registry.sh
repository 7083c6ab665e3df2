#!/bin/bash
# Downloads an image layer from the built-in registry, which it finds by name as containerd does.
. lib/runbook/rainbond/verify/push-image.sh

registry_start() {
  mkdir -p root
  echo 'Slipway failure drill' > root/readme
  make_image amd64 '{}'
  registry_login=$(read_registry_login)
  wait_for 60 "Rainbond's registry" push_image slipway-proof/drill 1
  printf 'header = "Authorization: Basic %s"\n' "$registry_login" > registry.login
  layer=$(digest layer.tar.gz)
}
registry_try() {
  request -k -L -K registry.login -o pulled "$registry_url/v2/slipway-proof/drill/blobs/sha256:$layer" && cmp pulled layer.tar.gz
}
