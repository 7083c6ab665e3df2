# The artifacts folder: what an offline site would carry. Binaries, images and manifests come from a source folder, the
# Debian packages from apt; sha256sums.txt covers every file.

bundle_source() {
  local at
  if [ -n "${LAB_BUNDLE_SOURCE:-}" ]; then
    [ -d "$LAB_BUNDLE_SOURCE" ] || die "LAB_BUNDLE_SOURCE $LAB_BUNDLE_SOURCE is no folder"
    echo "$LAB_BUNDLE_SOURCE"
    return
  fi
  for at in "$repo/../shared/lab/bundle" "$cache/fetched" "$cache/built"; do
    # An older fetch-bundle left out the images that replace the stand-ins. Running it again adds them.
    [ "$at" != "$cache/fetched" ] || compgen -G "$at/images/*.tar.zst" > /dev/null || continue
    if [ -f "$at/sha256sums.txt" ]; then echo "$at"; return; fi
  done
  echo "no bundle yet: fetching upstream's files" >&2
  if "$here/fetch-bundle" "$cache/fetched" >&2 < /dev/null; then echo "$cache/fetched"; return; fi
  echo "cannot fetch: building it from Go modules (half an hour on two cores)" >&2
  LAB_BUNDLE=$cache/built LAB_WORK=$cache/work "$here/build-bundle" >&2 < /dev/null ||
    die 'the bundle cannot be built, see above. LAB_BUNDLE_SOURCE=FOLDER takes one that another machine has built (there: .lab/cache/built)'
  echo "$cache/built"
}

# packages_folder BASE NAME PACKAGE...: their .deb files with every dependency that the base lacks, chosen by apt against the
# base's own list of installed packages; apt's other state is kept apart from this machine's.
packages_folder() {
  local base=$1 name=$2 out apt source
  shift 2
  # Cached, because unpacking the lists takes longer than downloading the packages.
  apt=$cache/apt${debian#12}
  out=$cache/$name-$(printf '%s\n' "$base" "$@" | sha256sum | cut -c1-12)
  # Labs share the cache, and concurrent downloads would delete each other's lists.
  exec 6> "$cache/packages.lock"
  flock 6
  if [ ! -d "$out" ]; then
    echo "downloading packages: $name" >&2
    rm -rf "$out.new"
    mkdir -p "$apt/lists/partial" "$apt/cache" "$out.new/partial"
    source=$(mirror)
    echo "deb [signed-by=$base/usr/share/keyrings/debian-archive-keyring.gpg] $source $suite main" > "$apt/sources.list"
    local options=(-qq -o "Dir::Etc::sourcelist=$apt/sources.list" -o Dir::Etc::sourceparts=- -o "Dir::State::lists=$apt/lists"
      -o "Dir::State::status=$base/var/lib/dpkg/status" -o "Dir::State::extended_states=$apt/extended_states" -o "Dir::Cache=$apt/cache" -o Dir::Cache::srcpkgcache=srcpkgcache.bin
      -o "Dir::Cache::archives=$out.new"
      -o APT::Architecture=amd64 -o APT::Architectures=amd64 -o APT::Sandbox::User=root -o Debug::NoLocking=1
      -o Acquire::Languages=none -o APT::Install-Recommends=0)
    { apt-get "${options[@]}" update && apt-get "${options[@]}" -y --download-only install "$@"; } < /dev/null 6>&- > "$cache/$name.log" 2>&1 ||
      { tail -5 "$cache/$name.log" >&2; die "apt-get failed, see $cache/$name.log"; }
    rm -rf "$out.new/partial" "$out.new/lock"
    mv "$out.new" "$out"
  fi
  exec 6>&-
  echo "$out"
}

# with_own_pause SOURCE: prints a copy of SOURCE whose images/node-* use mods/pause. Prints SOURCE itself if that archive or Go is missing.
with_own_pause() {
  local source=$1 go archive out t name
  go=$(go_command)
  archive=$(find "$source/images" -maxdepth 1 -name 'node-*.tar.zst' 2> /dev/null | head -1)
  if [ -z "$go" ] || [ -z "$archive" ]; then echo "$source"; return; fi
  out=$cache/pause-$({ stat -c '%n %s' "$archive"; cat "$here"/mods/pause/* "$source/sha256sums.txt"; } 2> /dev/null | sha256sum | cut -c1-12)
  if [ ! -d "$out" ]; then
    t=$cache/pause.$BASHPID
    mkdir -p "$t/out/images" "$t/root" "$t/stage"
    go_build "$here/mods/pause" "$t/root/pause" || die 'pause does not build'
    pack "$t/root" > "$t/layer.tar"
    zstd -dc --long=27 "$archive" | tar -C "$t/stage" --no-same-owner -xf -
    name=$(jq -r '.[].RepoTags[0] | select(contains("/pause:"))' "$t/stage/manifest.json")
    jq -c --arg name "$name" '.[] | select(.RepoTags[0] != $name)' "$t/stage/manifest.json" > "$t/stage/list"
    add_image "$t/layer.tar" "$t/stage" '{"Entrypoint": ["/pause"], "User": "65535:65535"}' <<< "$name"
    pack_images "$t/stage" "$t/out/images/${archive##*/}"
    mv -T "$t/out" "$out" 2> /dev/null || [ -d "$out" ] || die "cannot write $out"
    rm -rf "$t"
  fi
  echo "$out"
}

# Prints a folder with an nfs-subdir-external-provisioner image under its upstream name.
make_provisioner() {
  local program=${LAB_NFS_PROVISIONER:-} out
  [ -f "$program" ] || die 'LAB_NFS_PROVISIONER has to name the static program of nfs-subdir-external-provisioner 4.0.2'
  out=$cache/provisioner-$(sha256sum < "$program" | cut -c1-12)
  if [ ! -f "$out/nfs-provisioner.tar.zst" ]; then
    rm -rf "$out"
    mkdir -p "$out"/{root/tmp,stage}
    cp "$program" "$out/root/provisioner"
    pack "$out/root" > "$out/layer.tar"
    add_image "$out/layer.tar" "$out/stage" '{"Entrypoint": ["/provisioner"]}' <<< registry.k8s.io/sig-storage/nfs-subdir-external-provisioner:v4.0.2
    pack_images "$out/stage" "$out/nfs-provisioner.tar.zst"
  fi
  echo "$out"
}

# with_hosts_nft ROOT: replaces the nft in ROOT with that of the hosts' release. Debian 12's crashes on sets that a newer one made, such as firewalld's.
with_hosts_nft() {
  local base deb t=$cache/nft.$BASHPID libraries=usr/lib/x86_64-linux-gnu
  base=$(make_base)
  mkdir -p "$t" "$1/opt/nft"
  for deb in "$(packages_folder "$base" nft nftables)"/*.deb; do dpkg-deb -x "$deb" "$t"; done
  "$base/$libraries/ld-linux-x86-64.so.2" --library-path "$t/$libraries:$base/$libraries" --list "$t/usr/sbin/nft" |
    awk '$2 == "=>" { print $3 }' | xargs cp -t "$1/opt/nft" "$t/usr/sbin/nft" || die 'cannot collect the libraries of nft'
  rm -rf "$t" "$1/usr/sbin/nft"
  printf '#!/bin/sh\nexec /opt/nft/ld-linux-x86-64.so.2 --library-path /opt/nft /opt/nft/nft "$@"\n' > "$1/usr/sbin/nft"
  chmod +x "$1/usr/sbin/nft"
}

# make_stand_in FOLDER NODES: prints a folder with the image of one of lab/stand-ins, under the names in its image.json.
# With "tools": true its program lies on the first layer of kube-proxy's image in NODES, which has nft and busybox.
make_stand_in() {
  local name=${1##*/} out t archive layer
  archive=$(find "$2/images" -maxdepth 1 -name 'node-*.tar.zst' | head -1)
  out=$cache/stand-in-$name-$({ echo "${archive##*/}${debian#12}"; find "$1" -type f | sort | xargs cat; } | sha256sum | cut -c1-12)
  if [ ! -d "$out" ]; then
    t=$cache/stand-in.$BASHPID
    mkdir -p "$t"/{out,root/tmp,stage}
    if [ "$(jq .tools "$1/image.json")" = true ]; then
      [ -n "$archive" ] || die "the stand-in $name needs images/node-*.tar.zst"
      mkdir "$t/node"
      zstd -dc --long=27 "$archive" | tar -C "$t/node" --no-same-owner -xf -
      layer=$(jq -r '.[] | select(.RepoTags[0] | contains("/kube-proxy:")) | .Layers[0]' "$t/node/manifest.json")
      tar -C "$t/root" -xf "$t/node/$layer"
      [ "$debian" = 12 ] || with_hosts_nft "$t/root"
    fi
    go_build "$1" "$t/root$(jq -r .program "$1/image.json")" || die "the stand-in $name does not build"
    pack "$t/root" > "$t/layer.tar"
    jq -r '.names[]' "$1/image.json" | add_image "$t/layer.tar" "$t/stage" "$(jq -c .config "$1/image.json")"
    pack_images "$t/stage" "$t/out/stand-in-$name.tar.zst"
    mv -T "$t/out" "$out" 2> /dev/null || [ -d "$out" ] || die "cannot write $out"
    rm -rf "$t"
  fi
  echo "$out"
}

# add_stand_ins SOURCE TO REAL: the images of lab/stand-ins. images/real-NAME.tar.zst in REAL or SOURCE replaces the stand-in NAME.
add_stand_ins() {
  local folder name from
  for folder in "$here"/stand-ins/*/; do
    folder=${folder%/}
    name=${folder##*/}
    [ -f "$folder/image.json" ] || continue
    if [ -n "$3" ] && [ -f "$3/images/real-$name.tar.zst" ]; then from=$3/images
    elif [ -f "$1/images/real-$name.tar.zst" ]; then from=$1/images
    else from=$(make_stand_in "$folder" "$1") || exit 1
    fi
    mirror_files "$from" "$2/images" "( -name stand-in-$name.tar.zst -o -name real-$name.tar.zst )"
  done
}

# Prints a folder with restic as its releases pack it. The program is conda-forge's build of the pinned version; without micromamba the folder is empty.
make_restic() {
  local version out t
  version=$(sed -n "s/^export const resticVersion = '\(.*\)';/\1/p" "$repo/lib/artifacts/restic-file.ts")
  out=$cache/restic-$version
  if [ ! -d "$out" ] && ! command -v micromamba > /dev/null; then
    echo 'the bundle gets no restic, so platform backups will not work: install micromamba' >&2
    out=$cache/no-restic
    mkdir -p "$out"
  elif [ ! -d "$out" ]; then
    t=$cache/restic.$BASHPID
    mkdir -p "$t/out"
    micromamba create --yes --prefix "$t/programs" --override-channels --channel conda-forge "restic=$version" bzip2 > "$cache/restic.log" 2>&1 < /dev/null ||
      { rm -rf "$t"; die "micromamba cannot install restic $version, see $cache/restic.log"; }
    "$t/programs/bin/bzip2" -1 < "$t/programs/bin/restic" > "$t/out/restic_${version}_linux_amd64.bz2" || die 'cannot compress restic'
    mv -T "$t/out" "$out" 2> /dev/null || [ -d "$out" ] || die "cannot write $out"
    rm -rf "$t"
  fi
  echo "$out"
}

# make_bundle [real|standin] [mysql|nfs|ceph|longhorn]: prints the path
make_bundle() {
  local base source packages nodes rainbond restic mysql='' real='' more='' provisioner='' storage='' to=$dir/bundle state=$dir/bundle.state
  case $1 in
    '') real=$(real_source) ;;
    standin) ;;
    real)
      real=$(real_source)
      [ -n "$real" ] || die 'set LAB_RAINBOND_SOURCE to a folder with the real Rainbond: see lab/rainbond/README.md' ;;
    *) die "bundle with which Rainbond? standin or real, not $1" ;;
  esac
  base=$(make_base)
  source=$(bundle_source)
  case ${2:-} in
    nfs) more='nfs-kernel-server rsync' provisioner=$(make_provisioner) ;;
    ceph)
      storage=${LAB_CEPH:-}
      [[ -d $storage/rook && -d $storage/images ]] || die 'LAB_CEPH has to name a folder with rook/rook-*.yaml and images/ceph-*.tar.zst' ;;
    longhorn)
      more='open-iscsi nfs-common' storage=${LAB_LONGHORN:-}
      [[ -d $storage/longhorn && -d $storage/images ]] || die 'LAB_LONGHORN has to name a folder with longhorn/ and images/: see docs/develop/decisions/011-longhorn.md' ;;
  esac
  # shellcheck disable=SC2086
  packages=$(packages_folder "$base" packages $product_packages $more)
  exec 7> "$dir/bundle.lock"
  flock 7
  rainbond=$(make_rainbond "$source")
  [ -z "$real" ] || rainbond=$(compose_rainbond "$real" "$base" "$rainbond")
  find "$to/packages" -mindepth 1 -maxdepth 1 ! -name "debian-$debian" -exec rm -rf {} + 2> /dev/null || true
  mkdir -p "$to/packages/debian-$debian" "$to/charts" "$to/images"
  mirror_files "$source" "$to" '! -name sha256sums.txt ! -path */packages/* ! -path */charts/* ! -name rainbond-* ! -name mysql-* ! -name nfs-* ! -name rook-* ! -name ceph-* ! -name longhorn-* ! -name node-*.tar.zst ! -name stand-in-* ! -name real-* ! -name restic_*'
  nodes=$(with_own_pause "$source")
  mirror_files "$nodes" "$to" '-name node-*.tar.zst'
  add_stand_ins "$source" "$to" "$real"
  restic=$(make_restic)
  mirror_files "$restic" "$to" '-name restic_*'
  mirror_files "$packages" "$to/packages/debian-$debian" '-name *.deb'
  # Include the MySQL images only when needed, because every host imports them.
  if [[ ${2:-} =~ ^(mysql|longhorn)$ || -n $real && ${2:-} != nfs ]]; then mysql=$(make_mysql "$base")/images; fi
  mirror_files "${mysql:-$to/packages}" "$to/images" '-name mysql-*'
  mirror_files "${provisioner:-$to/packages}" "$to/images" '-name nfs-*.tar.zst'
  mirror_files "${storage:-$to/packages}" "$to" '( -path ./rook/* -o -path ./longhorn/* -o -name ceph-*.tar.zst -o -name longhorn-*.tar.zst )'
  if [ -n "$rainbond" ]; then
    mirror_files "$rainbond/charts" "$to/charts" '-name *.tgz'
    mirror_files "$rainbond/images" "$to/images" '-name rainbond-*'
  fi
  # Checksums are cached by size and mtime.
  ( cd "$to" && find . -type f ! -name sha256sums.txt -printf '%P\t%s %T@\n' | sort ) > "$state.now"
  if ! cmp -s "$state.now" "$state" || [ ! -f "$to/sha256sums.txt" ]; then
    ( cd "$to"
      touch "$state"
      [ -f sha256sums.txt ] || : > "$state"
      join -t $'\t' "$state.now" "$state" | awk -F'\t' '$2 == $3 {print $1}' > "$state.same"
      # The list is empty if files were only removed.
      { grep -vxFf "$state.same" <(cut -f1 "$state.now") || true; } | tr '\n' '\0' | xargs -0r sha256sum > "$state.sums"
      [ ! -f sha256sums.txt ] || awk 'NR == FNR {same[$0]; next} substr($0, 67) in same' "$state.same" sha256sums.txt >> "$state.sums"
      sort -k 2 "$state.sums" > sha256sums.txt.new
      mv sha256sums.txt.new sha256sums.txt )
    mv "$state.now" "$state"
  fi
  rm -f "$state.now" "$state.same" "$state.sums"
  exec 7>&-
  echo "$to"
}

# mirror_files FROM TO FIND-TEST: copies what differs in size or time, removes what FROM no longer has.
# Copies, not links: the source is not ours, and a link would let a careless write through.
mirror_files() {
  local from=$1 to=$2 f
  set -f
  # shellcheck disable=SC2086
  comm -3 <(cd "$from" && find . -type f $3 -printf '%P\t%s %T@\n' | sort) <(cd "$to" && find . -type f $3 -printf '%P\t%s %T@\n' | sort) |
    sed 's/^\t//' | cut -f1 | sort -u | while read -r f; do
    if [ ! -f "$from/$f" ]; then rm -f "$to/$f"; continue; fi
    mkdir -p "$(dirname "$to/$f")"
    cp --reflink=auto --preserve=timestamps --remove-destination "$from/$f" "$to/$f"
    chmod u+w "$to/$f"
  done
  set +f
}
