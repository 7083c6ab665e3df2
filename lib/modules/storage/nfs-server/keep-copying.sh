#!/bin/bash
# The primary's sync loop. Writes the last error to a file for the cluster page.
: "${seconds?between the end of a copy and the next}"
. lib/modules/storage/nfs-server/copy.sh

while true; do
  if said=$(copy_once 2>&1); then
    rm -f $state/problem
  elif [ "$said" != "$(cat $state/problem 2> /dev/null)" ]; then
    echo "$said" | tee $state/problem
  fi
  sleep "$seconds"
done
