#!/bin/bash
# Functions that keep a private, pinned copy of an image in this host's containerd. The caller includes image-pins.sh first.
# Those that take CONTAINER PUBLIC PRIVATE get the name of a container in slipway-database, and the image's two names.

k8s_ctr() { CONTAINERD_SUPPRESS_DEPRECATION_WARNINGS=true ctr -n k8s.io "$@"; }
digest_of() { echo "sha256:$(sha256sum | cut -d ' ' -f 1)"; }
digests_in() { grep -oE 'sha256:[0-9a-f]{64}'; }
json_of() { k8s_ctr content get "$1" 2> /dev/null | tr -d ' \t\r\n'; }
manifest_of() { k8s_ctr content ls -q "labels.\"containerd.io/gc.ref.content.config\"==\"$1\"" | sed -n 1p; } # IMAGE-ID

unpacked_id() { # DIGEST of a manifest or an index, of which only this host's platform is unpacked
  local json id child
  json=$(json_of "$1") || return 0
  if id=$(grep -oE '"config":\{[^}]*' <<< "$json" | digests_in); then
    [[ $(k8s_ctr content ls "digest==\"$id\"") != *gc.ref.snapshot* ]] || echo "$id"
  else
    for child in $(digests_in <<< "$json"); do unpacked_id "$child"; done
  fi
}
image_id() { # NAME: prints nothing if the host lacks the image
  local target
  target=$(k8s_ctr images ls "name==\"$1\"" 2> /dev/null | awk 'NR == 2 { print $3 }')
  [ -z "$target" ] || unpacked_id "$target" | sed -n 1p
}

# A second name for the same ID isn't enough. Once the kubelet has pulled an ID for an application, it demands a pull for every other name of that ID
# (KubeletEnsureSecretPulledImages). A trailing newline gives the configuration a new ID; the layers are shared.
copied_config() { k8s_ctr content get "$1" && echo; }
copy_image() ( # IMAGE-ID PRIVATE
  folder=$(mktemp -d)
  trap 'rm -rf "$folder"' EXIT
  cd "$folder" || exit 1
  mkdir -p blobs/sha256
  descriptor() { # FILE MEDIA-TYPE
    local digest
    digest=$(digest_of < "$1")
    cp "$1" "blobs/${digest/://}"
    printf '"mediaType":"%s","digest":"%s","size":%s' "$2" "$digest" "$(wc -c < "$1")"
  }
  oci=application/vnd.oci.image
  copied_config "$1" > config
  layers=$(json_of "$(manifest_of "$1")" | grep -oE '"layers":\[([^]"]|"([^"\\]|\\.)*")*\]')
  printf '{"schemaVersion":2,"mediaType":"%s","config":{%s},%s}' $oci.manifest.v1+json "$(descriptor config $oci.config.v1+json)" "$layers" > manifest
  printf '{"schemaVersion":2,"manifests":[{%s,"annotations":{"io.containerd.image.name":"%s"}}]}' "$(descriptor manifest $oci.manifest.v1+json)" "$2" > index.json
  echo '{"imageLayoutVersion":"1.0.0"}' > oci-layout
  tar -cf image.tar oci-layout index.json blobs
  k8s_ctr images import --local image.tar > /dev/null
  pin "$2"
  echo "Copied image $1 to $2"
)

# Prints the image ID of the newest such container, if it was started by the public name and the copy differs. The name may have moved since.
uncopied_id() { # CONTAINER PUBLIC PRIVATE
  local container info id
  info=$(for container in $(k8s_ctr containers ls -q "labels.\"io.kubernetes.pod.namespace\"==slipway-database,labels.\"io.kubernetes.container.name\"==$1"); do
    k8s_ctr containers info "$container" | tr -d ' \n' | sed -E 's/.*"CreatedAt":"([^"]*)".*/\1 &\n/'
  done | sort | tail -n 1)
  [[ -n $info && $info != *"\"Image\":\"${3%/*}/"* ]] || return 0
  id=$(sed -E 's/.*"io.cri-containerd.container.metadata":\{[^}]*"value":"([^"]*)".*/\1/' <<< "$info" | base64 -d | grep -oE '"ImageRef":"[^"]*"' | digests_in) ||
    { echo "Could not read which image the $1 container runs" >&2; return 1; }
  [ -n "$(manifest_of "$id")" ] || { echo "Image $id of the $1 container is no longer on this host; its next start uses $2" >&2; return 0; }
  [ "$(copied_config "$id" | digest_of)" = "$(image_id "$3")" ] || echo "$id"
}
copy_running() { # CONTAINER PUBLIC PRIVATE
  local id
  id=$(uncopied_id "$@")
  [ -z "$id" ] || copy_image "$id" "$3"
}
has_copy() { # CONTAINER PUBLIC PRIVATE
  local id
  [ -n "$(image_id "$3")" ] || { echo "$3 is missing"; return 1; }
  id=$(uncopied_id "$@") || return 1
  [ -z "$id" ] || { echo "$3 differs from the image of the $1 container"; return 1; }
  are_pinned "$3"
}

pulled() { [ -n "$(image_id "$1")" ] || k8s_ctr images pull --hosts-dir /etc/containerd/certs.d "$1" > /dev/null; }
. lib/runbook/wait-for.sh
ensure_copy() { # CONTAINER PUBLIC PRIVATE
  copy_running "$@"
  if [ -z "$(image_id "$3")" ]; then
    wait_for 300 "image $2" pulled "$2" || { echo "Add $2 to the bundle, or set a mirror that this host can reach" >&2; return 1; }
    copy_image "$(image_id "$2")" "$3"
  fi
  pin "$3"
}
