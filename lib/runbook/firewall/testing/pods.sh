#!/bin/bash
# For tests, on the network of network.sh: a kubectl whose pods are the network namespaces of host a, with BusyBox as their image.
: "${client?command of that pod}"
: "${neighbour?command of that pod}"
: "${names?of the private Services}"

mkdir /run/image
busybox --install -s /run/image
on pod-a env PATH=/run/image sh -c "$client" > /dev/null 2>&1 &
on neighbour-a env PATH=/run/image sh -c "$neighbour" > /dev/null 2>&1 &
kubectl() {
  local name
  case $* in
    *' exec '*) ip netns exec "$4" env PATH=/run/image "${@:6}" ;;
    *'get pods'*) printf '%s\n' 'client a pod-a 10.244.1.5' 'neighbour a neighbour-a 10.244.1.6' 'host a a 10.0.0.11' ;;
    *'get services'*) for name in $service_names; do echo "$name 10.0.0.11:3306"; done ;;
    *'get service kubernetes'*) echo 10.96.0.1:443 ;;
    *'get service kube-dns'*) echo 10.0.0.12 ;;
  esac
}
export service_names=$names
export -f kubectl
