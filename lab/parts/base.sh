# The base file system: a small but ordinary Debian 12 server. What Slipway installs itself (product_packages) is not in it.

base_packages='systemd systemd-sysv dbus openssh-server sudo iproute2 iputils-ping kmod procps less ca-certificates apt
  e2fsprogs util-linux mount netbase python3'
product_packages='keepalived haproxy conntrack socat iptables ebtables ethtool chrony curl zstd'
base_recipe=1   # increment when make_base changes but the package list doesn't

debian=${LAB_DEBIAN:-12}
case $debian in 12) suite=bookworm ;; 13) suite=trixie ;; *) die "LAB_DEBIAN is 12 or 13, not $debian" ;; esac

base_id() { printf '%s\n' "$base_recipe" $base_packages ${LAB_EXTRA_PACKAGES:-} ${debian#12} | sha256sum | cut -c1-12; }
base_path() { echo "$cache/base-$(base_id)"; }

# the mirror that this machine's own apt uses; Debian's own on another distribution
mirror() {
  [ -z "${DEBIAN_MIRROR:-}" ] || { echo "$DEBIAN_MIRROR"; return; }
  local found
  found=$(apt-get indextargets --format '$(ORIGIN) $(LABEL) $(COMPONENT) $(REPO_URI)' 'Created-By: Packages' 2> /dev/null |
    awk '$1 == "Debian" && $2 == "Debian" && $3 == "main" && !n++ {print $4}')
  if [ -z "$found" ] && grep -q '^ID=debian' /etc/os-release; then   # no lists yet, so no origin
    found=$(apt-get indextargets --format '$(COMPONENT) $(SUITE) $(REPO_URI)' 'Created-By: Packages' 2> /dev/null |
      awk '$1 == "main" && $2 !~ /security|updates|backports/ && !n++ {print $3}')
  fi
  echo "${found:-http://deb.debian.org/debian}"
}

# prints the path
make_base() {
  local base new list debs
  base=$(base_path)
  mkdir -p "$cache"
  exec 8> "$cache/base.lock"
  flock 8
  if [ ! -d "$base" ]; then
    echo "making the hosts' base file system (once, about 90 s)" >&2
    new=$base.new
    rm -rf "$new"
    # One folder per release: the lab's upstream serves all of `debs` as Debian 12's repository.
    debs=$cache/debs${debian#12}
    mkdir -p "$debs"
    list=$(echo $base_packages ${LAB_EXTRA_PACKAGES:-} | tr ' ' ,)
    debootstrap --variant=minbase --cache-dir="$debs" --include="$list" "$suite" "$new" "$(mirror)" < /dev/null > "$cache/base.log" 2>&1 8>&- ||
      { tail -5 "$cache/base.log" >&2; die "debootstrap failed, see $cache/base.log"; }
    ordinary_server "$new" >> "$cache/base.log" 2>&1 || die "see $cache/base.log"
    mv "$new" "$base"
  fi
  exec 8>&-
  echo "$base"
}

# users, sshd, and what has to be different because the host is a container
ordinary_server() {
  local r=$1 u
  chroot "$r" apt-get clean
  rm -rf "$r"/var/lib/apt/lists/*
  rm -f "$r"/etc/resolv.conf "$r"/etc/ssh/ssh_host_* "$r"/etc/systemd/system/timers.target.wants/*
  : > "$r/etc/apt/sources.list"   # simulates an offline site
  for u in ops deploy plain; do chroot "$r" useradd -m -s /bin/bash "$u"; done
  chroot "$r" usermod -aG sudo deploy
  echo 'ops ALL=(ALL) NOPASSWD: ALL' > "$r/etc/sudoers.d/ops"
  chmod 440 "$r/etc/sudoers.d/ops"
  printf 'PermitRootLogin yes\nPasswordAuthentication yes\n' > "$r/etc/ssh/sshd_config.d/lab.conf"
  # chrony is installed later, and must not adjust the shared kernel clock. Use a drop-in, because dpkg prompts about existing configuration
  # files.
  install -d "$r/etc/systemd/system/chrony.service.d"
  printf '[Unit]\nConditionCapability=\n[Service]\nExecStart=\nExecStart=!/usr/sbin/chronyd -x $DAEMON_OPTS\n' > "$r/etc/systemd/system/chrony.service.d/lab.conf"
}
