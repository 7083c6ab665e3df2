# Archives of images, made without a container engine.

# add_image LAYER STAGE CONFIG [LAYER BELOW] < names: an image under all these names, for the docker-archive that STAGE becomes
add_image() {
  local stage=$2 layer h tags sums=()
  tags=$(jq -Rnc '[inputs]')
  for layer in "${@:4}" "$1"; do
    h=$(sha256sum "$layer" | cut -c1-64)
    cp "$layer" "$stage/$h.tar"
    sums+=("$h")
  done
  jq -nc --argjson config "$3" '{architecture: "amd64", os: "linux", created: "2026-01-01T00:00:00Z",
    $config, rootfs: {type: "layers", diff_ids: ["sha256:" + $ARGS.positional[]]}}' --args "${sums[@]}" > "$stage/c.json"
  jq -nc --arg config "$(sha256sum "$stage/c.json" | cut -c1-64).json" --argjson tags "$tags" \
    '{Config: $config, RepoTags: $tags, Layers: [$ARGS.positional[] + ".tar"]}' --args "${sums[@]}" >> "$stage/list"
  mv "$stage/c.json" "$stage/$(sha256sum "$stage/c.json" | cut -c1-64).json"
}
pack_images() { # STAGE OUTPUT
  jq -sc . "$1/list" > "$1/manifest.json"
  rm "$1/list"
  pack "$1" | zstd -q -f -T0 -6 --long=27 -o "$2"
  rm -rf "$1"
}
pack() { tar --sort=name --mtime=@0 --owner=0 --group=0 --numeric-owner -C "$1" -cf - .; }   # the same bytes each time
