#!/bin/bash
# The gateway's ConfigMap is mounted by subPath, so a pod keeps the configuration that it started with. `label_gateways` records that on the
# pods before Helm changes it. `outdated_gateways` prints the hosts whose pods need a restart, even after an interrupted run.

config_label=slipway.io/gateway-config
gateway_config() {
  local data
  data=$(kubectl -n rbd-system get configmap apisix-gw-config.yaml --ignore-not-found -o 'jsonpath={.data}') || return 1
  sha256sum <<< "$data" | cut -c1-16
}
label_gateways() {
  local digest
  digest=$(gateway_config) || return 1
  kubectl -n rbd-system label pods -l "name=rbd-gateway,!$config_label" "$config_label=$digest" > /dev/null
}
outdated_gateways() {
  local digest
  digest=$(gateway_config) || return 1
  kubectl -n rbd-system get pods -l "name=rbd-gateway,$config_label,$config_label!=$digest" -o 'jsonpath={.items[*].spec.nodeName}'
}
