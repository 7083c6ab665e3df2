#!/bin/bash
# Checks before and after the new manifest is applied. The caller defines `running_release`, `longhorn_runs`, `last_warning` and `wait_for`.
: "${version?the new release}"
. lib/operations/upgrade-longhorn/volumes.sh

running_releases() {
  local migrated manager volumes
  migrated=$(setting current-longhorn-version) && manager=$(running_release) && volumes=$(volume_engines) || return 1
  { printf '%s\n' "$migrated" "$manager"; awk '{ print $3; print $4 }' <<< "$volumes"; } | release_in | sort -uV
}
is_healthy() {
  local volumes
  volumes=$(volume_engines) && report_problems <<< "$volumes" && longhorn_runs
}
# Longhorn checks the upgrade path only after the working managers are gone. The cluster may have changed since the review.
may_upgrade() { # SECONDS
  local releases major minor
  releases=$(running_releases) || return 1
  [ -n "$releases" ] || { echo 'The running Longhorn has no release number'; return 1; }
  printf '%s\n' "$releases" "$version" | sort -CV || { echo "Longhorn ${releases##*$'\n'} cannot be downgraded to $version"; return 1; }
  IFS=. read -r major minor _ <<< "$releases"
  [[ $version == "$major.$minor".* || $version == "$major.$((minor + 1))".* ]] ||
    { echo "Longhorn $major.$minor must be upgraded to $major.$((minor + 1)) before $version"; return 1; }
  # An interrupted upgrade can only be completed.
  grep -qxF "$version" <<< "$releases" || wait_for "$1" 'Longhorn and its volumes to be healthy' is_healthy
}

is_upgraded() {
  local seen image
  # The managers set this after they have migrated Longhorn's resources.
  seen=$(setting current-longhorn-version) || return 1
  [ "$(release_in <<< "$seen")" = "$version" ] || { echo "Longhorn is still at $seen: see the logs of longhorn-manager $(last_warning longhorn-system)"; return 1; }
  # The driver deployer replaces the CSI components later. Until then the old ones are ready.
  seen=$(longhorn get daemonsets,deployments -o 'go-template={{range .items}}{{.metadata.name}} {{.metadata.generation}} {{or .status.observedGeneration 0}}
{{- with .status}} {{or .desiredNumberScheduled .replicas 0}} {{or .updatedNumberScheduled .updatedReplicas 0}} {{or .numberReady .readyReplicas 0}}{{end}}
{{- with .metadata.annotations}} {{or (index . "driver.longhorn.io/version") ""}}{{end}}{{"\n"}}{{end}}') || return 1
  awk -v tag="v$version" '$1 ~ /^(longhorn-(manager|driver-deployer|csi-plugin)$|csi-)/ && ($2 != $3 || $4 != $5 || $4 != $6 || ($7 != "" && index($7 "-", tag "-") != 1)) {
      print $1 " is not rolled out yet"; waits = 1
    }
    END { exit waits }' <<< "$seen" || return 1
  image=$(setting default-engine-image) &&
    seen=$(longhorn get engineimages.longhorn.io -o 'jsonpath={range .items[*]}{.spec.image} {.status.state}{"\n"}{end}') || return 1
  if [ "$(release_in <<< "$image")" != "$version" ] || ! grep -qxF "$image deployed" <<< "$seen"; then
    echo "the engine image of $version is not deployed on every node $(last_warning longhorn-system)"
    return 1
  fi
  image=$(setting default-instance-manager-image) &&
    seen=$(longhorn get instancemanagers.longhorn.io -o 'jsonpath={range .items[*]}{.spec.nodeID} {.spec.image} {.status.currentState}{"\n"}{end}') || return 1
  seen=$(awk -v image="$image" '$3 == "running" { upgraded[$1] += ($2 == image) } END { for (node in upgraded) if (!upgraded[node]) printf " %s", node }' <<< "$seen")
  [ -z "$seen" ] || { echo "the new instance manager is not running on$seen $(last_warning longhorn-system)"; return 1; }
}
