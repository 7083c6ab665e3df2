#!/bin/bash
# Lets the chart replace the component of a console that was moved from Docker: Helm refuses objects that it didn't create.
# Runs while the operator is stopped. The pods, the volume and the signing key stay, and the operator reuses them.
: "${moved_label?the label of a moved console}"
: "${planned_tag?the image tag of the Rainbond release in the plan}"

release_in() { sed -nE 's/^v?([0-9]+\.[0-9]+\.[0-9]+).*/\1/p' <<< "${1##*:}"; }
take_over_console() {
  local image state found planned move='.items[*].metadata.annotations.slipway\.io/console-move'
  found=$(kubectl -n rbd-system get rbdcomponents.rainbond.io -l "$moved_label=true" -o "jsonpath={.items[*].spec.image} {$move-begin} {$move}") || return 1
  read -r image state <<< "$found"
  [ -n "$image" ] || return 0
  # A finished move is "started moved". Earlier releases recorded neither.
  if [ "$state" = started ]; then
    echo 'The move of the console from Docker has not finished, so the new console may lack accounts and files. Turn off the console in the plan, install again, and finish the move first' >&2
    return 1
  fi
  found=$(release_in "${image%@*}") planned=$(release_in "$planned_tag")
  if [ -n "$planned" ] && ! printf '%s\n' "$found" "$planned" | sort -CV; then
    echo "The moved console runs Rainbond $found, but the plan has $planned. An older console could damage its database. Turn off the console in the plan, install again, and upgrade Rainbond first" >&2
    return 1
  fi
  echo 'Taking over the console that was moved from Docker'
  # A rollback deletes the claims that have this label.
  kubectl -n rbd-system label persistentvolumeclaims -l "$moved_label=true" "$moved_label-" || return 1
  kubectl -n rbd-system delete rbdcomponents.rainbond.io rbd-app-ui --cascade=orphan --timeout=120s
}
