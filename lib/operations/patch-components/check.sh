#!/bin/bash
# Runs the new containerd and runc binaries before any host is changed. The caller defines `open_containerd` and `open_runc`,
# which print the unpacked files.
: "${folder?for the temporary binaries}"
: "${containerd?the expected version}"
: "${runc?the expected version, or empty for any patch}"
: "${running_runc?the newest version in the cluster}"

# Prints the version of binary $1, which must be $2 unless that is empty.
version_of() {
  local output
  if ! output=$("$folder/$1" --version 2>&1) || ! [[ $output =~ [0-9]+\.[0-9]+\.[0-9]+ ]]; then
    echo "The new $1 does not run on this host: $output" >&2
    return 1
  fi
  if [ "${BASH_REMATCH[0]}" != "${2:-${BASH_REMATCH[0]}}" ]; then
    echo "The new $1 is version ${BASH_REMATCH[0]}, expected $2. Check the bundle or mirror" >&2
    return 1
  fi
  echo "${BASH_REMATCH[0]}"
}

mkdir -p "$folder"
trap 'rm -rf "$folder"' EXIT
open_containerd | tar -x -O bin/containerd > "$folder/containerd"
open_runc > "$folder/runc"
chmod 0755 "$folder/containerd" "$folder/runc"
containerd=$(version_of containerd "$containerd")
runc=$(version_of runc "$runc")
if [ "${runc%.*}" != "${running_runc%.*}" ] || [ "${runc##*.}" -lt "${running_runc##*.}" ]; then
  echo "The bundle has runc $runc, but the cluster runs $running_runc. Use a bundle with that version or a newer patch of it" >&2
  exit 1
fi
echo "containerd $containerd and runc $runc run on this host"
