#!/bin/bash
# Functions for the Rainbond console that runs in Docker.
: "${container?the name of its container}"

move_folder=/var/lib/slipway/console-migration
fail() { echo "$1" >&2; exit 1; }
of_old() { docker container inspect -f "$1" "$container"; }
in_old() { docker exec "$container" "$@"; }
old_runs() { [ "$(of_old '{{.State.Running}}')" = true ]; }
# From inside, because the port can be published at any address. The start page would respond without a database.
old_responds() {
  # shellcheck disable=SC2016
  in_old sh -c 'curl -fsS --noproxy "*" -m 20 -o /dev/null "http://127.0.0.1:${PORT:-7070}/console/config/info"'
}

# Recorded on this host too: a platform restore or an uninstall removes the new console, but not its database. Earlier releases left two other files.
was_moved() { [ -e "$move_folder/moved-$container" ] || { [ -e "$move_folder/rows.new" ] && [ -e "$move_folder/restart-policy" ]; }; }
refuse_second_copy() { # STATE
  [ "$1" = moved ] || was_moved || return 0
  fail "A console was already moved, and copying container $container would overwrite its changes. If the cluster no longer has a console, turn it on in the plan and install again. To discard the changes, roll back first"
}

stop_old() {
  local policy
  policy=$(of_old '{{.HostConfig.RestartPolicy.Name}}:{{.HostConfig.RestartPolicy.MaximumRetryCount}}')
  # After an interruption the policy is already `no`, which must not replace the saved one.
  case $policy in no:* | :*) ;; *) echo "${policy%:0}" > "$move_folder/restart-policy"; sync "$move_folder/restart-policy" ;; esac
  docker update --restart=no "$container" > /dev/null
  docker stop "$container" > /dev/null
  touch "$move_folder/moved-$container"
  sync "$move_folder"
}

start_old() {
  [ ! -s "$move_folder/restart-policy" ] || docker update --restart="$(cat "$move_folder/restart-policy")" "$container" > /dev/null
  docker start "$container" > /dev/null
  rm -f "$move_folder"/{restart-policy,rows.new,"moved-$container"}
}
