#!/bin/bash
# `release_volumes NODE` ends two idle waits after Longhorn has detached volumes from an unreachable node: the evicted pod's
# grace period, and the controller manager's wait for an unmount. It never evicts a pod or detaches a volume itself.
# It also marks the replicas of these volumes on that node as failed.
# `watch_nodes` calls it when a node fails. Every change has a precondition, so all control planes can run it at once.

volume_prefix=kubernetes.io/csi/driver.longhorn.io^
api() { kubectl ${server:+--server "$server"} --request-timeout=10s "$@"; }

# For an unreachable node: "node NAME VERSION VOLUME…", with the volumes that its kubelet last reported as mounted.
# shellcheck disable=SC2016
node_line='{{$node := .}}{{range .status.conditions}}{{if and (eq .type "Ready") (eq .status "Unknown") -}}
  node {{$node.metadata.name}} {{$node.metadata.resourceVersion}}{{range $node.status.volumesInUse}} {{.}}{{end}}{{"\n"}}{{end}}{{end}}'

# "pod NAMESPACE NAME UID STATE OWNER CLAIM…"
pod_lines() {
  # shellcheck disable=SC2016
  api get pods --all-namespaces --field-selector "spec.nodeName=$1,status.phase!=Succeeded,status.phase!=Failed" -o 'go-template=
    {{- range $pod := .items}}pod {{.metadata.namespace}} {{.metadata.name}} {{.metadata.uid}}
      {{- if .metadata.deletionGracePeriodSeconds}} evicted{{else}} kept{{end}} owner={{range .metadata.ownerReferences}}{{if .controller}}{{.kind}}{{end}}{{end}}
      {{- range .spec.volumes}}{{if .persistentVolumeClaim}} {{.persistentVolumeClaim.claimName}}{{else if .ephemeral}} {{$pod.metadata.name}}-{{.name}}
        {{- else if or .nfs .iscsi .fc .csi}} /inline{{end}}{{end}}{{"\n"}}
    {{- end}}'
}

# "volume NAME HANDLE NAMESPACE/CLAIM MODES" for Longhorn's volumes, "attachment NODE VOLUME", and the unreachable nodes.
volume_lines() {
  api get persistentvolumes,volumeattachments.storage.k8s.io,nodes -o 'go-template={{range .items}}
    {{- if eq .kind "Node"}}'"$node_line"'
    {{- else if eq .kind "VolumeAttachment"}}attachment {{.spec.nodeName}} {{.spec.source.persistentVolumeName}}{{"\n"}}
    {{- else if and .spec.csi .spec.claimRef}}{{if eq .spec.csi.driver "driver.longhorn.io" -}}
      volume {{.metadata.name}} {{.spec.csi.volumeHandle}} {{.spec.claimRef.namespace}}/{{.spec.claimRef.name}} {{range .spec.accessModes}}{{.}},{{end}}{{"\n"}}
    {{- end}}{{end}}{{end}}'
}

# Reads the lines of volume_lines, then those of pod_lines, and prints one action per line.
decide() {
  awk -v node="$1" -v prefix="$volume_prefix" '
    $1 == "node" && $2 == node { fields = split($0, reported) }
    $1 == "attachment" && $2 == node { attached[$3] }
    $1 == "volume" { volume[$4] = $2; named[prefix $3] = $2; if ($5 !~ /Many/) { exclusive[$4]; handle[$2] = $3 } }
    $1 == "pod" && fields && NF > 6 {
      # Only a detached block volume is safe from a disconnected pod. Pods with other volumes keep their grace period.
      fenced = $6 ~ /^owner=(StatefulSet|ReplicaSet)$/
      action = "delete"
      for (i = 7; i <= NF; i++) {
        if (!(($2 "/" $i) in exclusive)) fenced = 0
        if (volume[$2 "/" $i] in attached) action = "remind"
      }
      if ($5 != "evicted") action = "wait"
      if (fenced) print action, $2, $3, $4
      if (!fenced || action != "delete") for (i = 7; i <= NF; i++) used[volume[$2 "/" $i]]
      # A DaemonSet keeps its pod on a failed node, and its shared volume blocks no other node, so there is nothing to wait for.
      if ($6 == "owner=DaemonSet") for (i = 7; i <= NF; i++) if (!(($2 "/" $i) in exclusive)) stays[volume[$2 "/" $i]]
    }
    END {
      for (i = 4; i <= fields; i++) {
        name = named[reported[i]]
        if ((name in handle) && !(name in attached)) detached = detached "," handle[name]
        if (name != "" && !(name in used) && !(name in attached)) released = released " " name
        else { kept = kept (kept ? "," : "") "\"" reported[i] "\""; if (name != "" && !(name in stays)) left = 1 }
      }
      # Before the unmount, which erases the only record that the node wrote to these volumes.
      if (detached) print "fail", substr(detached, 2)
      if (released) print "unmount", reported[3], "[" kept "]" released
      if (left) print "later"
    }'
}

# A disconnected engine keeps writing to its local replica. Longhorn marks that replica as failed only if the node is still down
# at the next attach. Otherwise it reads from all replicas as if they were equal, which corrupts the file system.
fail_replicas() { # NODE VOLUME,…
  local lines name version now result=0
  # shellcheck disable=SC2016
  lines=$(api -n longhorn-system get nodes,replicas.longhorn.io -o 'go-template={{range $item := .items}}
    {{- if eq .kind "Node"}}{{range .status.conditions}}{{if eq .type "Ready"}}node {{$item.metadata.name}} {{.status}}{{"\n"}}{{end}}{{end}}
    {{- else if and .spec.nodeID .spec.healthyAt (not .spec.failedAt) (not .metadata.deletionTimestamp) -}}
      replica {{.spec.nodeID}} {{.spec.volumeName}} {{.metadata.name}} {{.metadata.resourceVersion}}{{"\n"}}
    {{- end}}{{end}}') || return 1
  now=$(date -u +%FT%TZ)
  while read -r name version; do
    if api -n longhorn-system patch replicas.longhorn.io "$name" --type merge < /dev/null > /dev/null \
      -p "{\"metadata\":{\"resourceVersion\":\"$version\"},\"spec\":{\"failedAt\":\"$now\",\"lastFailedAt\":\"$now\",\"desireState\":\"stopped\"}}"; then
      echo "Marked the replica $name on $1 as failed: it may differ from the others"
    else
      result=1
    fi
  done < <(awk -v node="$1" -v volumes=",$2," '
    $1 == "node" { ready[$2] = $3 }
    $1 == "replica" && index(volumes, "," $3 ",") { if ($2 == node) suspect[$4 " " $5] = $3; else if (ready[$2] == "True") survives[$3] }
    END { for (replica in suspect) if (suspect[replica] in survives) print replica }' <<< "$lines")
  return $result
}

# Sets `pause` to the seconds until the next call is useful, or leaves it unchanged if nothing is left to do.
release_volumes() {
  local node=$1 pods volumes action first second third
  # Pods first, so that the attachments and the node are never older than the eviction.
  pods=$(pod_lines "$node") && volumes=$(volume_lines) || return 1
  while read -r action first second third; do
    case $action in
      wait) pause=1 ;;
      later) pause=${pause:-5} ;;
      remind)
        # Longhorn detaches one volume of a pod at a time, and continues only when the pod changes or after 30 s.
        pause=1
        api -n "$first" patch pod "$second" --type merge \
          -p "{\"metadata\":{\"uid\":\"$third\",\"annotations\":{\"slipway.io/awaits-detach\":\"$(date +%s)\"}}}" < /dev/null > /dev/null || true
        ;;
      delete)
        # The replacement of a StatefulSet's pod has the same name, but another UID.
        if api delete --raw "/api/v1/namespaces/$first/pods/$second" -f - > /dev/null \
          <<< "{\"kind\":\"DeleteOptions\",\"apiVersion\":\"v1\",\"gracePeriodSeconds\":0,\"preconditions\":{\"uid\":\"$third\"}}"; then
          echo "Deleted the evicted pod $first/$second: its volumes are detached from $node"
        else
          return 1
        fi
        ;;
      fail) fail_replicas "$node" "$first" < /dev/null || return 1 ;;
      unmount)
        # The version rejects the patch if the kubelet has reported in the meantime.
        api patch node "$node" --subresource status --type merge \
          -p "{\"metadata\":{\"resourceVersion\":\"$first\"},\"status\":{\"volumesInUse\":$second}}" < /dev/null > /dev/null || return 1
        echo "Marked as no longer in use on $node: $third"
        ;;
    esac
  done <<< "$(printf '%s\n' "$volumes" "$pods" | decide "$node")"
}

watch_nodes() {
  local -A since=()
  local line node seconds=300 status
  # The local API server, because a watch through the API address would hang when its host fails.
  server=$(awk '$1 == "server:" { print $2 }' /etc/kubernetes/scheduler.conf)
  while :; do
    status=0
    read -r -t "$seconds" line || status=$?
    # The watch has ended. systemd restarts the service, which then reads renewed certificates too.
    [ "$status" != 1 ] || return 0
    if [[ $status == 0 && $line == "node "*"$volume_prefix"* ]]; then
      read -r _ node _ <<< "$line"
      since[$node]=$SECONDS
      # A failure changes the node several times in a row.
      seconds=0.2
    fi
    [ "$status" != 0 ] || continue
    seconds=300
    for node in "${!since[@]}"; do
      pause=
      release_volumes "$node" || pause=1
      if [ -z "$pause" ]; then unset "since[$node]"; continue; fi
      # A pod may tolerate the failure forever.
      [ $((SECONDS - ${since[$node]})) -lt 90 ] || pause=10
      [ "$pause" -ge "$seconds" ] || seconds=$pause
    done
  done < <(api get nodes --watch --request-timeout=0 -o "go-template=$node_line")
}
