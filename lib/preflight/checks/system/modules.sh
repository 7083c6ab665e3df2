#!/bin/bash
# What the kernel has of some modules. Loads nothing: `modprobe -n` only says what it would do, and exits 0 for what is built in.
: "${parts?MODULE:OPTION, with blanks between: a module and its CONFIG_ option}"
. lib/hosts/readings.sh

# MODULE: whether what it brings is there, which it may be without a module
is_there() {
  local name
  case $1 in
    overlay) while read -r _ name || [ -n "$name" ]; do [ "$name" != overlay ] || return 0; done < /proc/filesystems; return 1 ;;
    br_netfilter) [ -e /proc/sys/net/bridge/bridge-nf-call-iptables ] ;;
    nf_conntrack) [ -e /proc/sys/net/netfilter/nf_conntrack_max ] ;;
    ip_tables) [ -e /proc/net/ip_tables_names ] ;;
    ip_vs) [ -e /proc/net/ip_vs ] ;;
    iscsi_tcp) [ -e /sys/class/iscsi_transport/tcp ] ;;
    *) false ;;
  esac
}
# $kernel_options: CONFIG_ lines of what is built in; '' where the host doesn't say
see_kernel_options() {
  [ -z "${kernel_options+x}" ] || return 0
  local file
  kernel_options=
  for file in /proc/config.gz "/boot/config-$release"; do
    [ -r "$file" ] || continue
    kernel_options=$'\n'$(gzip -cdf "$file" 2>/dev/null | grep -E '^CONFIG_(OVERLAY_FS|BRIDGE_NETFILTER|IP_NF|NF_|NFT_|NETFILTER|VXLAN|IP_VS|ISCSI_TCP)[A-Z0-9_]*=y|^CONFIG_MODULES=')$'\n'
    [ "$kernel_options" != $'\n\n' ] || kernel_options=
    break
  done
}
# MODULE OPTION
state_of() {
  local said disabled='install +[^ ]*/(true|false)'
  # A module that was loaded before the host was hardened is gone after the next boot.
  if [ -e "/sys/module/$1/initstate" ] && [[ $(modprobe --show-depends "$1" 2> /dev/null) =~ $disabled ]]; then echo forbidden
  elif is_there "$1" || [ -d "/sys/module/$1" ]; then echo active
  elif [ -d "/lib/modules/$release" ] && type -P modprobe > /dev/null; then
    if ! said=$(modprobe -n -v "$1" 2>&1); then echo absent
    elif [[ $said =~ $disabled ]]; then echo forbidden
    else echo loadable
    fi
  else
    # no modules: what isn't built in isn't there
    see_kernel_options
    if [ -z "$kernel_options" ]; then echo unknown
    elif [[ $kernel_options == *$'\n'"CONFIG_$2=y"* ]]; then echo builtin
    else echo absent
    fi
  fi
}
unset kernel_options
see_release
for part in $parts; do printf '%s ' "${part%:*}"; state_of "${part%:*}" "${part#*:}"; done
