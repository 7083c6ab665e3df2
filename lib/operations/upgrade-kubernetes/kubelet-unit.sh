#!/bin/bash
# `start_local_kubelet` makes an adopted host run /usr/local/bin/kubelet with its existing arguments. Packaged files aren't replaced,
# because a package update could then downgrade the kubelet.

start_local_kubelet() {
  local program arguments folder=/etc/systemd/system/kubelet.service.d
  read -r program arguments <<< "$(systemctl show kubelet -p ExecStart | sed -n 's/.* argv\[\]=\(.*\) ; ignore_errors=.*/\1/p')"
  [ "${program##*/}" = kubelet ] || { echo "kubelet.service must start the kubelet directly, but its ExecStart is ${program:-empty}. Set it to /usr/local/bin/kubelet, then retry" >&2; return 1; }
  if [ "$program" != /usr/local/bin/kubelet ]; then
    mkdir -p $folder
    printf '[Service]\nExecStart=\nExecStart=/usr/local/bin/kubelet %s\n' "$arguments" > $folder/99-slipway-program.conf
    echo "$program is unchanged; $folder/99-slipway-program.conf starts /usr/local/bin/kubelet instead"
  fi
  systemctl daemon-reload
  systemctl restart kubelet
}
