#!/bin/bash
# Fails if a claim got data after this run was compiled: its object would be saved without them.
: "${known?NAMESPACE/NAME of each bound claim, with spaces between}"

# Claims that belong to a pod are scratch space.
bound=$(kubectl get persistentvolumeclaims --all-namespaces -o 'jsonpath={range .items[?(@.status.phase=="Bound")]}{.metadata.namespace}/{.metadata.name} {.metadata.ownerReferences[*].kind}{"\n"}{end}')
while read -r claim owner; do
  [[ -z $claim || $owner == Pod || " $known " == *" $claim "* ]] ||
    { echo "Claim $claim was bound after this run was created, so its data would be missing from the backup. Start a new backup" >&2; exit 1; }
done <<< "$bound"
echo 'All bound claims are accounted for'
