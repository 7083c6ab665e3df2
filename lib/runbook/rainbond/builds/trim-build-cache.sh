#!/bin/bash
# Deletes whole caches of components, least recently built first, until the rest fit. A build without a cache is only slower.

# A build's command line names its cache. The brackets keep grep from finding itself.
is_building() { grep -qsa "[/]cache/buildkit/$1" /proc/[0-9]*/cmdline; }

trim_build_cache() ( # FOLDER MOST-KIB: the limit is also at most a tenth of the file system
  # Build pods can write here, so links are never followed.
  [ -d "$1" ] && [ ! -L "$1" ] && cd "$1" || exit 0
  limit=$(($(df -k --output=size . | tail -n 1) / 10))
  [ "$limit" -le "$2" ] || limit=$2
  rm -rf --one-file-system .deleting
  caches=$(find . -mindepth 1 -maxdepth 1 -type d ! -name '*[!A-Za-z0-9]*' -exec du -skx --time --time-style=+%s {} + | sort -k 2,2n) || true
  total=$(awk '{ sum += $1 } END { printf "%.0f", sum }' <<< "$caches")
  while [ "$total" -gt "$limit" ] && read -r kib _ folder; do
    if is_building "${folder#./}"; then continue; fi
    # Renamed first, so that a build that starts now doesn't find half a cache.
    mv -T "$folder" .deleting && rm -rf --one-file-system .deleting || exit 1
    total=$((total - kib))
    echo "Deleted the build cache of component ${folder#./} ($((kib / 1024)) MiB)"
  done <<< "$caches"
  echo "Build caches use $((total / 1024)) of $((limit / 1024)) MiB"
)
