#!/bin/bash
# Refuses a container that can't be migrated safely, before anything changes.
: "${data_folder?the host folder mounted at /app/data}"
: "${series?the major version of Rainbond in the cluster}"

. lib/runbook/rainbond/console-move/old.sh
. lib/runbook/rainbond/console-move/new.sh

command -v docker > /dev/null || fail "Docker is not installed on this host. Choose the host that runs container $container"
temporary=$(of_old '{{.HostConfig.AutoRemove}}') || fail "Cannot inspect container $container. Run docker ps -a to find its name"
[ "$temporary" = false ] || fail "Container $container was started with --rm, so stopping it would delete it. Copy its data, and recreate it without --rm"
mounted=$(of_old '{{range .Mounts}}{{if eq .Destination "/app/data"}}{{.Source}}{{end}}{{end}}')
[ -z "$mounted" ] || [ "$mounted" -ef "$data_folder" ] || fail "Container $container stores its data in $mounted, not in $data_folder. Correct the container or the folder in the form"
state=$(move_state) || fail 'This host cannot reach the Kubernetes API. Check the firewall and the admin networks, then retry'
if [ "$state" = moved ] && was_moved && ! old_runs; then exit 0; fi
refuse_second_copy "$state"
old_runs || fail "Container $container is not running. Run docker start $container, then retry"
if in_old sh -c 'command -v k3s' > /dev/null; then
  fail "Container $container is a Rainbond quick install with its own cluster, so stopping it would stop its applications. Export the applications from it instead"
fi
# shellcheck disable=SC2016
release=$(in_old sh -c 'test -f "${HOME_DIR:-/app}/ui/manage.py" && echo "${RELEASE_DESC:-}"') || fail "Container $container is not a Rainbond console. Run docker ps to find its name"
if [[ $release =~ ^[vV]?([0-9]+)\. ]] && [ "${BASH_REMATCH[1]}" != "$series" ]; then
  fail "Container $container runs Rainbond $release, but the cluster runs $series.x. Upgrade them to the same release first"
fi
