#!/bin/bash
# `rainbond_workloads operator|writers` lists the Rainbond workloads to stop for a restore. Writers are the components that use the
# database. The gateway doesn't, so applications stay reachable.
rainbond_workloads() {
  local named
  case $1 in
    operator) named='rainbond-operator.*' ;;
    writers) named='rbd-(api|app-ui|chaos|eventlog|worker)' ;;
  esac
  kubectl -n rbd-system get deployments,statefulsets,daemonsets -o name --ignore-not-found | { grep -E "/($named)\$" || true; }
}
