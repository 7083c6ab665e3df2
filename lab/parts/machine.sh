# This machine: what the lab needs of it, its bridge, and limits that all hosts share because they share one kernel.

shared=/run/slipway-lab   # one file per lab that is up, and this machine's settings from before the first one

# command=Debian package
tools='systemd-nspawn=systemd-container debootstrap=debootstrap ip=iproute2 ssh=openssh-client zstd=zstd jq=jq
  openssl=openssl nsenter=util-linux curl=curl flock=util-linux'

missing_packages() {
  local t
  for t in $tools; do command -v "${t%=*}" > /dev/null || echo "${t#*=}"; done | sort -u
}

install_on_machine() { # PACKAGE...
  { apt-get update -qq && DEBIAN_FRONTEND=noninteractive apt-get install -qq -y --no-install-recommends -o DPkg::Lock::Timeout=300 "$@"; } < /dev/null > "$dir/doctor.log" 2>&1
}

# FEATURE: prints yes, no, or unknown if it can't be tested.
kernel_has() {
  case $1 in
    overlay) grep -qw overlay /proc/filesystems || modprobe -q overlay 2> /dev/null ;;
    br_netfilter) [ -d /proc/sys/net/bridge ] || modprobe -q br_netfilter 2> /dev/null ;;
    vxlan | bridge | veth)
      local kind=$1 type
      # Use the PID as the VXLAN ID, so that concurrent checks don't collide.
      case $kind in vxlan) type="vxlan id $$ dstport 0" ;; *) type=$kind ;; esac
      # shellcheck disable=SC2086
      ip link add "lp$$$kind" type $type 2> /dev/null && ip link del "lp$$$kind" ;;
  esac
}

# Hosts see this machine's disk as theirs, and a plan with Rainbond is refused below 36 GB or 15 % (lib/plan/hosts/disk-needs.ts).
# Two clusters at a time and their bundles take 8 GB first.
room() {
  local size free needed
  read -r size free < <(df -B1000000000 --output=size,avail "$dir" | tail -n 1)
  needed=$((size * 15 / 100 > 36 ? size * 15 / 100 + 8 : 44))
  if [ "$free" -ge "$needed" ]; then echo "$free GB free"; return; fi
  echo "$free GB free at $dir, and the tests that install Rainbond need $needed: make room, or set LAB_DIR to a larger disk"
  return 1
}

doctor() {
  local rc=0 packages f
  say() { printf '%-14s %s\n' "$1" "$2"; }
  if [ "$(id -u)" = 0 ]; then say root ok; else say root "MISSING: run as root (sudo -E lab ...)"; rc=1; fi
  packages=$(missing_packages | paste -sd' ')
  if [ -n "$packages" ] && [ "$(id -u)" = 0 ] && command -v apt-get > /dev/null; then
    say packages "installing $packages"
    # shellcheck disable=SC2086
    install_on_machine $packages || say packages "apt-get failed, see $dir/doctor.log"
    packages=$(missing_packages | paste -sd' ')
  fi
  if [ -z "$packages" ]; then say packages ok; else say packages "MISSING: install $packages"; rc=1; fi
  if [ "$(id -u)" = 0 ] && command -v ip > /dev/null; then
    for f in overlay bridge veth vxlan br_netfilter; do
      if kernel_has $f; then say "$f" ok; else say "$f" "MISSING: this kernel has no $f (modprobe $f fails)"; rc=1; fi
    done
  fi
  if [ -n "$(go_command)" ]; then say go ok; else say go 'MISSING, only for the stand-in for Rainbond (lab/rainbond): install Go 1.21 or newer'; fi
  if command -v micromamba > /dev/null; then say micromamba ok; else say micromamba 'MISSING, only for the image of MySQL, which comes from conda-forge'; fi
  say disk "$(room)"
  if on_cgroup_v2; then say cgroups 'v2'; else say cgroups 'v1: hosts need the overrides for it (lab plan prints them)'; fi
  return $rc
}
doctor_quietly() { local out; out=$(doctor) || { echo "$out" >&2; die 'this machine cannot run the lab, see above'; }; }

on_cgroup_v2() { [ -f /sys/fs/cgroup/cgroup.controllers ]; }

# Chromium aborts its requests whenever this machine gains or loses an address, as it would with each new veth pair.
no_link_local=net.ipv6.conf.default.addr_gen_mode

machine_up() {
  local owner other
  mkdir -p "$shared" "$dir/hosts" "$dir/keys"
  chmod 700 "$dir/keys"
  exec 9> "$shared/lock"
  flock 9
  # Another lab on this network conflicts only if its hosts are running.
  for owner in "$shared"/lab-*; do
    [ -f "$owner" ] && [ "$owner" != "$shared/lab-$tag" ] || continue
    other=$(sed -n 2p "$owner")
    if [ -n "$(nspawns "${owner##*-}")" ]; then
      [ "$(sed -n 1p "$owner")" != "$net $br" ] || die "$net and $br belong to the lab in $other: set LAB_NET, or take that one down"
    # A lab without hosts for three minutes has crashed. A newer one may still be booting.
    elif [ -n "$(find "$owner" -mmin +3)" ]; then rm -f "$owner"; fi
  done
  if ! ls "$shared"/lab-* > /dev/null 2>&1 && [ ! -f "$shared/sysctl.before" ]; then
    # the hosts' kubelets set the last three for the whole machine
    sysctl -e fs.inotify.max_user_instances fs.inotify.max_user_watches vm.overcommit_memory kernel.panic kernel.panic_on_oops $no_link_local > "$shared/sysctl.before"
  fi
  printf '%s\n%s\n' "$net $br" "$dir" > "$shared/lab-$tag"
  sysctl -qw fs.inotify.max_user_instances=8192 fs.inotify.max_user_watches=1048576
  sysctl -eqw $no_link_local=1
  ip link show "$br" > /dev/null 2>&1 || ip link add "$br" type bridge
  ip addr replace "$net.1/24" dev "$br"
  # The address for redirect targets of lab/upstream.
  ip addr replace "$net.2/24" dev "$br"
  ip link set "$br" up
  echo "$net" > "$dir/net"
  echo "$br" > "$dir/bridge"
  make_keys
  exec 9>&-
}

machine_down() {
  local c
  # Lock, so that two labs don't both restore the machine's settings.
  mkdir -p "$shared"
  exec 9> "$shared/lock"
  flock 9
  for c in /sys/fs/cgroup/*/ /sys/fs/cgroup/; do rmdir "${c}lab-$tag" 2> /dev/null || true; done
  # Delete the bridge only if this lab created it and no other lab uses it.
  rm -f "$shared/lab-$tag"
  if [ -f "$dir/bridge" ] && ! grep -qsxF "$net $br" "$shared"/lab-*; then ip link del "$br" 2> /dev/null || true; fi
  rm -f "$dir/net" "$dir/bridge"
  # other labs that are still up need the limits
  if [ -f "$shared/sysctl.before" ] && ! ls "$shared"/lab-* > /dev/null 2>&1; then
    sysctl -q -p "$shared/sysctl.before" > /dev/null
    rm "$shared/sysctl.before"
  fi
  exec 9>&-
}

# once per lab: its key, and a password per user. One has characters that a careless shell command breaks on.
make_keys() {
  [ -f "$dir/keys/id" ] || ssh-keygen -q -t ed25519 -N '' -C lab -f "$dir/keys/id"
  [ -f "$dir/keys/passwords.json" ] || (
    umask 077
    jq -n --arg root "root-$(openssl rand -hex 8)" --arg ops "ops-$(openssl rand -hex 8)" \
      --arg deploy "it's \"\$5\" & \\more-$(openssl rand -hex 4)" --arg plain "plain-$(openssl rand -hex 8)" '$ARGS.named' > "$dir/keys/passwords.json.new"
    mv "$dir/keys/passwords.json.new" "$dir/keys/passwords.json"
  )
}
