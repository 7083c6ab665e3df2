# Userspace iSCSI and NFS clients for container hosts (lab/storage-clients).

build_storage_client() { # FOLDER NAME LINKER-FLAG...
  # shellcheck disable=SC2016,SC2046
  cc -O2 -Wall -o "$1/$2" "$here/storage-clients/$2.c" $(pkg-config --cflags --libs fuse3) -Wl,--disable-new-dtags,-rpath,'$ORIGIN' "${@:3}" ||
    die "$2 does not build"
}

# Prints a folder with the programs and their libraries, built once.
make_storage_clients() {
  local out t packages=(gcc libc6-dev pkg-config libfuse3-dev libiscsi-dev)
  out=$cache/storage-clients-$(cat "$here"/storage-clients/*.[ch] "$here/parts/storage-clients.sh" | sha256sum | cut -c1-12)
  if [ ! -d "$out" ]; then
    if ! { command -v cc && pkg-config --exists fuse3 libiscsi; } > /dev/null 2>&1; then
      install_on_machine "${packages[@]}" || die "install ${packages[*]}: apt-get failed, see $dir/doctor.log"
    fi
    t=$cache/storage-clients.$BASHPID
    install -d -m 755 "$t"
    build_storage_client "$t" lab-iscsi -liscsi
    # Ending a thread needs libgcc_s, at a time when no file can be loaded.
    build_storage_client "$t" lab-nfs -Wl,--no-as-needed -lgcc_s
    # The libraries go next to the programs, so that hosts stay bare.
    ldd "$t"/lab-* | awk '$2 == "=>" && $1 !~ /^lib(c|m|pthread|gcc_s)\./ && !seen[$1]++ { print $3 }' | xargs cp -L -t "$t" ||
      die "cannot collect the storage clients' libraries"
    mv -T "$t" "$out" 2> /dev/null || [ -d "$out" ] || die "cannot write $out"
    rm -rf "$t"
  fi
  echo "$out"
}

add_storage_clients() {
  local lib=/usr/local/lib/lab-storage programs second third first_loop
  programs=$(make_storage_clients)
  IFS=. read -r _ second third <<< "$net"
  # All hosts share one kernel. With 64 loop numbers of its own, a host's stale device file can't lead to another's volume.
  first_loop=$((1024 + ((second + 37 * third) % 160 * 100 + ${1#node}) * 64))
  tar --owner=0 --group=0 -cf - -C "$here/storage-clients/host" . -C "$programs" . |
    ssh_to root "$(address "$1")" "mkdir -p $lib && tar -C $lib -xf - && echo $first_loop > $lib/first-loop && $lib/install" ||
    die "cannot install the storage clients on $1"
}
