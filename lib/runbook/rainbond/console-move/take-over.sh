#!/bin/bash
# Lets the chart replace the component of a console that was moved from Docker: Helm refuses objects that it didn't create.
# Runs while the operator is stopped. The pods, the volume and the signing key stay, and the operator reuses them.
: "${moved_label?the label of a moved console}"
: "${planned_tag?the image tag of the Rainbond release in the plan}"

release_in() { sed -nE 's/^v?([0-9]+\.[0-9]+\.[0-9]+).*/\1/p' <<< "${1##*:}"; }
take_over_console() {
  local image found planned
  image=$(kubectl -n rbd-system get rbdcomponents.rainbond.io -l "$moved_label=true" -o 'jsonpath={.items[*].spec.image}') || return 1
  [ -n "$image" ] || return 0
  found=$(release_in "${image%@*}") planned=$(release_in "$planned_tag")
  if [ -n "$planned" ] && ! printf '%s\n' "$found" "$planned" | sort -CV; then
    echo "The moved console runs Rainbond $found, but the plan has $planned. An older console could damage its database. Upgrade Rainbond first, or turn off the console in the plan" >&2
    return 1
  fi
  echo 'Taking over the console that was moved from Docker'
  kubectl -n rbd-system delete rbdcomponents.rainbond.io rbd-app-ui --cascade=orphan --timeout=120s
}
