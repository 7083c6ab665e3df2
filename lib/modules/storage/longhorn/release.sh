#!/bin/bash
# Compares the running Longhorn with the plan's release. An install never upgrades or downgrades Longhorn.
: "${release?of the plan}"

running_release() { # prints nothing before Longhorn is installed
  local image
  image=$(kubectl -n longhorn-system get daemonset longhorn-manager --ignore-not-found -o 'jsonpath={.spec.template.spec.containers[0].image}') || return 1
  image=${image%@*}
  echo "${image##*:}"
}
runs_newer() {
  local running
  running=$(running_release) || return 1
  [[ $running == v[0-9]* ]] && ! printf '%s\n' "$running" "v$release" | sort -CV
}
keeps_release() {
  local running
  running=$(running_release) || return 1
  [ -z "$running" ] || [ "$running" = "v$release" ] || {
    echo "The cluster runs Longhorn $running, but the plan specifies v$release. An install never upgrades Longhorn: use \"Upgrade Longhorn\" on the cluster page"
    return 1
  }
}
