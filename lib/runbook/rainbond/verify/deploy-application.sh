#!/bin/bash
# Deploys the test application the way a user does: through console, API, queue, builder and worker. Needs the functions of wait-for.sh,
# last-warning.sh and push-image.sh.

: "${entry_url?http:// and the entry for applications}"
: "${image?the test server in the registry of Rainbond, without its tag}"
: "${repository?the same without the registry}"
: "${folder?has the test server of each architecture, as server-ARCHITECTURE.base64}"
# shellcheck disable=SC2209
: "${administrator?user name in the console}"
: "${password_file?has its password}"
: "${port?of the test server}"
: "${not_empty?its exit code if the volume has other files}"
: "${storage_class?the class that its volume must get}"

. lib/runbook/rainbond/console/console-api.sh

# The note distinguishes it from a user's application with the same name.
application=slipway-proof note='Temporary test application of Slipway'
team() { "${4:-console}" "$1" "teams/default/$2?region_name=rainbond" "${3:-}"; } # METHOD PATH [BODY [CLIENT]]

# Also removes leftovers of an interrupted run.
remove_application() {
  local list id
  list=$(team GET groups '' console_patiently) || return 1
  for id in $(tr '{' '\n' <<< "$list" | grep -E "^\"group_name\": *\"$application\",.*\"group_note\": *\"$note\"" | sed -E 's/.*"group_id": *([0-9]+).*/\1/'); do
    team DELETE "groups/$id/handle" > /dev/null || return 1
  done
}

# Writes the component's alias to the file `component-alias`. Starts from nothing, so that it can be repeated after an error.
create_application() { # ARCHITECTURE
  local answer id alias
  remove_application || return 1
  answer=$(team POST groups "{\"app_name\":\"$application\",\"k8s_app\":\"$application\",\"note\":\"$note\",\"region_name\":\"rainbond\"}") || return 1
  id=$(json_field group_id <<< "$answer")
  answer=$(team POST apps/docker_run "{\"group_id\":$id,\"image_type\":\"docker_image\",\"docker_cmd\":\"$image:$1\",\"service_cname\":\"server\",\"k8s_component_name\":\"server\",\"arch\":\"$1\"}") || return 1
  alias=$(json_field service_alias <<< "$answer")
  [[ $alias =~ ^[a-z0-9]+$ ]] || { echo "The Rainbond console returned no component alias"; return 1; }
  echo "$alias" > component-alias
  {
    team PUT "apps/$alias/buildsource" "{\"service_source\":\"docker_run\",\"image\":\"$image:$1\",\"cmd\":\"\",\"arch\":\"$1\"}" &&
      team PUT "apps/$alias/deploytype" '{"extend_method":"state_multiple"}' &&
      team POST "apps/$alias/ports" "{\"port\":$port,\"protocol\":\"http\",\"is_inner_service\":true}" &&
      team POST "apps/$alias/volumes" '{"volume_name":"data","volume_path":"/data","volume_type":"share-file","volume_capacity":1}' &&
      team POST "apps/$alias/build" '{"is_deploy":false}' &&
      team PUT "apps/$alias/ports/$port" '{"action":"open_outer"}' &&
      team POST "apps/$alias/deploy" '{}'
  } > /dev/null
}

application_runs() { # ALIAS
  local status
  status=$(team GET "apps/$1/status") || return 1
  status=$(json_field status <<< "$status")
  [ "$status" = running ] || { echo "its status is $status $(last_warning default involvedObject.namespace=default)"; return 1; }
}

why_not_running() { # ALIAS
  local codes
  codes=$(kubectl -n default get pods -l "service_alias=$1" -o 'jsonpath={.items[*].status.containerStatuses[*]..terminated.exitCode}') || codes=''
  if [[ " $codes " == *" $not_empty "* ]]; then
    echo "A new volume of StorageClass $storage_class isn't empty, so databases can't initialize it. See: kubectl -n default logs -l service_alias=$1 --all-containers"
  else
    echo "If it has no pod, see why the build failed: kubectl -n rbd-system logs -l name=rbd-chaos --tail=50"
  fi
}

# The server answers with the content of its file, so this fails if the volume isn't writable.
stores_word() { # HOST WORD
  local method answer
  for method in PUT GET; do
    answer=$(http_request "$method" "http://$1/$2" '' text/plain 0 "${entry_url#http://}" < /dev/null)
    [ "$(http_body <<< "$answer")" = "$2" ] && continue
    answer=${answer%%$'\n'*}
    [ "$(http_status <<< "$answer")" != 200 ] || answer="a non-root user can't write to a new volume of StorageClass $storage_class"
    echo "$method http://$1/ at $entry_url doesn't return the stored data: ${answer:-no response}"
    return 1
  done
}

volume_has_class() { # ALIAS
  local found
  found=$(kubectl -n default get persistentvolumeclaims -l "service_alias=$1" -o 'jsonpath={range .items[*]}{.spec.storageClassName} {.status.phase}{end}') || return 1
  [ "$found" = "$storage_class Bound" ] || { echo "The test application's volume should be Bound on StorageClass $storage_class. Found: ${found:-no claim}" >&2; return 1; }
  echo "The test application's volume uses StorageClass $storage_class"
}

application_gone() { # ALIAS
  local left
  left=$(kubectl -n default get statefulsets,persistentvolumeclaims -l "service_alias=$1" -o name) || return 1
  [ -z "$left" ] || { echo "not deleted yet: ${left//$'\n'/ }"; return 1; }
}

prove_application() { # ARCHITECTURE
  local alias host
  wait_for 120 "the Rainbond console to accept the test application" create_application "$1"
  alias=$(cat component-alias)
  if ! wait_for 300 'the test application' application_runs "$alias"; then
    why_not_running "$alias" >&2
    return 1
  fi
  host=$(team GET "apps/$alias/ports" '' console_patiently | json_field domain_name)
  [[ $host =~ ^[A-Za-z0-9.-]+$ ]] || { echo "The Rainbond console did not assign a domain to the test application" >&2; return 1; }
  wait_for 120 'the test application to respond at the entry address' stores_word "$host" "slipway-$RANDOM$RANDOM"
  echo "http://$host/ responds at $entry_url and returns the data written to its volume"
  volume_has_class "$alias"
  wait_for 120 'the test application to be deleted' remove_application
  wait_for 180 'the test pod and volume to be deleted' application_gone "$alias"
  echo "The test application was deployed and removed through the Rainbond console"
}

can_deploy() {
  local result=0
  console_login "$administrator" "$password_file" && team GET groups '' console_patiently > /dev/null || result=$?
  [ "$result" != 2 ] || exit 1
  [ "$result" = 0 ] || echo "Warning: Slipway can't sign in to the 'default' team in the Rainbond console, so it tests only the gateway, not deployments or volumes. If the password changed, record it on the Maintenance tab"
  return "$result"
}

deploy_through_console() {
  local architecture
  architecture=$(kubectl -n rbd-system get pods -l name=rbd-chaos -o 'jsonpath={.items[0].spec.nodeName}')
  architecture=$(kubectl get node "$architecture" -o 'jsonpath={.status.nodeInfo.architecture}')
  rm -rf -- "$folder/image"
  trap 'rm -rf -- "$folder/image"' EXIT
  mkdir -p "$folder/image/root/data"
  cd "$folder/image" || exit 1
  base64 -d "$folder/server-$architecture.base64" > root/server
  make_image "$architecture" '{"Entrypoint":["/server"],"WorkingDir":"/","User":"10001:10001"}'
  # shellcheck disable=SC2034
  registry_login=$(read_registry_login)
  wait_for 120 "the Rainbond image registry" push_image "$repository" "$architecture"
  prove_application "$architecture"
}
