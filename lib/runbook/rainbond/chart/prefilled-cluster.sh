#!/bin/bash
# Creates the RainbondCluster of the chart before Helm does, with the registry login, application domain and cluster id filled in.
# shellcheck disable=SC2154 # the caller sets `helm`
: "${chart_path?the chart archive}"
: "${values_path?the values file}"
: "${renderer?the post-renderer}"
: "${hub_secret?the Secret with the registry password}"
: "${hub_key?its key}"
: "${pull_secret?the Secret with the login of an external registry; empty for the built-in one}"
: "${domain_suffix?the domain of applications}"

prefilled_cluster() {
  local manifest password id login hub=''
  [ -z "$(kubectl -n rbd-system get rainbondclusters.rainbond.io rainbondcluster --ignore-not-found -o name)" ] || return 0
  # awk keeps only the RainbondCluster
  manifest=$("$helm" template rainbond "$chart_path" --namespace rbd-system --values "$values_path" | "$renderer" | awk 'function put() { if (document ~ /kind: RainbondCluster *\n/) printf "%s", document; document = "" }
/^---/ { put(); next }
{ document = document $0 "\n" }
END { put() }')
  [ -n "$manifest" ] || return 0
  if [ -n "$pull_secret" ]; then
    login=$(kubectl -n rbd-system get secret "$pull_secret" -o 'jsonpath={.data.\.dockerconfigjson}' | base64 -d)
  else
    password=$(kubectl -n rbd-system get secret "$hub_secret" -o "jsonpath={.data.$hub_key}" | base64 -d)
    # Preserve a registry login from the plan's Helm overrides.
    [[ $password =~ ^[0-9a-f]+$ && $manifest != *imageHub:* ]] || return 0
    printf -v login '{"auths":{"goodrain.me":{"auth":"%s","password":"%s","username":"admin"}}}' "$(printf 'admin:%s' "$password" | base64 -w 0)" "$password"
    printf -v hub ',"imageHub":{"domain":"goodrain.me","username":"admin","password":"%s"}' "$password"
  fi
  id=$(kubectl get namespace kube-system -o 'jsonpath={.metadata.uid}' | tr -d '\n' | sha256sum | cut -c1-32)
  # Helm refuses an object without its label and annotations, so an interrupted run must not leave one.
  manifest=$(kubectl patch --local -f - --type merge -o json -p '{"metadata":{"labels":{"app.kubernetes.io/managed-by":"Helm"},
    "annotations":{"meta.helm.sh/release-name":"rainbond","meta.helm.sh/release-namespace":"rbd-system"}}}' <<< "$manifest")
  kubectl -n rbd-system create -f - <<< "$manifest"
  printf %s "$login" |
    kubectl -n rbd-system create secret generic rbd-hub-credentials --type=kubernetes.io/dockerconfigjson --from-file=.dockerconfigjson=/dev/stdin
  kubectl -n rbd-system patch rainbondclusters.rainbond.io rainbondcluster --type merge --patch-file /dev/stdin <<< '{"metadata":{"annotations":{"enterprise_id":"'"$id"'"}},
    "spec":{"suffixHTTPHost":"'"$domain_suffix"'"'"$hub"'}}'
  kubectl -n rbd-system patch rainbondclusters.rainbond.io rainbondcluster --type merge --subresource=status -p '{"status":{"imagePullSecrets":{"name":"rbd-hub-credentials"}}}'
}
prefilled_cluster
