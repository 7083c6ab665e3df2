# A host as a virtual machine, for what needs a kernel of its own: the NFS server and its clients. It is emulated, and ten times slower than a container.

is_vm() { [ -f "$dir/hosts/$1/disk" ]; }

# Prints a folder with Debian's kernel, its first file system, and a root that is the base with its modules. Made once.
vm_base() {
  local out t kernel module version debs packages
  command -v qemu-system-x86_64 > /dev/null && command -v cpio > /dev/null ||
    { apt-get update -qq && apt-get install -qq -y --no-install-recommends qemu-system-x86 cpio; } < /dev/null >&2 ||
    die 'virtual machines need qemu-system-x86_64 and cpio'
  debs=$(packages_folder "$base" kernel linux-image-cloud-amd64 busybox-static)
  # shellcheck disable=SC2086
  packages=$(packages_folder "$base" packages $product_packages ${LAB_VM_PACKAGES:-})
  out=$cache/vm-$({ echo "$debs $packages"; declare -f vm_base; } | sha256sum | cut -c1-12)
  if [ ! -d "$out" ]; then
    echo 'making the base of virtual machines' >&2
    t=$cache/vm.$BASHPID
    mkdir -p "$t"/{parts,first/{bin,modules,proc,dev,new}}
    cp -a "$base" "$t/root"
    for kernel in "$debs"/{linux-image-[0-9]*,busybox-static*}.deb; do dpkg-deb -x "$kernel" "$t/parts"; done
    version=$(ls "$t/parts/lib/modules")
    mkdir -p "$t/root/usr/lib/modules"
    mv "$t/parts/lib/modules/$version" "$t/root/usr/lib/modules/"
    mv "$t/parts/boot/vmlinuz-$version" "$t/kernel"
    install -D "$t/parts/boot/config-$version" "$t/root/boot/config-$version"
    # Preinstalled, because it takes minutes under emulation. Container hosts test the package step.
    cp -r "$packages" "$t/root/packages"
    printf '#!/bin/sh\nexit 101\n' > "$t/root/usr/sbin/policy-rc.d"
    chmod 755 "$t/root/usr/sbin/policy-rc.d"
    chroot "$t/root" sh -c "depmod $version && DEBIAN_FRONTEND=noninteractive dpkg --force-unsafe-io -i /packages/*.deb && rm -r /packages /usr/sbin/policy-rc.d" \
      > "$cache/vm.log" 2>&1 < /dev/null || die "see $cache/vm.log"
    cp "$t/parts/bin/busybox" "$t/first/bin/"
    for module in $(chroot "$t/root" modprobe -S "$version" -aD virtio_pci virtio_blk virtio_net crc32c_generic ext4 | awk '$1 == "insmod" && !seen[$2]++ { print $2 }'); do
      cp "$t/root$module" "$t/first/modules/"
      echo "insmod /modules/${module##*/}"
    done > "$t/first/load"
    cat > "$t/first/init" << 'INIT'
#!/bin/busybox sh
/bin/busybox --install -s /bin
mount -t devtmpfs dev /dev
. /load
ip link set lo up; ip address add "$lab_address/24" dev eth0; ip link set eth0 up; ip route add default via "$lab_gateway"
until mount -t ext4 -o noinit_itable /dev/vda /new; do sleep 0.2; done
mount -o move /dev /new/dev
exec switch_root /new /lib/systemd/systemd
INIT
    chmod 755 "$t/first/init"
    (cd "$t/first" && find . | cpio -o -H newc --quiet) > "$t/initrd"
    rm -rf "$t/parts" "$t/first"
    mv -T "$t" "$out"
  fi
  echo "$out"
}

# Prints a folder with what the install's image steps leave in a worker's /var/lib, so that they find nothing to do. Containers prove
# those steps; here they would take minutes. With another bundle than the lab's the stamps differ, and the steps run.
vm_images() (
  set -e
  cd "$dir/bundle" || die 'there is no bundle yet: lab bundle'
  archives=$(grep ' images/' sha256sums.txt | grep -vE 'images/(etcd-|kube-|rainbond-(5|6\.9\.8))' | LC_ALL=C sort -k 2)
  out=$cache/vm-images-$({ echo "$archives"; declare -f vm_images; } | sha256sum | cut -c1-12)
  if [ ! -d "$out" ]; then
    t=$(mktemp -d "$cache/vm.XXXX")
    mkdir -p "$t/lib/slipway/stamps"
    zstd -dc --long=27 containerd-*.tar.zst | tar -C "$t" -xf -
    printf 'version = 3\nimports = []\ndisabled_plugins = [%s]\n' "$(printf '"io.containerd.%s",' grpc.v1.cri cri.v1.{images,runtime} nri.v1.nri internal.v1.opt)" > "$t/config"
    "$t/bin/containerd" -c "$t/config" --root "$t/lib/containerd" --state "$t/state" -a "$t/socket" > "$cache/vm.log" 2>&1 &
    daemon=$!
    trap 'kill "$daemon" 2> /dev/null || true; rm -rf "$t"' EXIT
    until [ -S "$t/socket" ]; do kill -0 "$daemon" || die "see $cache/vm.log"; sleep 0.2; done
    ctr=(env CONTAINERD_SUPPRESS_DEPRECATION_WARNINGS=true "$t/bin/ctr" -a "$t/socket" -n k8s.io images)
    while read -r _ archive; do
      "${ctr[@]}" import --local --discard-unpacked-layers <(zstd -dc --long=27 "$archive") > /dev/null
    done <<< "$archives"
    "${ctr[@]}" ls -q | xargs -I{} "${ctr[@]}" label {} io.cri-containerd.pinned=pinned slipway.io/pinned=true > /dev/null
    kill "$daemon"
    wait
    awk '!/rainbond-/ { print $1 }' <<< "$archives" | paste -sd' ' > "$t/lib/slipway/stamps/images-node"
    awk '/rainbond-/ { print $1 }' <<< "$archives" | paste -sd' ' > "$t/lib/slipway/stamps/rainbond-images"
    rm -rf "$cache"/vm-images-*
    mv -T "$t/lib" "$out"
  fi
  echo "$out"
)

# The folder that make_disk has made becomes a disk. Its copy of /etc/ssh stays, for `lab plan`.
make_vm_disk() { # NODE VM-BASE
  local h=$dir/hosts/$1
  echo "$2" > "$h/vm"
  rm -rf "${h:?}/root/usr"
  cp -a "$2/root/usr" "$h/root/usr"
  # QEMU looks up its translated code again after each context switch. These settings more than halve the switches.
  printf 'w /sys/kernel/debug/sched/%s - - - - %s\n' features NO_WAKEUP_PREEMPTION min_granularity_ns 20000000 latency_ns 100000000 preempt none \
    > "$h/root/etc/tmpfiles.d/lab.conf"
  [ -z "${imported:-}" ] || cp -al "$imported"/* "$h/root/var/lib/"
  # At its first boot the machine would take minutes to label its files.
  [ ! -f "$h/root/etc/selinux/config" ] ||
    unshare --mount chroot "$h/root" sh -c 'mount -t proc proc /proc && setfiles -m -F -e /proc /etc/selinux/default/contexts/files/file_contexts /' \
      > "$cache/vm.log" 2>&1 || die "see $cache/vm.log"
  truncate -s 100G "$h/empty-disk"
  mke2fs -q -t ext4 -T largefile -N 400000 -d "$h/root" "$h/disk.new" 80G > /dev/null
  rm -rf "${h:?}"/root/{usr,var/lib/containerd}
  mv "$h/disk.new" "$h/disk"
}

# Address randomization would make QEMU retranslate each program at every start, and two virtual CPUs would mostly wait for each other.
boot_vm() {
  local n=$1 h=$dir/hosts/$1 vm d security=
  vm=$(cat "$h/vm")
  [ ! -f "$h/root/etc/selinux/config" ] || security=security=selinux
  ip link del "$(cable "$n")" 2> /dev/null || true
  ip tuntap add "$(cable "$n")" mode tap
  ip link set "$(cable "$n")" master "$br" up
  (
    for d in /proc/"$BASHPID"/fd/*; do [ "${d##*/}" -le 2 ] || eval "exec ${d##*/}>&-"; done
    exec setsid qemu-system-x86_64 -name "$(machine "$n")" -machine q35 -accel tcg,tb-size=1024 -cpu Westmere -smp 1 -m 8448 -nodefaults -display none -serial stdio \
      -kernel "$vm/kernel" -initrd "$vm/initrd" -uuid "$(sed -E 's/(.{8})(.{4})(.{4})(.{4})/\1-\2-\3-\4-/' "$h/root/etc/machine-id")" \
      -append "console=ttyS0 quiet net.ifnames=0 $security mitigations=off nokaslr norandmaps init_on_alloc=0 systemd.getty_auto=no lab_address=$(address "$n") lab_gateway=$net.1" \
      -drive "file=$h/disk,format=raw,if=virtio,cache=unsafe" -drive "file=$h/empty-disk,format=raw,if=virtio,cache=unsafe" -device virtio-rng-pci \
      -netdev "tap,id=net,ifname=$(cable "$n"),script=no,downscript=no" -device "virtio-net-pci,netdev=net,mac=52:54:00:00:00:$(printf %02x "${n#node}")" \
      < /dev/null > "$h/console.log" 2>&1
  ) &
}
