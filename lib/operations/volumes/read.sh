#!/bin/bash
# Finds a volume's files on its node, and recognizes databases by them.
. lib/operations/volumes/pause.sh
. lib/recovery/volumes/stall.sh

pod_folder() { # UID VOLUME: where the kubelet mounted the whole volume, whatever subPath the containers use
  local found
  found=$(awk -v wanted="/pods/$1/volumes/[^/]+/$2(/mount)?\$" '$5 ~ wanted { print $5; exit }' /proc/self/mountinfo)
  [ -n "$found" ] || { echo "Volume $2 is no longer mounted on this host" >&2; return 1; }
  found=${found//\\040/ }
  require_storage "$found" && echo "$found"
}

# Never created here: an empty copy would displace the volume's last good one.
host_folder() { # FOLDER
  require_storage "$1" || return 1
  [ -d "$1" ] || { echo "$1 is missing on this host. Mount its disk, restore the volume, or exclude the claim" >&2; return 1; }
  echo "$1"
}

# A snapshot of a subvolume appears in its mount as .snap/_NAME_INODE.
cephfs_snapshot() { # NAME COMMAND…, which prints the volume's folder
  local volume found
  volume=$("${@:2}") || return 1
  # CephFS writes a snapshot's cached data in the background.
  sync -f "$volume" 2> /dev/null || sync
  for _ in {1..20}; do
    for found in "$volume/.snap/_$1_"*; do
      [ ! -d "$found" ] || { echo "$found"; return 0; }
    done
    sleep 1
  done
  echo "Snapshot $1 is not visible in the volume's .snap folder" >&2
  return 1
}

database_files=(
  'PostgreSQL=PG_VERSION|archive_status'
  'MySQL/MariaDB=ibdata1|ib_logfile0|#innodb_redo|aria_log_control|mysql\.ibd'
  'MongoDB=WiredTiger|WiredTigerLog\.[0-9]+|mongod\.lock'
  'Redis=dump\.rdb|appendonly\.aof|appendonlydir'
  'Elasticsearch=_state/(node|manifest)-[0-9]+\.st'
  'Kafka=recovery-point-offset-checkpoint'
  'RabbitMQ=schema\.DAT|msg_stores'
  'RocketMQ=consumequeue'
  'ZooKeeper=version-2/(log|snapshot)\.[0-9a-f]+'
  'etcd=member/wal'
  'ClickHouse=metadata/system\.sql'
  'Cassandra=CommitLog-[0-9-]+\.log'
  'InfluxDB=influxd\.bolt|_series'
  'SQL Server=master\.mdf'
  'Oracle=control01\.ctl'
  'Dameng=dm\.ctl'
  'RocksDB/LevelDB=MANIFEST-[0-9]{6}'
  'LMDB=(data|lock)\.mdb'
  'H2=[^/]+\.(mv|h2)\.db'
  'Derby=seg0/c[0-9a-f]+\.dat'
  'Neo4j=neostore(\.transaction\.db\.[0-9]+)?'
  'CouchDB=[^/]+\.couch'
  'Firebird=[^/]+\.fdb'
  'Prometheus=chunks_head'
  'TDengine=vnode/vnodes\.json'
  'Badger=KEYREGISTRY'
  'Lucene=segments_[0-9a-z]{1,6}'
  'SQLite=[^/]+\.(sqlite3?|db-wal|db-journal)'
)

# Embedded databases can have any file name, but consist of whole pages and start with a signature.
database_by_header() { # FOLDER DEPTH
  local size file header until=$((SECONDS + 5))
  while [ "$SECONDS" -lt "$until" ] && IFS=' ' read -r -d '' size file; do
    [ $((size % 512)) = 0 ] || continue
    header=$(timeout 5 od -An -v -w20 -tx1 -N20 "$file" 2> /dev/null) || continue
    case ${header// /} in
      53514c69746520666f726d6174203300*) echo SQLite ;;
      *dec0efbe) echo LMDB ;;
      *edda0ced) echo BoltDB ;;
      ????????????????4455434b*) echo DuckDB ;;
      *62310500???????? | *61150600????????) echo 'Berkeley DB' ;;
      *) continue ;;
    esac
    return 0
  done < <(timeout 5 find "$1/" -mindepth "$2" -maxdepth "$2" -type f -size +1 -printf '%s %p\0' 2> /dev/null)
}

# Level by level and for a limited time, because a volume may have millions of files.
database_in() { # FOLDER
  local depth each found patterns='' deadline=$((SECONDS + 15))
  for each in "${database_files[@]}"; do patterns+="|${each#*=}"; done
  for depth in {1..6}; do
    [ "$SECONDS" -lt "$deadline" ] || break
    found=$(timeout 15 find "$1/" -mindepth "$depth" -maxdepth "$depth" -printf '/%P\n' 2> /dev/null | grep -aE -m 100 "/(${patterns#|})\$") || true
    [ -n "$found" ] || continue
    for each in "${database_files[@]}"; do
      ! grep -aqE "/(${each#*=})\$" <<< "$found" || { echo "${each%%=*}"; return 0; }
    done
  done
  deadline=$((SECONDS + 15))
  for depth in {1..6}; do
    [ "$SECONDS" -lt "$deadline" ] || break
    found=$(database_by_header "$1" "$depth")
    [ -z "$found" ] || { echo "$found"; return 0; }
  done
}
