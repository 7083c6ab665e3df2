#!/bin/bash
# `apply_long ARGUMENTS…` is kubectl apply for manifests that take many seconds. The API's address may move meanwhile, as when its host is too busy to
# answer: what broke off by that is applied again.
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
