#!/bin/bash
# An etcd restore doesn't roll back the disks, so it must not roll back Longhorn's records of them. Longhorn would read from a replica
# that has failed since the snapshot, and recreate a deleted replica as an empty, healthy one.
# The caller defines `previous_etcd` and `restored_etcd`, which take a path of etcd's JSON gateway, and the request on standard input.

encode() { printf %s "$1" | base64 | tr -d '\n'; }
json_field() { sed -n "s/.*\"$1\": *\"\([^\"]*\)\".*/\1/p"; } # NAME
marker=$(encode /slipway/longhorn-records)

# Prints GROUP KIND KEY UID GENERATION STATE VALUE for each record. A volume, its engine and its replicas are one group.
# Attachments and share managers are left out: they must match the restored pods.
longhorn_records() { # previous_etcd|restored_etcd
  local kind prefix answer key value name object group uid generation state
  for kind in nodes instancemanagers volumes engines replicas; do
    prefix=/registry/longhorn.io/$kind/longhorn-system
    answer=$("$1" kv/range <<< "{\"key\":\"$(encode "$prefix/")\",\"range_end\":\"$(encode "${prefix}0")\"}") || return 1
    while read -r key value; do
      name=$(base64 -d <<< "$key") && object=$(base64 -d <<< "$value") || return 1
      name=${name##*/} uid=- generation=0 state=present
      case $kind in
        engines | replicas) group=volumes/${name%-[er]-*} ;;
        *) group=$kind/$name ;;
      esac
      # Fields are sorted, so an object's own UID follows those of its owners.
      if [[ $object =~ \"uid\":\"([^\"]+)\"\},\"spec\" ]]; then uid=${BASH_REMATCH[1]}; fi
      if [[ $object =~ \"generation\":([0-9]+) ]]; then generation=${BASH_REMATCH[1]}; fi
      [[ $object != *'"deletionTimestamp":"'* ]] || state=deleting
      echo "$group $kind $key $uid $generation $state $value"
    done < <(tr '{' '\n' <<< "$answer" | awk -F '"' '$2 == "key" { for (i = 6; i < NF; i += 4) if ($i == "value") print $4, $(i + 2) }')
  done
}

# Prints one transaction for each group, so that an interruption never leaves a volume with records from two moments.
record_transactions() { # RESTORED PREVIOUS
  { sed 's/^/restored /' <<< "$1"; sed 's/^/previous /' <<< "$2"; } | awk '
    NF < 8 { next }
    $1 == "restored" { group[$4] = $2; known[$2]; generation[$4, $5] = $6; next }
    {
      # A newer volume has no claim after the restore, and the restore may be meant to undo a deletion.
      if (index($2, $3 "/") == 1 && $7 == "present" && ($3 != "volumes" || ($2 in known))) wanted[$2]
      # This member stopped before the snapshot was taken.
      if ($6 + 0 < generation[$4, $5] + 0) outdated[$2]
      requests[$2] = requests[$2] ",{\"request_put\":{\"key\":\"" $4 "\",\"value\":\"" $8 "\"}}"
      delete group[$4]
    }
    END {
      for (key in group) requests[group[key]] = requests[group[key]] ",{\"request_delete_range\":{\"key\":\"" key "\"}}"
      for (name in wanted) if (!(name in outdated)) print "{\"success\":[" substr(requests[name], 2) "]}"
    }'
}

# Sets `carried` to the revision whose records another member has copied, or 0. A marker from an earlier restore has another cluster ID.
read_marker() {
  local answer value
  answer=$(restored_etcd kv/range <<< "{\"key\":\"$marker\"}") || return 1
  cluster=$(json_field cluster_id <<< "$answer") value=$(json_field value <<< "$answer" | base64 -d) carried=0
  [ "${value% *}" != "$cluster" ] || carried=${value#* }
}

read_previous_records() {
  previous_revision=$(previous_etcd kv/range <<< "{\"key\":\"$marker\"}" | json_field revision) &&
    previous_records=$(longhorn_records previous_etcd)
}

write_previous_records() {
  local restored transactions transaction
  read_marker || return 1
  [ "$previous_revision" -gt "$carried" ] || { echo "Longhorn's records were already copied from revision $carried"; return 0; }
  restored=$(longhorn_records restored_etcd) && transactions=$(record_transactions "$restored" "$previous_records") || return 1
  [ -n "$transactions" ] || { echo "This member's previous data has no newer Longhorn records"; return 0; }
  while read -r transaction; do
    restored_etcd kv/txn <<< "$transaction" > /dev/null || return 1
  done <<< "$transactions"
  restored_etcd kv/put <<< "{\"key\":\"$marker\",\"value\":\"$(encode "$cluster $previous_revision")\"}" > /dev/null || return 1
  echo "Copied Longhorn's records from revision $previous_revision"
}

report_records() {
  read_marker || return 1
  if [ "$carried" = 0 ]; then
    echo "warning: no member had newer Longhorn records than the snapshot. If a replica has failed or moved since then, restore its volume from a backup"
  else
    echo "Longhorn keeps its replica records from before the restore (revision $carried)"
  fi
}
