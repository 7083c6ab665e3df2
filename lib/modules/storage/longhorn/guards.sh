#!/bin/bash
# Checks before the install changes a running Longhorn. Each prints why it refuses.
: "${percent?over-provisioning of the plan}"

volumes_fit() { # with a limit below the allocated space, Longhorn can't create or rebuild replicas
  local seen
  seen=$(kubectl get customresourcedefinition nodes.longhorn.io --ignore-not-found -o name) || return 1
  [ -n "$seen" ] || return 0
  seen=$(kubectl -n longhorn-system get nodes.longhorn.io -o 'go-template={{range .items}}{{$node := .}}{{range $name, $disk := .status.diskStatus}}{{with index $node.spec.disks $name}}{{$node.metadata.name}} {{$disk.storageScheduled}} {{$disk.storageMaximum}} {{.storageReserved}}{{"\n"}}{{end}}{{end}}{{end}}') || return 1
  awk -v percent="$percent" '$3 > $4 && $2 * 100 > ($3 - $4) * percent {
      printf "Volumes of %d GiB are allocated on %s, more than over-provisioning of %d %% allows. Set storage.overProvisioningPercent to %d or more\n", $2 / 2^30, $1, percent, $2 * 100 / ($3 - $4) + 1
      refused = 1
    }
    END { exit refused }' <<< "$seen"
}
