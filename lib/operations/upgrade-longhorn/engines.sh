#!/bin/bash
# Upgrades the volumes' engines by setting their image, as Longhorn's "Upgrade Engine" action does.
: "${version?the new release}"
. lib/operations/upgrade-longhorn/volumes.sh
. lib/runbook/wait-for.sh

read_engine_image() {
  engine_image=$(setting default-engine-image) || return 1
  [ "$(release_in <<< "$engine_image")" = "$version" ] || { echo "Longhorn's default engine is $engine_image, not $version"; return 1; }
}
# A volume whose upgrade has already started comes first.
outdated_volumes() {
  local volumes
  volumes=$(volume_engines) || return 1
  awk -v image="$engine_image" 'NF && $3 != "-" { if ($3 != image) later = later $0 "\n"; else if ($4 != image) print } END { printf "%s", later }' <<< "$volumes"
}
engines_upgraded() {
  local volumes
  read_engine_image && volumes=$(outdated_volumes) || return 1
  [ -z "$volumes" ] || { echo "volumes with an old engine: $(cut -d' ' -f1 <<< "$volumes" | xargs)"; return 1; }
}
volume_line() { # NAME: prints nothing if the volume was deleted
  local volumes
  volumes=$(volume_engines) || return 1
  awk -v name="$1" '$1 == name' <<< "$volumes"
}
request_upgrade() { # NAME
  local line
  line=$(volume_line "$1") && report_problems <<< "$line" || return 1
  [ -z "$line" ] || longhorn patch volumes.longhorn.io "$1" --type merge -p "{\"spec\": {\"image\": \"$engine_image\"}}"
}
runs_new_engine() { # NAME
  local line claim current
  line=$(volume_line "$1") || return 1
  read -r _ claim _ current _ <<< "$line"
  [ -z "$line" ] || [ "$current" = "$engine_image" ] ||
    { echo "claim $claim still uses $current. If this persists, stop its application: a detached volume is upgraded at once"; return 1; }
  report_problems <<< "$line"
}
# One volume at a time, so that a faulty engine affects only one. Longhorn's automatic upgrade would continue after a failed or cancelled run.
upgrade_engines() { # SECONDS for each volume
  local volumes name claim
  read_engine_image >&2 && volumes=$(outdated_volumes) || return 1
  while read -r name claim _; do
    [ -n "$name" ] || continue
    wait_for "$1" "volume $name to accept the upgrade" request_upgrade "$name" < /dev/null || return 1
    wait_for "$1" "the new engine of volume $name" runs_new_engine "$name" < /dev/null || return 1
    echo "Upgraded the engine of volume $name (claim $claim)"
  done <<< "$volumes"
}
