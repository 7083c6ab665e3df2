#!/bin/bash
# Functions that check the builders' shared volume, and copy uploaded packages to it from the build hosts.
: "${claim?name of the shared volume}"
: "${shared_folder?where builders mount it}"
: "${host_folder?where builders mount the packages of their host}"

builders() { # Prints the pods, if all are ready and mount the claim.
  local pods pod ready claims
  pods=$(kubectl -n rbd-system get pods -l name=rbd-chaos -o 'jsonpath={range .items[*]}{.metadata.name} ready={.status.conditions[?(@.type=="Ready")].status} {.spec.volumes[*].persistentVolumeClaim.claimName}{"\n"}{end}') || return 1
  [ -n "$pods" ] || { echo 'rbd-chaos has no pods' >&2; return 1; }
  while read -r pod ready claims; do
    [[ " $claims " == *" $claim "* ]] || { echo "$pod does not mount the claim $claim" >&2; return 1; }
    [ "$ready" = ready=True ] || { echo "$pod is not ready" >&2; return 1; }
  done <<< "$pods"
  cut -d ' ' -f 1 <<< "$pods"
}

in_builder() { # POD SCRIPT: the script's arguments are the host's folder and the shared folder
  kubectl -n rbd-system exec "$1" -c rbd-chaos -- sh -ec "$2" sh "$host_folder" "$shared_folder" < /dev/null
}

# shellcheck disable=SC2016
packages_shared() {
  local pods pod
  pods=$(builders) || return 1
  for pod in $pods; do
    in_builder "$pod" '[ ! -d "$1/components" ]' || { echo "the packages on the host of $pod have not been copied"; return 1; }
  done
}

# Rainbond keeps every upload, but builds only a component's latest. Another host may have the same upload without its
# unpacked files, so folders are merged. Renaming the host's folder records that it was copied.
# shellcheck disable=SC2016
copy_packages() {
  local pods pod
  pods=$(builders) || return 1
  for pod in $pods; do
    in_builder "$pod" '
      cd "$1"
      [ -d components ] || exit 0
      for uploads in components/*/events; do
        [ -d "$uploads" ] || continue
        latest=$(ls -t "$uploads" | head -n 1)
        [ -n "$latest" ] || continue
        mkdir -p "$2/$uploads"
        cp -af "$uploads/$latest" "$2/$uploads/"
        echo "Copied $uploads/$latest"
      done
      mv components "$(mktemp -d copied-XXXXXX)"' && continue
    echo "Could not copy the uploaded packages from the host of $pod, where they are unchanged. If the claim rbd-system/$claim is full, expand it and retry" >&2
    return 1
  done
}
