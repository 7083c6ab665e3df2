#!/bin/bash
# Slipway's rules in firewalld: a zone that accepts the cluster's members, and two services in the zones that others arrive in.
# shellcheck disable=SC2154 # rules.sh declares the parameters

# Sources are matched in the order of their zones' names. By an ipset, because one address can't be a source of two zones.
firewalld_files=(zones/00-slipway.xml services/slipway.xml services/slipway-admin.xml ipsets/slipway-members.xml)

firewalld_file() { # NAME
  local each
  echo '<?xml version="1.0" encoding="utf-8"?>'
  case $1 in
    zones/*) echo '<zone target="ACCEPT"><short>Slipway: hosts and pods of the cluster</short><source ipset="slipway-members"/></zone>' ;;
    ipsets/*) echo '<ipset type="hash:net">'; for each in $members; do echo "<entry>$each</entry>"; done; echo '</ipset>' ;;
    *)
      echo '<service><short>Slipway</short>'
      for each in $([ "$1" = services/slipway.xml ] && echo "$public_ports" || echo "$admin_ports"); do echo "<port port=\"${each%/*}\" protocol=\"${each#*/}\"/>"; done
      echo '</service>' ;;
  esac
}
firewalld_saved() { if systemctl is-active --quiet firewalld; then firewall-cmd --permanent "$@"; else firewall-offline-cmd "$@"; fi; }
firewalld_now() { if systemctl is-active --quiet firewalld; then firewall-cmd "$@"; else firewall-offline-cmd "$@"; fi; }

# `ZONE service=slipway` and `ZONE rich-rule=…`, from --list-all-zones
firewalld_ours() {
  awk '/^[^ \t]/ { zone = $1 }
    $1 == "services:" && / slipway( |$)/ { print zone, "service=slipway" }
    $1 == "rule" && /service name="slipway-admin"/ { sub(/^[ \t]+/, ""); print zone, "rich-rule=" $0 }' | sort
}
# Prints the desired rules in the same format. Zones that only drop certain sources are block lists, and are skipped.
firewalld_wanted() {
  local zone network family default
  default=$(sed -n 's/^DefaultZone=//p' /etc/firewalld/firewalld.conf 2> /dev/null) || true
  awk -v usual="${default:-public}" '/^[^ \t]/ { zone = $1 }
    $1 == "target:" { target = $2 }
    $1 == "interfaces:" { used = NF > 1 || zone == usual }
    $1 == "sources:" && target != "ACCEPT" && (used || (NF > 1 && target == "default")) { print zone }' | while read -r zone; do
    echo "$zone service=slipway"
    [ -z "$admin_ports" ] || for network in $admins; do
      family=ipv4
      [[ $network != *:* ]] || family=ipv6
      echo "$zone rich-rule=rule family=\"$family\" source address=\"$network\" service name=\"slipway-admin\" accept"
    done
  done | sort
}
firewalld_is_open() {
  local name zones
  for name in "${firewalld_files[@]}"; do firewalld_file "$name" | cmp -s - "/etc/firewalld/$name" || return 1; done
  zones=$(firewalld_now --list-all-zones) || return 1
  grep -q '^00-slipway' <<< "$zones" && [ "$(firewalld_wanted <<< "$zones")" = "$(firewalld_ours <<< "$zones")" ]
}
firewalld_change() { # add|remove; lines on stdin
  local zone rule
  while read -r zone rule; do
    [ -n "$zone" ] || continue
    # In firewall-offline-cmd, --remove-service is a legacy option with a different meaning.
    if [ "$1" = remove ] && ! systemctl is-active --quiet firewalld; then rule=${rule/#service=/service-from-zone=}; fi
    firewalld_saved -q "--zone=$zone" "--$1-$rule" < /dev/null
  done
}
firewalld_reload() {
  systemctl is-active --quiet firewalld || return 0
  firewall-cmd -q --reload
  # Some firewalld versions flush iptables on reload.
  ! systemctl is-active --quiet slipway-firewall || systemctl reload slipway-firewall
}
firewalld_open() {
  local name wanted saved each entries written=''
  for name in "${firewalld_files[@]}"; do
    ! firewalld_file "$name" | cmp -s - "/etc/firewalld/$name" || continue
    mkdir -p "/etc/firewalld/${name%/*}"
    firewalld_file "$name" > "/etc/firewalld/$name"
    written+=${name%/*}
  done
  # Added and removed hosts need no reload, which would interrupt Services until kube-proxy has restored its rules.
  if [ "$written" = ipsets ] && systemctl is-active --quiet firewalld && entries=$(firewall-cmd --ipset=slipway-members --get-entries) && firewalld_is_open; then
    for each in $entries; do [[ " $members " == *" $each "* ]] || firewall-cmd -q --ipset=slipway-members "--remove-entry=$each"; done
    for each in $members; do grep -qxF "$each" <<< "$entries" || firewall-cmd -q --ipset=slipway-members "--add-entry=$each"; done
    return
  fi
  wanted=$(firewalld_now --list-all-zones | firewalld_wanted)
  # firewalld recognizes new services only after a reload.
  [[ $written != *services* ]] || firewalld_reload
  saved=$(firewalld_saved --list-all-zones | firewalld_ours)
  comm -23 <(echo "$wanted") <(echo "$saved") | firewalld_change add
  comm -13 <(echo "$wanted") <(echo "$saved") | firewalld_change remove
  firewalld_reload
}
firewalld_close() {
  [ -e "/etc/firewalld/${firewalld_files[0]}" ] || return 0
  if type -P firewall-cmd > /dev/null; then firewalld_saved --list-all-zones | firewalld_ours | firewalld_change remove; fi
  rm -f "${firewalld_files[@]/#//etc/firewalld/}"
  firewalld_reload
}
