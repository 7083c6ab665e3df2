#!/bin/bash
# Installs Rook and checks its state through kubectl.
: "${loop?true where a disk is a loop device, else false}"
. lib/runbook/last-warning.sh

as_planned() { # upstream's operator.yaml on standard input, without its drivers
  awk -v loop="$loop" 'function end() {
      if (text !~ /\nkind: Driver\n/) printf "%s---\n", text
      text = ""
    }
    /^---$/ { end(); next }
    /^  ROOK_CEPH_ALLOW_LOOP_DEVICES:/ { $0 = "  ROOK_CEPH_ALLOW_LOOP_DEVICES: \"" loop "\"" }
    { text = text $0 "\n" }
    END { end() }'
}
rook_runs() {
  local name ready
  for name in rook-ceph-operator ceph-csi-controller-manager; do
    ready=$(kubectl -n rook-ceph get deployment "$name" --ignore-not-found -o 'jsonpath={.status.readyReplicas}') || return 1
    [ "${ready:-0}" != 0 ] || {
      echo "$name is not ready $(last_warning rook-ceph)"
      return 1
    }
  done
}
