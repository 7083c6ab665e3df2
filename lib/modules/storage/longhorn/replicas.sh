#!/bin/bash
# Finds the volumes that lack a replica, and whether Longhorn can build it. A volume's own status doesn't tell: it has no robustness while
# detached, and its condition Scheduled can be False during a rebuild.

longhorn() { kubectl -n longhorn-system "$@"; }
# Disks come before replicas, so that space which a new replica has just taken is never seen without that replica.
longhorn_inventory() {
  kubectl get nodes -o 'go-template={{range .items}}{{$node := .}}{{range .status.conditions}}
{{- if and (eq .type "DiskPressure") (eq .status "True")}}disk-pressure {{$node.metadata.name}}{{"\n"}}{{end}}{{if eq .type "Ready" -}}
node {{$node.metadata.name}} {{if ne .status "True"}}down{{else if $node.spec.unschedulable}}cordoned{{else}}schedulable{{end}}{{"\n"}}{{end}}{{end}}{{end}}' &&
    longhorn get settings.longhorn.io storage-over-provisioning-percentage storage-minimal-available-percentage offline-replica-rebuilding --ignore-not-found \
      -o 'jsonpath={range .items[*]}setting {.metadata.name} {.value}{"\n"}{end}' &&
    longhorn get nodes.longhorn.io -o 'go-template={{range .items}}{{$node := .}}
{{- range .status.conditions}}{{if and (eq .type "Ready") (ne .status "True")}}unready-node {{$node.metadata.name}}{{"\n"}}{{end}}{{end}}
{{- range $name, $disk := .status.diskStatus}}{{$id := or $disk.diskUUID (print $node.metadata.name "/" $name)}}
{{- range $disk.conditions}}{{if and (eq .type "Ready") (ne .status "True")}}unready-disk {{$id}}{{"\n"}}{{end}}{{end}}
{{- with index $node.spec.disks $name}}{{if and $node.spec.allowScheduling .allowScheduling -}}
disk {{$id}} {{$node.metadata.name}} {{or $disk.storageMaximum 0}} {{or .storageReserved 0}} {{or $disk.storageScheduled 0}} {{or $disk.storageAvailable 0}}
{{- range $node.spec.tags}} node:{{.}}{{end}}{{range .tags}} disk:{{.}}{{end}}{{"\n"}}{{end}}{{end}}{{end}}{{end}}' &&
    longhorn get replicas.longhorn.io -o 'go-template={{range .items}}{{$deleted := .metadata.deletionTimestamp}}{{with .spec}}
{{- if or .healthyAt .lastHealthyAt}}written {{.volumeName}}{{"\n"}}{{end}}
{{- if and .nodeID (not $deleted)}}replica {{.volumeName}} {{.nodeID}} {{if .failedAt}}failed{{else if .healthyAt}}healthy{{else}}new{{end}} {{.diskID}}{{"\n"}}{{end}}{{end}}{{end}}' &&
    longhorn get volumes.longhorn.io -o 'go-template={{range .items}}{{if not .metadata.deletionTimestamp -}}
volume {{.metadata.name}} {{or .status.state "new"}} {{.spec.numberOfReplicas}} {{.spec.size}} {{or .status.actualSize 0}} {{or .spec.offlineRebuilding "ignored"}} {{with .status.kubernetesStatus}}{{or .namespace ""}}/{{or .pvcName ""}}{{else}}/{{end}}
{{- range .spec.nodeSelector}} node:{{.}}{{end}}{{range .spec.diskSelector}} disk:{{.}}{{end}}{{"\n"}}{{end}}{{end}}'
}
# Prints VOLUME HEALTHY WANTED OUTLOOK CLAIM HOSTS for each volume that has data and lacks a replica. HOSTS are the storage hosts without one.
# OUTLOOK is room (Longhorn can rebuild it), no-room, unavailable (HOSTS are down or cordoned), detached (not rebuilt while unused), faulted or no-host.
# With a NODE: only the volumes that have data there, as if it were gone.
lacking_replicas() { # [NODE]
  local seen
  seen=$(longhorn_inventory) || return 1
  awk -v leaving="${1:-}" '
    # The two limits of the replica scheduler. A failed replica is rebuilt in the space that it has.
    function fits(disk, volume, size, used) {
      if ((volume, disk) in failed) size = used = 0
      return (available[disk] - used) * 100 > maximum[disk] * setting["storage-minimal-available-percentage"] &&
        (scheduled[disk] + size) * 100 <= (maximum[disk] - reserved[disk]) * setting["storage-over-provisioning-percentage"]
    }
    function has_tags(disk, field) {
      for (field = 9; field <= NF; field++) if (!((disk, $field) in tag)) return 0
      return 1
    }
    function accepts(host, disk) { return host != leaving && (host in schedulable) && !(disk in unready) }
    $1 == "node" { exists[$2] = 1; if ($3 != "down") up[$2] = 1; if ($3 == "schedulable") schedulable[$2] = 1 }
    $1 == "setting" { setting[$2] = $3 }
    $1 == "disk-pressure" { pressure[$2] = 1 }
    $1 == "unready-node" { delete schedulable[$2] }
    $1 == "unready-disk" { unready[$2] = 1 }
    $1 == "disk" && ($3 in exists) {
      disks[++disk_count] = $2; node[$2] = $3; maximum[$2] = $4; reserved[$2] = $5; scheduled[$2] = $6; available[$2] = $7
      for (i = 8; i <= NF; i++) tag[$2, $i] = 1
    }
    $1 == "written" { written[$2] = 1 }
    # Replicas of a detached volume stay marked as healthy when their host or disk fails.
    $1 == "replica" && $4 == "healthy" && ($3 == leaving || (($3 in up) && !($5 in unready))) { has[$2, $3] = 1; if ($3 != leaving) healthy[$2]++ }
    $1 == "replica" && $4 == "failed" { failed[$2, $5] = 1 }
    $1 == "replica" && $4 == "new" && accepts($3, $5) { rebuilding[$2] = 1 }
    # The clone that a backup reads is disposable, and a volume that was never attached has no data.
    $1 == "volume" && $2 !~ /^slipway-backup-/ && healthy[$2] + 0 < $4 && (leaving == "" ? ($2 in written) || $6 > 0 : (($2, leaving) in has)) {
      room = ($2 in rebuilding); full = 0; hosts = ""
      for (i = 1; i <= disk_count; i++) {
        disk = disks[i]
        if ((($2, node[disk]) in has) || !has_tags(disk)) continue
        if (!listed[$2, node[disk]]++) hosts = hosts (hosts == "" ? "" : ",") node[disk]
        if (node[disk] in pressure) full = 1
        if (!accepts(node[disk], disk)) continue
        if (fits(disk, $2, $5, $6)) room = 1; else full = 1
      }
      outlook = room ? "room" : full ? "no-room" : hosts != "" ? "unavailable" : "no-host"
      offline = $7 == "enabled" || ($7 != "disabled" && setting["offline-replica-rebuilding"] ~ /true/)
      if (leaving == "" && room && $3 == "detached" && !offline) outlook = "detached"
      if (leaving == "" && healthy[$2] + 0 == 0 && outlook != "no-room") outlook = "faulted"
      print $2, healthy[$2] + 0, $4, outlook, $8, hosts
    }' <<< "$seen"
}
