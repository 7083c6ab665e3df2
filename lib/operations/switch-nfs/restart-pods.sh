#!/bin/bash
# Restarts the pods that use the pair's volumes, because their file handles are invalid on the new server.
: "${address?that volumes name}"
: "${gone?name of a node that is off, or empty}"

claims=$(kubectl get persistentvolumes -o "jsonpath={range .items[?(@.spec.nfs.server==\"$address\")]}{.spec.claimRef.namespace}/{.spec.claimRef.name} {end}")
pods=$(kubectl get pods --all-namespaces --field-selector 'status.phase!=Succeeded,status.phase!=Failed,spec.nodeName!=' \
  -o 'jsonpath={range .items[*]}{.metadata.namespace} {.metadata.name} {.spec.nodeName} by={.metadata.ownerReferences[?(@.controller==true)].kind} {.spec.volumes[*].persistentVolumeClaim.claimName}{"\n"}{end}' |
  awk -v claims="$claims" 'BEGIN { split(claims, all, " "); for (i in all) ours[all[i]] } { for (i = 5; i <= NF; i++) if (($1 "/" $i) in ours) { print $1, $2, $3, $4; next } }')
while read -r namespace pod node maker; do
  [ -n "$pod" ] || continue
  if [ "$maker" = by= ]; then
    echo "Pod $namespace/$pod has no controller, so it was not restarted. Recreate the pod to remount its volume"
  elif [ "$node" = "$gone" ]; then
    # Force the deletion, or a StatefulSet would wait for the lost node.
    kubectl -n "$namespace" delete pod "$pod" --ignore-not-found --force --grace-period=0 --wait=false 2> /dev/null
  else
    kubectl -n "$namespace" delete pod "$pod" --ignore-not-found --wait=false
  fi
done <<< "$pods"
