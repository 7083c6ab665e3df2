#!/bin/bash
# For existing clusters: replaces MySQL's and HAProxy's tags with the registry digests that their pods run.
: "${image_tags?full names, separated by spaces}"

daemonset_images() { kubectl -n slipway-database get daemonsets -o 'jsonpath={range .items[*].spec.template.spec.containers[*]}{.image}{"\n"}{end}'; }

# Prints TAG@DIGEST. Prints TAG where a digest would change a member's version, or where the image came from an archive and has none.
pinned_name() { # TAG
  local images containers='role proxy relay' ids name=${1##*/}
  name=${name%:*}
  images=$(daemonset_images) || return 1
  if grep -m 1 -F -- "$1@" <<< "$images"; then return; fi
  [ "$name" != mysql ] || containers=mysql
  ids=$(kubectl -n slipway-database get pods -o 'jsonpath={range .items[*].status.containerStatuses[*]}{.name} {.imageID}{"\n"}{end}') || return 1
  ids=$(awk -v names=" $containers " 'NF == 2 && index(names, " " $1 " ") { print $2 }' <<< "$ids" |
    sed -E "s#^(docker-pullable://)?(docker.io/library/)?$name@#@#" | sort -u)
  if [[ $ids =~ ^@sha256:[0-9a-f]{64}$ ]]; then echo "$1$ids"; else echo "$1"; fi
}
apply_pinned() { # MANIFESTS
  local tag name edits=
  for tag in $image_tags; do
    name=$(pinned_name "$tag") || return 1
    edits+="s#image: $tag\$#image: $name#;"
  done
  sed "$edits" "$1" | kubectl apply -f -
}
images_pinned() {
  local images tag name
  images=$(daemonset_images) || return 1
  for tag in $image_tags; do
    grep -qxF -- "$tag" <<< "$images" || continue
    name=$(pinned_name "$tag") || return 1
    [ "$name" = "$tag" ] || { echo "$tag is not pinned to its digest yet"; return 1; }
    echo "Warning: $tag can't be pinned, because its pods share no registry digest. Don't deploy applications from this tag"
  done
}
