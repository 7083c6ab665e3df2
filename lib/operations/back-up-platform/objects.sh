#!/bin/bash
# Prints the cluster's objects as one JSON list, except transient and host-specific ones.
skipped='^(events|pods|replicasets|controllerrevisions|jobs|leases|endpointslices|nodes|csinodes|csistoragecapacities|volumeattachments|certificatesigningrequests|ipaddresses)(\.(apps|batch|[a-z]+\.k8s\.io))?$|\.(longhorn\.io|rook\.io)$'

# An aggregated API that is down, such as metrics-server, fails the discovery. It stores no objects here.
found=$(kubectl api-resources --verbs=list,create -o name) || [[ $found == *deployments.apps* ]]
kinds=$(grep -vE "$skipped" <<< "$found" | paste -sd,)
kubectl get "$kinds" --all-namespaces -o json
