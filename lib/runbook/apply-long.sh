#!/bin/bash
# `apply_long ARGUMENTS…` runs kubectl apply for large manifests. It retries after connection errors, because the virtual IP may move
# meanwhile.
apply_long() {
  local input='' said try broke='connection (lost|reset|refused)|unexpected EOF|i/o timeout|etcdserver: (leader changed|request timed out)'
  [[ " $* " != *' -f - '* ]] || input=$(cat)
  for try in 1 2 3; do
    if said=$(kubectl apply --server-side --force-conflicts "$@" 2>&1 <<< "$input"); then
      printf '%s\n' "$said"
      return
    fi
    [[ $try != 3 && $said =~ $broke ]] || break
    echo "The API request was interrupted (${BASH_REMATCH[0]}); retrying kubectl apply" >&2
    sleep 3
  done
  grep -v ' serverside-applied$' <<< "$said" >&2 || true
  return 1
}
