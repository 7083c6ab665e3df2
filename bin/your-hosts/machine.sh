#!/bin/bash
# Prints the system, its version, the architecture, the virtualization and the container type, one per line.

# shellcheck source=/dev/null
. /etc/os-release
printf '%s\n' "$ID" "${VERSION_ID:-}" "$(uname -m | sed 's/x86_64/amd64/; s/aarch64/arm64/')" "$(systemd-detect-virt)" "$(systemd-detect-virt --container)"
