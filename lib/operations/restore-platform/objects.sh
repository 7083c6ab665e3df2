#!/bin/bash
# Takes Kubernetes objects from standard input, one JSON document a line.
: "${existing?replace or keep: what happens to an object that the new cluster has already}"

objects=$(cat)
[ -n "$objects" ] || { echo 'The backup contains no objects for this step'; exit 0; }
if [ "$existing" = replace ]; then
  printf '%s\n' "$objects" | kubectl apply --server-side --force-conflicts --field-manager=slipway-restore -f -
elif said=$(printf '%s\n' "$objects" | kubectl create -f - 2>&1); then
  printf '%s\n' "$said"
else
  others=$(printf '%s\n' "$said" | grep -v -e '(AlreadyExists)' -e '^Warning: ') || true
  printf '%s\n' "$others" | grep ' created$' || true
  [ -z "$others" ] || ! printf '%s\n' "$others" | grep -v ' created$' >&2
fi
