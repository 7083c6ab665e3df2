#!/bin/bash
# `dns_ask SERVER NAME` prints the IPv4 addresses of a name, without dig or nslookup. `cluster_dns` prints the address of the cluster DNS.

dns_ask() { # SERVER NAME
  local name=${2%.} label query='' answer pos count length kind found=1
  for label in ${name//./ }; do query+=$(printf '\\x%02x' ${#label})$label; done
  answer=$(
    exec 3<> "/dev/udp/$1/53" || exit 1
    # Use a single write, because each write sends a separate datagram.
    printf '%b' "\\x51\\x69\\x01\\x00\\x00\\x01\\x00\\x00\\x00\\x00\\x00\\x00$query\\x00\\x00\\x01\\x00\\x01" | dd bs=512 iflag=fullblock >&3 2>/dev/null
    timeout 3 dd bs=4096 count=1 <&3 2>/dev/null | od -An -v -tx1 | tr -d ' \n'
  ) || true
  [ "${#answer}" -ge 24 ] || { echo "DNS server $1 is not responding" >&2; return 1; }
  count=$((16#0${answer:12:4})) pos=24
  while length=$((16#0${answer:pos:2})); [ "$length" -gt 0 ]; do pos=$((pos + 2 + 2 * length)); done
  pos=$((pos + 10))
  while [ "$count" -gt 0 ]; do
    count=$((count - 1))
    while length=$((16#0${answer:pos:2})); [ "$length" -gt 0 ] && [ "$length" -lt 192 ]; do pos=$((pos + 2 + 2 * length)); done
    [ "$length" -ge 192 ] && pos=$((pos + 4)) || pos=$((pos + 2))
    kind=${answer:pos:4} length=$((16#0${answer:pos+16:4})) pos=$((pos + 20))
    if [ "$kind" = 0001 ] && [ "$length" = 4 ]; then
      echo "$((16#0${answer:pos:2})).$((16#0${answer:pos+2:2})).$((16#0${answer:pos+4:2})).$((16#0${answer:pos+6:2}))"
      found=0
    fi
    pos=$((pos + 2 * length))
  done
  return $found
}
cluster_dns() { kubectl -n kube-system get service -l k8s-app=kube-dns -o 'jsonpath={.items[0].spec.clusterIP}'; }
