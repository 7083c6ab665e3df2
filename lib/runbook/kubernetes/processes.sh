#!/bin/bash
# `processes COMPONENT…` prints the PIDs of listening control plane components, and fails if there are none. It matches both port and name,
# to exclude a proxy in front of the API server and an application's etcd.
processes() {
  local component ports
  for component; do
    case $component in
      kube-apiserver) ports='sport > :0' ;;
      kube-controller-manager) ports='sport = :10257' ;;
      kube-scheduler) ports='sport = :10259' ;;
      etcd) ports='( sport = :2379 or sport = :2380 )' ;;
    esac
    # The kernel truncates process names to 15 characters.
    ss -ltnpH "$ports" | { grep -o "\"${component:0:15}\",pid=[0-9]*" || true; }
  done | cut -d= -f2 | sort -u | grep .
}
