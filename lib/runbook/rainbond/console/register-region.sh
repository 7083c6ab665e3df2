#!/bin/bash
# This cluster's row in the console's table region_info. The console writes it once, and only if its database was empty when it started. It
# never follows a new entry address, domain or client certificate.

: "${entry?address of the entry for applications}"
: "${suffix?domain of applications; empty if the plan names none}"

. lib/runbook/rainbond/console/console-sql.sh

# Sets ca, cert and key to SQL expressions, and ours to the condition for this cluster's row. A console that was moved here has a row of
# another name, with the entry in its URL; after an address change only the recorded id finds that.
read_region() {
  local found known
  found=$(kubectl -n rbd-system get configmap region-config -o 'go-template={{index .binaryData "ca.pem"}} {{index .binaryData "client.pem"}} {{index .binaryData "client.key.pem"}}') || return 1
  [[ $found =~ ^([A-Za-z0-9+/=]+)\ ([A-Za-z0-9+/=]+)\ ([A-Za-z0-9+/=]+)$ ]] || { echo 'region-config has no certificates'; return 1; }
  ca="FROM_BASE64('${BASH_REMATCH[1]}')" cert="FROM_BASE64('${BASH_REMATCH[2]}')" key="FROM_BASE64('${BASH_REMATCH[3]}')"
  known=$(kubectl -n rbd-system get configmap slipway-rainbond-region --ignore-not-found -o 'jsonpath={.data.id}') || return 1
  ours="(url IN ('https://rbd-api-api:8443', 'https://$entry:8443') OR region_id = '${known//[^A-Za-z0-9-]/}' OR $(same cert_file "$cert"))"
}
same() { printf "REPLACE(COALESCE(%s, ''), CHAR(10), '') = REPLACE(%s, CHAR(10), '')" "$1" "$2"; } # an import drops the last line break

# Without a domain in the plan, one that was set in the console stays.
wanted_domain() {
  if [ -n "$suffix" ]; then echo "'$suffix'"; else echo "IF(httpdomain LIKE '%.nip.io' OR httpdomain = '', '$entry.nip.io', httpdomain)"; fi
}
# A registration that ran while the row was missing has left it without its enterprise.
enterprise="COALESCE(NULLIF(enterprise_id, ''), (SELECT e.enterprise_id FROM tenant_enterprise e ORDER BY e.ID LIMIT 1), enterprise_id)"

# Returns 1 if the row differs from the cluster, 3 if there is none.
region_registered() {
  local rows name domain outdated
  read_region || return 2
  rows=$(console_sql "SELECT 'row', region_name, CONCAT('*.', httpdomain), CONCAT_WS(', ',
    IF(httpdomain = $(wanted_domain), NULL, CONCAT('domain ', httpdomain)), IF(tcpdomain = '$entry', NULL, CONCAT('address ', tcpdomain)),
    IF($(same ssl_ca_cert "$ca") AND $(same cert_file "$cert") AND $(same key_file "$key"), NULL, 'certificates'),
    IF(enterprise_id <=> $enterprise, NULL, 'enterprise')) FROM region_info WHERE $ours") || return 2
  [ -n "$rows" ] || { echo "The Rainbond console has no region for this cluster"; return 3; }
  while IFS=$'\t' read -r name domain outdated; do
    [ -z "$outdated" ] || { echo "Region $name has outdated settings in the Rainbond console: $outdated"; return 1; }
    echo "Region $name is registered in the Rainbond console with the current certificate, address $entry and domain $domain"
  done <<< "$rows"
}

register_region() {
  local state=0
  region_registered || state=$?
  [ "$state" != 2 ] || return 1
  if [ "$state" = 3 ]; then
    # Upstream's own script; it skips a table that has rows. It prints the private key.
    in_console python default_region.py < /dev/null > /dev/null 2>&1 || { echo "default_region.py failed in the console's pod"; return 1; }
  fi
  # tcpdomain comes last: the URLs are compared with its old value
  console_sql "UPDATE region_info SET url = REPLACE(url, CONCAT('://', tcpdomain, ':'), '://$entry:'), wsurl = REPLACE(wsurl, CONCAT('://', tcpdomain, ':'), '://$entry:'),
    ssl_ca_cert = $ca, cert_file = $cert, key_file = $key, enterprise_id = $enterprise, httpdomain = $(wanted_domain), tcpdomain = '$entry' WHERE $ours"
}

record_region() {
  local id
  read_region || return 1
  id=$(console_sql "SELECT 'row', region_id FROM region_info WHERE $ours LIMIT 1") || return 1
  [ -n "$id" ] || return 3
  kubectl -n rbd-system create configmap slipway-rainbond-region --from-literal=id="$id" --dry-run=client -o yaml | kubectl apply -f - > /dev/null
}
