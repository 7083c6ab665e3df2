#!/bin/bash
# Reports the state of kernel modules without loading them. `modprobe -n` is a dry run, and succeeds for built-in modules.
: "${parts?MODULE:OPTION, with blanks between: a module and its CONFIG_ option}"
. lib/hosts/readings.sh

# MODULE: succeeds if the feature is available, whether loaded or built in.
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
# $kernel_options: the CONFIG_ lines of built-in features, or empty if unavailable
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
    # Without loadable modules, only built-in features are available.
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
