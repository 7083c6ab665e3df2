# Archives of images, made without a container engine.

# add_image LAYER STAGE CONFIG < names: an image under all these names, for the docker-archive that STAGE becomes
add_image() {
  local stage=$2 layer tags config
  tags=$(jq -Rnc '[inputs]')
  layer=$(sha256sum "$1" | cut -c1-64)
  cp "$1" "$stage/$layer.tar"
  jq -nc --argjson config "$3" --arg layer "$layer" '{architecture: "amd64", os: "linux", created: "2026-01-01T00:00:00Z",
    $config, rootfs: {type: "layers", diff_ids: ["sha256:" + $layer]}}' > "$stage/c.json"
  config=$(sha256sum "$stage/c.json" | cut -c1-64).json
  jq -nc --arg config "$config" --argjson tags "$tags" --arg layer "$layer" \
    '{Config: $config, RepoTags: $tags, Layers: [$layer + ".tar"]}' >> "$stage/list"
  mv "$stage/c.json" "$stage/$config"
}
add_busybox() { # ROOT BASE
  local packages applet
  packages=$(packages_folder "$2" busybox busybox-static) || exit 1
  mkdir -p "$1/bin"
  dpkg-deb --fsys-tarfile "$packages"/busybox-static_*.deb | tar -xO --wildcards '*/bin/busybox' > "$1/bin/busybox" || die 'cannot unpack BusyBox'
  chmod 755 "$1/bin/busybox"
  for applet in $("$1/bin/busybox" --list); do [ -e "$1/bin/$applet" ] || ln -s busybox "$1/bin/$applet"; done
}
pack_images() { # STAGE OUTPUT
  jq -sc . "$1/list" > "$1/manifest.json"
  rm "$1/list"
  pack "$1" | zstd -q -f -T0 -6 --long=27 -o "$2"
  rm -rf "$1"
}
pack() { tar --sort=name --mtime=@0 --owner=0 --group=0 --numeric-owner -C "$1" -cf - .; }   # the same bytes each time
