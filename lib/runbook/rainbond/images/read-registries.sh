#!/bin/bash
# Checks and sets containerd's registry config_path. A configuration with inline mirrors is left unchanged, because the CRI plugin fails to
# start with both.
: "${file?the configuration of containerd}"
usual=/etc/containerd/certs.d

reads_registries() { grep -Eq "^ *config_path *= *.*$usual" "$file" 2> /dev/null; }
with_folder() { # prints the configuration with config_path; fails if it needs a manual change
  local table='^ *\[plugins\..io\.containerd\.(grpc\.v1\.cri|cri\.v1\.images).\.registry\]' line="config_path = \"$usual\"" plugin
  [ -f "$file" ] && ! grep -Eq '^ *\[.*registry\.(mirrors|configs)\.' "$file" || return 1
  if grep -Eq "^ *config_path *= *(\"\"|'') *$" "$file"; then
    sed -E "s#^( *)config_path *= *(\"\"|'') *\$#\1$line#" "$file"
  elif grep -Eq '^ *config_path *=' "$file"; then
    return 1
  elif grep -Eq "$table" "$file"; then
    sed -E "/$table/a $line" "$file"
  else
    case $(sed -nE 's/^version *= *([0-9]+).*/\1/p' "$file") in
      '' | 1) return 1 ;;
      2) plugin=grpc.v1.cri ;;
      *) plugin=cri.v1.images ;;
    esac
    printf '%s\n[plugins."io.containerd.%s".registry]\n%s\n' "$(cat "$file")" $plugin "$line"
  fi
}
left_to_owner() {
  echo "containerd does not read registry configuration from $usual. Set config_path = \"$usual\" in the CRI registry section of $file, move any mirrors from that file to the directory, and restart containerd" >&2
  return 1
}
