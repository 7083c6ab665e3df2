#!/bin/bash
# `enforcer_state` prints `working`, `stopped` or `empty` for kube-network-policies on this host, which has no health endpoint.
# `restart_enforcer` makes it write its rules: on its own, it restores flushed rules only once an hour.
: "${queue?number of its netfilter queue}"

# Hosts may lack nft, so this sends the netlink request of `nft list table inet kube-network-policies` through socat.
# Prints the letters of the reply and a dot for each other byte, so nothing only if the kernel could not be asked.
enforcer_rules() {
  # 48 bytes, NFT_MSG_GETRULE, NLM_F_REQUEST | NLM_F_DUMP, no sequence number or port
  local header='\x30\0\0\0\x07\x0a\x01\x03\0\0\0\0\0\0\0\0' inet='\x01\0\0\0' table='\x1a\0\x01\0kube-network-policies\0\0\0'
  # The request must arrive in one piece, and bash flushes at the byte 0x0a. 16:3:12 is AF_NETLINK, SOCK_RAW, NETLINK_NETFILTER.
  printf %b "$header$inet$table" | dd bs=48 iflag=fullblock status=none |
    socat -b 65536 -t 0.1 - SOCKET-DATAGRAM:16:3:12:x00000000000000000000 | tr -c '[:lower:]' .
}
enforcer_has_rules() { [[ $(enforcer_rules) == *postrouting* ]]; }

enforcer_state() {
  # It opens the queue after its first attempt to write the rules.
  if ! grep -qs "^ *$queue " /proc/net/netfilter/nfnetlink_queue; then echo stopped
  # A listing can be incomplete while the table is replaced.
  elif enforcer_has_rules || enforcer_has_rules; then echo working
  else echo empty
  fi
}

# The kubelet starts the container again.
restart_enforcer() {
  local name pid
  # It may be working, and NetworkPolicy is not enforced while it restarts.
  [ -n "$(enforcer_rules)" ] || { echo "Can't read the nftables rules, so kube-network-policies is not restarted. Check socat and the kernel module nf_tables" >&2; return 1; }
  while read -r name; do
    pid=${name//[^0-9]/}
    if [ "/proc/$pid/ns/net" -ef /proc/self/ns/net ] && grep -qszx -e "--nfqueue-id=$queue" "/proc/$pid/cmdline"; then kill "$pid" || true; fi
  done < <(grep -lsx netpol /proc/[0-9]*/comm || true)
}
