#!/bin/bash
# Backs up a Rainbond console that runs in Docker, and counts its rows. The caller defines `old_runs` and `in_old`.
: "${folder?where the backup and the row counts are stored}"
: "${backup?the backup file}"
: "${count_rows?Python that prints the rows of each table}"
: "${container?the name of its container}"
: "${make_backup?Python that creates the backup and prints its name}"

old_runs >&2
umask 077
mkdir -p "$folder"
name=$(in_old <<< "$make_backup" | sed -n 's/^.*backup \(rainbond-console-backup-data-[0-9]*\.tar\.gz\)$/\1/p')
[ -n "$name" ] || { echo 'The Rainbond console did not create a backup' >&2; exit 1; }
docker cp "$container:/app/data/backups/$name" "$backup"
in_old <<< "$count_rows" | grep -o 'rows [a-z_]* [0-9]*$' | sort > "$folder"/rows
echo "Created backup $name, $(stat -c %s "$backup") bytes"
cat "$folder"/rows
