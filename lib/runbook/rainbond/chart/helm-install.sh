#!/bin/bash
# What an install does before and after `helm upgrade`. Runs after helm-release.sh.
: "${pull_secret?the Secret with the registry login, or empty}"

clear_pending_release() {
  local state
  state=$(release_state)
  case $state in
    *' pending-'*)
      echo "A previous Helm operation was interrupted (revision $state); deleting the pending revision"
      kubectl -n rbd-system delete secret "sh.helm.release.v1.rainbond.v${state%% *}"
      ;;
  esac
}
add_pull_secret() {
  local account
  [ -n "$pull_secret" ] || return 0
  for account in default rainbond-operator; do
    kubectl -n rbd-system get serviceaccount "$account" -o 'jsonpath={.imagePullSecrets[*].name}' | grep -w "$pull_secret" >/dev/null && continue
    kubectl -n rbd-system patch serviceaccount "$account" -p '{"imagePullSecrets":[{"name":"'"$pull_secret"'"}]}'
    # Pods inherit their ServiceAccount's pull secrets only at creation.
    [ "$account" = default ] || kubectl -n rbd-system rollout restart deployment rainbond-operator
  done
}
record_input() {
  kubectl -n rbd-system create secret generic slipway-rainbond --from-literal=input="$(wanted_input)" --dry-run=client -o yaml |
    kubectl apply --server-side --force-conflicts -f - >/dev/null
}
