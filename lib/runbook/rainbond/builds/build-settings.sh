#!/bin/bash
# Functions that apply and test the settings of Rainbond's builder and its build pods.
: "${kinds?of the objects, separated by commas}"
: "${label?on every object}"
: "${digest?value of that label for the current settings}"
: "${proxy_secret?name of the Secret with the proxy URL}"

has_objects() { # COUNT
  local current all
  current=$(kubectl -n rbd-system get "$kinds" -l "$label=$digest" -o name) || return 1
  all=$(kubectl -n rbd-system get "$kinds" -l "$label" -o name) || return 1
  [ "$current" = "$all" ] && [ "$(wc -w <<< "$all")" = "$1" ] && return
  echo 'the build settings are missing or outdated'
  return 1
}
remove_outdated() { kubectl -n rbd-system delete "$kinds" -l "$label,$label!=$digest"; }

build_pod_has() { # TEXT...: a dry run of the pod that rbd-chaos creates
  local pod text
  pod=$(kubectl create --dry-run=server --validate=false -o 'jsonpath={.spec}' -f - <<< '{
    "apiVersion": "v1", "kind": "Pod",
    "metadata": {"name": "slipway-dry-run", "namespace": "rbd-system", "labels": {"job": "codebuild"}},
    "spec": {
      "hostAliases": [{"ip": "127.0.0.1", "hostnames": ["goodrain.me"]}],
      "volumes": [{"name": "buildkittoml", "configMap": {"name": "goodrain-me"}},
        {"name": "workspace", "hostPath": {"path": "/opt/rainbond/grdata/package_build/components/a"}}],
      "containers": [{"name": "build", "image": "buildkit", "volumeMounts": [{"name": "workspace", "mountPath": "/workspace"}],
        "args": ["build", "--frontend", "dockerfile.v0", "--local", "context=/grdata/package_build/components/a"]}]}}') || return 1
  for text; do
    [[ $pod == *"$text"* ]] || { echo "the admission policy does not add $text to build pods"; return 1; }
  done
}

url_encoded() { # TEXT
  local LC_ALL=C at character code
  for ((at = 0; at < ${#1}; at++)); do
    character=${1:at:1}
    case $character in
      [A-Za-z0-9._~\!\*\'\(\)-]) printf %s "$character" ;;
      *) printf -v code %d "'$character" && printf %%%02X $((code & 255)) ;;
    esac
  done
}
has_proxy() { # CHECKSUM
  local found
  found=$(kubectl -n rbd-system get secret "$proxy_secret" --ignore-not-found -o 'jsonpath={.data.input}' | base64 -d) || return 1
  [ "$found" = "$1" ] || { echo "Secret rbd-system/$proxy_secret does not match the plan's proxy"; return 1; }
}
write_proxy() { # URL CHECKSUM
  kubectl apply --server-side --force-conflicts -f <(printf '{"apiVersion": "v1", "kind": "Secret",
    "metadata": {"name": "%s", "namespace": "rbd-system", "labels": {"%s": "%s"}}, "data": {"url": "%s", "input": "%s"}}' \
    "$proxy_secret" "$label" "$digest" "$(printf %s "$1" | base64 -w 0)" "$(printf %s "$2" | base64 -w 0)")
}
set_proxy() { # FILE with the URL, the encoded user and the password in base64, separated by spaces
  local url user password checksum used
  read -r url user password < "$1"
  [ -z "$user" ] || url="${url%%//*}//$user:$(url_encoded "$(printf %s "$password" | base64 -d)")@${url#*//}"
  checksum=$(sha256sum < "$1" | cut -c1-64)
  used=$(kubectl -n rbd-system get daemonset rbd-chaos --ignore-not-found -o 'jsonpath={..secretKeyRef.name}')
  if [[ $used == *"$proxy_secret"* ]] && ! has_proxy "$checksum" > /dev/null; then
    # Pods read the Secret only when they start. The checksum is written last, so that an interrupted run restarts them too.
    write_proxy "$url" pending
    kubectl -n rbd-system delete pods -l name=rbd-chaos --wait=false
  fi
  write_proxy "$url" "$checksum"
}
