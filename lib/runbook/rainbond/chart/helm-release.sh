#!/bin/bash
# `installed` succeeds when the release is deployed from the wanted chart and values. The caller defines `wanted_input`, which prints their checksums.

release_state() { # version and status of the newest revision
  kubectl -n rbd-system get secret -l owner=helm,name=rainbond -o 'go-template={{range .items}}{{.metadata.labels.version}} {{.metadata.labels.status}}{{"\n"}}{{end}}' | sort -n | tail -n 1
}
recorded() { kubectl -n rbd-system get secret slipway-rainbond --ignore-not-found -o 'jsonpath={.data.input}' | base64 -d; }
installed() {
  local state
  state=$(release_state) || return 2
  case $state in *' deployed') ;; *) echo "Helm release rainbond is not deployed (${state:-not found})"; return 1 ;; esac
  [ "$(recorded)" = "$(wanted_input)" ] || { echo 'Helm release rainbond was installed with a different chart or different values'; return 1; }
}
