# The stand-in for Rainbond (lab/rainbond, a test double): its program, images and charts for the bundle, and the shared
# storage class that it and clusters without it can use.

rainbond_versions='6.9.3 6.9.8 5.17.3'   # 6.9.8 has images alone, as upstream's: an upgrade from 6.9.3
standin_image=docker.io/lab/standin:1   # for `lab shared-storage`

go_command() { command -v go || { [ ! -x /usr/local/go/bin/go ] || echo /usr/local/go/bin/go; }; }
# Most of its time is the standard library's, on a machine that never built it: inlining and debug data are left out for that.
go_build() { # FOLDER PROGRAM
  (cd "$1" && CGO_ENABLED=0 GOARCH=amd64 GOFLAGS='-buildvcs=false -trimpath' GOTOOLCHAIN=local GOGC=400 \
    "$(go_command)" build -gcflags=all='-l -dwarf=false' -ldflags '-s -w' -o "$2" .) >&2
}

# IMAGES VERSION: upstream's names, all for the same small image; rbd-db is MariaDB (make_database)
rainbond_images() {
  local r=registry.cn-hangzhou.aliyuncs.com/goodrain v=v$1-release n
  case $1 in
    6.*)
      for n in rainbond-operator rbd-mq rbd-chaos rbd-worker rbd-api rbd-init-probe rainbond; do echo "$r/$n:$v"; done
      for n in registry:2.6.2 rbd-monitor:v2.20.0 local-path-provisioner:v0.0.30 minio:RELEASE.2023-10-24T04-42-36Z \
        apisix-ingress-controller:v1.8.3 apisix:3.9.1-debian-fix alpine:3 buildkit:v0.12.0; do echo "$r/$n"; done ;;
    *)
      for n in rainbond-operator rbd-gateway rbd-node rbd-mq rbd-resource-proxy rbd-webcli rbd-chaos rbd-worker rbd-eventlog rbd-api rbd-app-ui; do echo "$r/$n:$v"; done
      for n in registry:2.6.2 rbd-monitor:v2.20.0 nfs-provisioner:latest metrics-server:v0.4.1 metrics-scraper:v1.0.4 \
        kubernetes-dashboard:v2.6.1 helm-env-checker:latest; do echo "$r/$n"; done ;;
  esac
}

standin_config='{"Entrypoint": ["/standin"], "Env": ["PATH=/bin:/"], "Labels": {"slipway.lab": "test double of Rainbond"}}'

# The one image is also alpine:3, which has BusyBox, and the console's, in which installers use mysql and python.
add_tools() { # ROOT BASE
  add_busybox "$1" "$2"
  ln -s /standin "$1/bin/mysql"
  ln -s /standin "$1/bin/python"
}

# the bundle's etcd image under the name of 5.17's: its etcdctl is the real client of the stand-in
etcd_entry() { # ARCHIVE STAGE
  zstd -dc --long=27 "$1" | tar -C "$2" --no-same-owner -xf -
  jq -c '.[0] | .RepoTags = ["registry.cn-hangzhou.aliyuncs.com/goodrain/etcd:v3.3.18"]' "$2/manifest.json" > "$2/list"
  rm -f "$2/manifest.json"
}

# make_rainbond SOURCE: prints the folder with charts/ and images/ for the bundle, and the archive for shared_storage; nothing when
# it cannot be built
make_rainbond() {
  local source=$1 go etcd id out t v stage chart base database
  go=$(go_command)
  etcd=$(find "$source/images" -maxdepth 1 -name 'etcd-*.tar.zst' 2> /dev/null | sort | head -1)
  id=$( { echo 1 "${etcd##*/}"; cat "$here"/parts/{images,rainbond,real-rainbond}.sh; cd "$here/rainbond"; find standin charts crds database -type f ! -name '*_test.go' | sort | xargs sha256sum; } | sha256sum | cut -c1-12)
  out=$cache/rainbond-$id
  if [ ! -d "$out" ]; then
    [ -n "$go" ] || { echo 'lab: no go (1.21 or newer): the bundle is without the stand-in for Rainbond' >&2; return; }
    t=$cache/rainbond.$BASHPID
    rm -rf "$t"
    mkdir -p "$t/out/charts" "$t/out/images" "$t/root/tmp"
    go_build "$here/rainbond/standin" "$t/root/standin" || die 'the stand-in for Rainbond does not build'
    base=$(make_base) || exit 1
    add_tools "$t/root" "$base"
    pack "$t/root" > "$t/layer.tar"
    mkdir "$t/stage"
    add_image "$t/layer.tar" "$t/stage" "$standin_config" <<< "$standin_image"
    pack_images "$t/stage" "$t/out/lab-standin.tar.zst"
    for v in $rainbond_versions; do
      mkdir "$t/stage"
      if [[ $v != 6.* && -n $etcd ]]; then etcd_entry "$etcd" "$t/stage"; fi
      rainbond_images "$v" | add_image "$t/layer.tar" "$t/stage" "$standin_config"
      pack_images "$t/stage" "$t/out/images/rainbond-$v.tar.zst"
    done
    database=$(make_database "$base") || exit 1
    cp "$database"/images/*.tar.zst "$t/out/images/"
    for chart in rainbond rainbond-cluster; do
      mkdir -p "$t/chart"
      cp -r "$here/rainbond/charts/$chart" "$t/chart/"
      cp -r "$here/rainbond/crds" "$t/chart/$chart/"
      v=$(sed -n 's/^version: //p' "$t/chart/$chart/Chart.yaml")
      tar --sort=name --mtime=@0 --owner=0 --group=0 --numeric-owner --mode=a+rX,u+w,go-w -C "$t/chart" -cf - "$chart" | gzip -n > "$t/out/charts/$chart-$v.tgz"
    done
    mv -T "$t/out" "$out" 2> /dev/null || [ -d "$out" ] || die "cannot write $out"
    rm -rf "$t"
    find "$cache" -maxdepth 1 -name 'rainbond-*' -mtime +0 -exec rm -rf {} +   # of other sources, a day old
  fi
  echo "$out"
}

# The class lab-shared on a cluster of this lab: volumes are folders in /srv/shared, which every host of the lab has.
shared_storage() {
  local n at='' archive
  archive=$(make_rainbond "$(bundle_source)")/lab-standin.tar.zst
  [ -f "$archive" ] || die 'it cannot be built: lab doctor says what is missing'
  for n in $(existing); do
    [ "$(state_of "$n")" = up ] || continue
    ssh_to root "$(address "$n")" 'mountpoint -q /srv/shared' || die "$n was made before labs had a shared folder: lab kill $n; lab start $n"
    [ -n "$at" ] || ! ssh_to root "$(address "$n")" test -f /etc/kubernetes/admin.conf || at=$(address "$n")
    ssh_to root "$(address "$n")" 'PATH=$PATH:/usr/local/bin; command -v ctr > /dev/null || exit 0; ctr -n k8s.io images import --local - > /dev/null' < <(zstd -dc "$archive") ||
      die "$n cannot import $archive"
  done
  [ -n "$at" ] || die 'no host that is up has /etc/kubernetes/admin.conf'
  # beside an install the API pauses while control planes join, and pods start only once it has brought their network
  while [ "$SECONDS" -lt 900 ]; do
    ssh_to root "$at" 'PATH=$PATH:/usr/local/bin KUBECONFIG=/etc/kubernetes/admin.conf; export KUBECONFIG; kubectl apply -f - && kubectl -n lab-shared-storage rollout status deploy/provisioner --timeout=30s' < "$here/rainbond/shared-storage.yaml" && return
    sleep 5
  done
  die 'the provisioner of lab-shared does not come up, see above'
}
