#!/bin/bash
# Slipway's rules in ufw. They have the comment `slipway`; a rule that the site has already stays the site's.
# shellcheck disable=SC2154 # rules.sh declares the parameters

# As `ufw show added` prints them.
ufw_wanted() {
  local each port
  for each in $members; do
    echo "allow from $each"
    [[ $each != */* ]] || printf '%s\n' "route allow from $each" "route allow to $each"
    grep -qs '^DEFAULT_OUTPUT_POLICY="\?ACCEPT' /etc/default/ufw || echo "allow out to $each"
  done
  for port in $public_ports; do echo "allow ${port/-/:}"; done
  for each in $admins; do
    # ufw rejects IPv6 rules when IPv6 is disabled.
    if [[ $each == *:* ]] && ! grep -qs '^IPV6="\?yes' /etc/default/ufw; then continue; fi
    for port in $admin_ports; do
      port=${port/-/:}
      case $each in
        */0) echo "allow $port" ;;
        *:*) echo "allow from ${each%/128} to any port ${port%/*} proto ${port#*/}" ;;
        *) echo "allow from ${each%/32} to any port ${port%/*} proto ${port#*/}" ;;
      esac
    done
  done
}
ufw_added() { ufw show added | sed -n 's/^ufw //p'; }
ufw_ours() { ufw_added | sed -n "s/ comment 'slipway'\$//p" | sort; }
ufw_missing() { comm -23 <(ufw_wanted | sort -u) <(ufw_added | sed "s/ comment '.*//" | sort); }
ufw_outdated() { comm -13 <(ufw_wanted | sort -u) <(ufw_ours); }
ufw_is_open() { [ -z "$(ufw_missing; ufw_outdated)" ]; }
ufw_delete() { # rules on stdin
  local words
  while read -r -a words; do
    if [ "${words[0]}" = route ]; then ufw route delete "${words[@]:1}"; else ufw delete "${words[@]}"; fi < /dev/null > /dev/null
  done
}
ufw_open() {
  local words
  ufw_missing | while read -r -a words; do
    # Members come before the site's own deny rules. Those keep their effect on the other ports.
    case ${words[*]} in
      route*) words=(route prepend "${words[@]:1}") ;;
      *' port '* | 'allow '[0-9]*) ;;
      *) words=(prepend "${words[@]}") ;;
    esac
    ufw "${words[@]}" comment slipway < /dev/null > /dev/null
  done
  ufw_outdated | ufw_delete
}
ufw_close() { ! type -P ufw > /dev/null || ufw_ours | ufw_delete; }
