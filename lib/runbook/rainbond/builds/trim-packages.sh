#!/bin/bash
# Rainbond keeps every uploaded package, but builds only a component's latest. `trim_packages` deletes replaced ones, oldest
# first, while their volume is more than half full.
: "${shared_folder?where builders mount the volume}"

# A copied component gets all its uploads at once and in any order, so only an upload that is an hour newer replaces another.
# A failed build can leave an empty folder, which replaces nothing.
# shellcheck disable=SC2016
delete_replaced='
  cd "$1"
  for upload in components/*/events/*; do
    case $upload in *[!A-Za-z0-9/_-]*) continue ;; esac
    [ -z "$(ls -A "$upload")" ] || stat -c "%Y %n" "$upload"
  done | sort -rn | awk -F "[ /]" "!(\$3 in latest) { latest[\$3] = \$1 } \$1 < latest[\$3] - 3600" | sort -n |
    while read -r _ upload; do
      [ "$(df -P . | awk "NR == 2 { print int(\$5) }")" -gt 50 ] || break
      rm -rf "$upload"
      echo "Deleted the replaced upload $upload"
    done'

trim_packages() {
  local container running
  running=$(ctr -n k8s.io tasks ls -q) || return 1
  for container in $(ctr -n k8s.io containers ls -q 'labels."io.kubernetes.pod.namespace"==rbd-system,labels."io.kubernetes.container.name"==rbd-chaos'); do
    grep -qxF "$container" <<< "$running" || continue
    timeout -k 5 900 ctr -n k8s.io tasks exec --exec-id "trim-$$" "$container" sh -ec "$delete_replaced" sh "$shared_folder" || return 1
  done
}
