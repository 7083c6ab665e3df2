#!/bin/bash
# `host_proxies` exports the proxy settings from /etc/environment, without overriding existing variables. PAM loads them for sessions, but
# not for systemd services.
host_proxies() {
  local line name value
  while IFS= read -r line; do
    line=${line#export }
    name=${line%%=*} value=${line#*=}
    value=${value#[\"\']}
    value=${value%[\"\']}
    [ -n "${!name-}" ] || export "$name=$value"
  done < <(grep -iE '^(export )?(https?|no|all)_proxy=' /etc/environment 2>/dev/null)
}
