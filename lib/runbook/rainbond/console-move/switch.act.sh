#!/bin/bash
# Copies the old Rainbond console's data to the new one, and stops the old one. Every attempt exports the data again, because users may have
# worked in the old console since an interruption. The caller defines `wait_for` and `new_responds`.
: "${database_program?the text of database.py}"

. lib/runbook/rainbond/console-move/old.sh
. lib/runbook/rainbond/console-move/new.sh

# In 5.17, the cloud adaptor stores the clusters that the console installed, and their SSH key.
adaptor=http://127.0.0.1:8080/enterprise-server/api/v1
import_adaptor() { in_new curl -fsS --noproxy '*' -o /dev/null -F 'file=@-;filename=adaptor.tar.gz' "$adaptor/recover" < adaptor.tar.gz; }
export_database() { in_old python3 -c "$database_program" dump; }

copy_data() {
  echo 'Copying the database and files'
  export_database > database.jsonl
  in_new python3 -c "$database_program" load < database.jsonl
  # tar exits with 1 when the folder changes, as SQLite's journal makes it do.
  in_old tar -C /app/data --exclude='db.sqlite3*' --exclude=./backups -cf - . > files.tar || [ $? = 1 ]
  in_new tar -C /app/data --no-same-owner --no-overwrite-dir -xf - < files.tar
  has_adaptor=$(in_old sh -c '[ ! -f /app/cloudadaptor ] || echo yes')
  if [ -n "$has_adaptor" ]; then
    in_old curl -fsS --noproxy '*' "$adaptor/backup" > adaptor.tar.gz
    wait_for 120 'the cloud adaptor' import_adaptor
  fi
  wait_for 180 'the new console' new_responds
  in_new python3 -c "$database_program" regions < /dev/null
}

umask 077
mkdir -p "$move_folder"
cd "$move_folder" || exit 1
state=$(move_state)
if old_runs; then
  refuse_second_copy "$state"
  replaced=$(mktemp "$move_folder/replaced-$(date -u +%Y%m%dT%H%M%S)-XXX.jsonl")
  in_new python3 -c "$database_program" dump < /dev/null > "$replaced"
  sync "$replaced"
  echo "Saved the previous content of the new database in $replaced"
  for attempt in 1 2 3; do
    copy_data
    export_database > latest.jsonl
    [ "$(sha256sum < latest.jsonl)" != "$(sha256sum < database.jsonl)" ] || break
    [ "$attempt" != 3 ] || fail 'The old console changed during each of 3 copies, and is still running. Ask all users to sign out, pause API clients, then retry'
    echo 'The old console changed during the copy'
  done
  stop_old
elif ! was_moved; then
  fail "Container $container stopped before the move finished, so it may have newer data. Run docker start $container, then retry"
fi
record_moved
rm -f database.jsonl latest.jsonl files.tar adaptor.tar.gz
