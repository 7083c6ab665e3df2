#!/bin/bash
# Adds a marked block to the Corefile for each name that does not resolve in the cluster. The caller defines `unknown`, `outdated`,
# `corefile`, `names_resolve` and the functions of dns-ask.sh.
# shellcheck disable=SC2034 # `unknown` reads `server`
: "${image_host?the name of the image repository, or empty}"
: "${domain?the domain of applications, or empty}"
: "${probe_name?a name below that domain}"
: "${inside_address?the IP address or DNS name at which pods reach the gateway}"

. lib/runbook/wait-for.sh
ipv4_of() { getent ahostsv4 "$1" 2>/dev/null | awk 'NR == 1 { print $1 }' || true; }
# An A record can't contain a load balancer's name.
gateway_ip() {
  local found=$inside_address
  [[ $found =~ ^[0-9.]+$ ]] || found=$(ipv4_of "$found")
  [ -n "$found" ] || { echo "The load balancer $inside_address has no IPv4 address on this host. Add it to your DNS, or enter its IP address in the plan" >&2; return 1; }
  echo "$found"
}
work=/run/slipway/rainbond-dns
mkdir -p "$work"
server=$(cluster_dns)
before=$(corefile) || { echo 'ConfigMap kube-system/coredns not found. Add the Rainbond domain names manually to the cluster DNS configuration or to its upstream DNS server' >&2; exit 1; }
blocks=
if [ -n "$image_host" ] && { grep -q "^# slipway: $image_host ->" <<< "$before" || unknown "$image_host"; }; then
  # Prefer the address that the host resolves. The gateway is only a placeholder, because the images are preloaded.
  address=$(ipv4_of "$image_host")
  [ -n "$address" ] || address=$(gateway_ip)
  echo "$image_host does not resolve in the cluster: adding a CoreDNS record for $address"
  blocks="$blocks# slipway: $image_host -> $address
$image_host:53 {
    errors
    hosts {
        $address $image_host
    }
}
"
fi
if [ -n "$domain" ] && { outdated || grep -q "^# slipway: \*\.$domain ->" <<< "$before" || unknown "$probe_name"; }; then
  address=$(gateway_ip)
  echo "*.$domain does not resolve in the cluster: adding a CoreDNS record for $address"
  blocks="$blocks# slipway: *.$domain -> $inside_address
$domain:53 {
    errors
    template IN A {
        answer \"{{ .Name }} 60 IN A $address\"
    }
    template IN AAAA {
        rcode NOERROR
    }
}
"
fi
{
  printf '%s\n' "$before" | sed '/^# slipway begin/,/^# slipway end$/d'
  [ -z "$blocks" ] || printf '# slipway begin: names that Rainbond needs; take these lines out when the DNS of this site knows them\n%s# slipway end\n' "$blocks"
} > "$work/Corefile"
if [ "$(cat "$work/Corefile")" != "$before" ]; then
  kubectl -n kube-system create configmap coredns --from-file=Corefile="$work/Corefile" --dry-run=client -o yaml | kubectl apply --server-side --force-conflicts --field-manager=slipway -f - >/dev/null
  # CoreDNS would take up to two minutes to reload by itself.
  kubectl -n kube-system rollout restart deployment coredns >/dev/null
  kubectl -n kube-system rollout status deployment coredns --timeout=120s
fi
rm -f -- "$work/Corefile"
wait_for 120 'DNS names to resolve' names_resolve
