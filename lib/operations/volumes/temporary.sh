#!/bin/bash
# Removes the snapshots, clones, pods and dumps of a backup. Their names share a prefix. Slipway renews a lease on it, and if that expires,
# the control plane removes them itself, also after a reboot.
. lib/operations/volumes/detach.sh

subvolume_snapshot() { # create|rm FILESYSTEM SUBVOLUME SNAPSHOT OPTION…
  timeout 120 kubectl -n rook-ceph exec deployment/rook-ceph-operator -- \
    ceph --conf /var/lib/rook/rook-ceph/rook-ceph.config --connect-timeout 20 fs subvolume snapshot "$@" < /dev/null
}

remove_objects() { # PREFIX LABEL KINDS
  local listed kind name namespace filesystem subvolume group failed=0
  listed=$(kubectl get "$3" --all-namespaces -l "$2" -o 'go-template={{range .items}}{{if not .metadata.deletionTimestamp}}
{{- .kind}} {{.metadata.name}} {{or .metadata.namespace "default"}} {{with .data}}{{.filesystem}} {{.subvolume}} {{.group}}{{end}}{{"\n"}}{{end}}{{end}}') || return 1
  while read -r kind name namespace filesystem subvolume group; do
    [[ $name == "$1"* ]] || continue
    [[ $kind == Pod || $kind == PersistentVolume || $namespace =~ ^(slipway-storage|longhorn-system)$ ]] || continue
    case $kind in
      Volume | Snapshot) kind+=.longhorn.io ;;
      ConfigMap) subvolume_snapshot rm "$filesystem" "$subvolume" "$name" --group_name "$group" --force || { failed=1; continue; } ;;
    esac
    kubectl -n "$namespace" delete "$kind" "$name" --ignore-not-found --wait=false < /dev/null > /dev/null || failed=1
    # A PersistentVolume disappears once its clone is unmounted and detached, which never happens on a lost node.
    [ "$kind" != PersistentVolume ] || kubectl wait --for=delete "$kind/$name" --timeout=60s < /dev/null > /dev/null 2>&1 || true
  done <<< "$listed"
  return "$failed"
}

remove_temporary() { # PREFIX
  local longhorn lease namespace pod container file failed=0
  remove_objects "$1" slipway.io/volume-pod pods || failed=1
  longhorn=$(kubectl get customresourcedefinition snapshots.longhorn.io --ignore-not-found -o name) || return 1
  remove_objects "$1" slipway.io/backup-clone "configmaps,persistentvolumeclaims,persistentvolumes${longhorn:+,volumes.longhorn.io,snapshots.longhorn.io}" || failed=1
  for lease in "/var/lib/slipway/leases/$1"*; do
    [ -e "$lease" ] || continue
    while read -r namespace pod container file; do
      timeout 60 kubectl -n "$namespace" exec "$pod" -c "$container" -- rm -f "$file" "$file.partial" < /dev/null || true
    done < "$lease"
    [ "$failed" = 1 ] || rm -f "$lease"
  done
  return "$failed"
}

watch_lease() { # PREFIX SECONDS
  local renewed seen='' since
  while renewed=$(stat -c %y "/var/lib/slipway/leases/$1"); do
    [ "$renewed" = "$seen" ] || { seen=$renewed; since=$(uptime_seconds); }
    [ $(($(uptime_seconds) - since)) -lt "$2" ] || remove_temporary "$1" || since=$(uptime_seconds)
    sleep 2
  done
}

watch_leases() { # SECONDS
  local lease
  for lease in /var/lib/slipway/leases/*; do watch_lease "${lease##*/}" "$1" & done
  wait
}

# Several steps can write the same file at once.
write_durably() { cat > "$1.$$" && sync "$1.$$" && mv "$1.$$" "$1"; } # FILE

watch_leases_at_boot() { # SECONDS
  local script=/etc/slipway/backup-leases.sh unit=slipway-backup-leases.service
  [ -d /run/systemd/system ] || return 0
  mkdir -p /etc/slipway || return 1
  {
    printf 'export HOME=/root PATH=%q KUBECONFIG=%q\n' "$PATH" "${KUBECONFIG:-}"
    declare -f uptime_seconds subvolume_snapshot remove_objects remove_temporary watch_lease watch_leases
    echo "watch_leases $1"
  } | write_durably $script || return 1
  [ ! -e /etc/systemd/system/multi-user.target.wants/$unit ] || return 0
  write_durably /etc/systemd/system/$unit << UNIT && systemctl enable --quiet --no-reload $unit
[Unit]
Description=Remove the temporary objects of an interrupted backup
ConditionDirectoryNotEmpty=/var/lib/slipway/leases

[Service]
ExecStart=/bin/bash $script

[Install]
WantedBy=multi-user.target
UNIT
}

take_lease() { # PREFIX SECONDS
  # A backup matters more than its cleanup, which the next backup repeats.
  watch_leases_at_boot "$2" || true
  mkdir -p /var/lib/slipway/leases && touch "/var/lib/slipway/leases/$1" && sync /var/lib/slipway/leases && detach watch_lease "$@"
}
renew_lease() { touch -c "/var/lib/slipway/leases/$1"; } # PREFIX
lease_dump() { echo "${*:2}" >> "/var/lib/slipway/leases/$1"; } # PREFIX NAMESPACE POD CONTAINER FILE
