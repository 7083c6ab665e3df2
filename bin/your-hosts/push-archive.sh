#!/bin/bash
# Pushes the image in a `docker save` archive, read from standard input, to the registry for applications.

: "${image?its name in that registry}"

set -euo pipefail
export PATH=$PATH:/usr/local/bin KUBECONFIG=/etc/kubernetes/admin.conf
# Outside the kubelet's namespace, so that the pod must pull the image.
images() { ctr -n slipway-your-hosts images "$@"; }
folder=$(mktemp -d -p /var/tmp)
clean_up() {
  rm -rf "$folder"
  for name in $(images ls -q); do images rm "$name"; done
}
trap clean_up EXIT
cd "$folder"
cat > archive
images import --local --no-unpack --compress-blobs archive
mapfile -t names < <(images ls -q)
[ "${#names[@]}" = 1 ] || { echo "The archive has ${#names[@]} named images instead of one. Create it with: docker save -o FILE postgres:17" >&2; exit 1; }
login=$(kubectl -n rbd-system get rainbondcluster rainbondcluster -o 'jsonpath={.spec.imageHub.username}:{.spec.imageHub.password}')
images push --local --platform linux --hosts-dir /etc/containerd/certs.d --user "${login#:}" "$image" "${names[0]}"
