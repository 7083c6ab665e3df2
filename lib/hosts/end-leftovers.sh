#!/bin/bash
# Stops earlier attempts of this step, and all steps of earlier runs, that still run on this host.
# Slipway gave those up while the host was unreachable, and two copies of a step must not run at once. Parallel steps continue.
# shellcheck disable=SC2154 # the caller sets `home` and `folder`

for other in "$home"/runs/*/*/*; do
  [ -d "$other" ] && [ ! -e "$other/exit" ] && [ "$other" != "$folder" ] || continue
  step=${other%/*}; run=${step%/*}
  [ "$run" = "${folder%/*/*}" ] && [ "$step" != "${folder%/*}" ] && continue
  run=${run##*/}; step=${step##*/}
  left=slipway-${run:0:8}-${step//\~/-}-${other##*/}.service
  [ "$(systemctl show -p LoadState -- "$left")" = LoadState=loaded ] || continue
  systemctl stop -- "$left" 9>&- < /dev/null
  ! systemctl is-active --quiet -- "$left" || { echo "Unit $left from an earlier attempt is still running and can't be stopped" >&2; exit 1; }
done
