#!/bin/bash
# `processes COMPONENT…` prints the ids of those of this control plane that listen, and fails when there is none. A port alone would also find
# a proxy before the API server, as clusters of others have one; a name alone an application's etcd.
processes() {
  local component ports
  for component; do
    case $component in
      kube-apiserver) ports='sport > :0' ;;
      kube-controller-manager) ports='sport = :10257' ;;
      kube-scheduler) ports='sport = :10259' ;;
      etcd) ports='( sport = :2379 or sport = :2380 )' ;;
    esac
    # the kernel keeps 15 characters of a name
    ss -ltnpH "$ports" | { grep -o "\"${component:0:15}\",pid=[0-9]*" || true; }
  done | cut -d= -f2 | sort -u | grep .
}
