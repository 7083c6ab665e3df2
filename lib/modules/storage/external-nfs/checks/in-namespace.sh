#!/bin/bash
# Runs a script in a private mount namespace, so that its mounts disappear when it exits. $work is its temporary folder.
: "${script?bash}"

work=$(mktemp -d /run/slipway-preflight.XXXXXX) || exit 1
trap 'rm -rf --one-file-system "$work"' EXIT
trap 'exit 1' TERM INT HUP
export work
exec 8<&0
unshare -m --propagation private timeout -k 2 50 bash -c "$script" <&8
