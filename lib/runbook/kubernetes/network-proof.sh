#!/bin/bash
# Prints the current nodes, and those for which the pod network test has passed.
nodes_key() { kubectl get nodes -o 'jsonpath={range .items[*]}{.metadata.name} {.metadata.uid} {.spec.podCIDR}{"\n"}{end}' | sort | sha256sum | cut -c1-64; }
proved_for() { kubectl -n kube-system get configmap slipway-network-verified -o 'jsonpath={.data.nodes}' --ignore-not-found; }
