#!/bin/bash
# At its start, rbd-worker deletes the claims of components that its database doesn't have. With the policy Retain their data stay.
: "${since?in ISO 8601 and UTC; older claims belong to components of the backup}"

claims=$(kubectl get persistentvolumeclaims --all-namespaces -l service_id \
  -o 'jsonpath={range .items[*]}{.metadata.creationTimestamp} {.metadata.namespace}/{.metadata.name} {.spec.volumeName}{"\n"}{end}')
while read -r created claim volume; do
  [[ -n $volume && $created > $since ]] || continue
  kubectl patch persistentvolume "$volume" --type merge \
    -p '{"metadata":{"labels":{"slipway.io/retained":"true"}},"spec":{"persistentVolumeReclaimPolicy":"Retain"}}' < /dev/null > /dev/null
  echo "Claim $claim may be newer than the backup. If Rainbond deletes it, its data is retained in PersistentVolume $volume"
done <<< "$claims"
