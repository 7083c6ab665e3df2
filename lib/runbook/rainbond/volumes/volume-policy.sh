#!/bin/bash
# Functions that test the admission policy for the volumes of applications.
: "${label?on the policy and its bindings}"
: "${container?name of the init container that prepares new volumes}"

policy_objects() { # [VALUE of the label]
  kubectl get mutatingadmissionpolicies,mutatingadmissionpolicybindings -l "$label${1:+=$1}" -o name
}
has_no_policy() {
  local left
  left=$(policy_objects '') || return 1
  [ -z "$left" ] || { echo "not removed: $left"; return 1; }
}
policies_work() { # DIGEST OBJECTS CLASS MODE: dry runs of the claim and the pod that rbd-worker creates
  local seen
  seen=$(policy_objects "$1") || return 1
  [ "$(grep -c . <<< "$seen")" = "$2" ] || { echo 'the policy or one of its bindings is missing or outdated'; return 1; }
  seen=$(kubectl create --dry-run=server --validate=false -o 'jsonpath={.spec.storageClassName} {.spec.accessModes[*]}' -f - <<< '{
    "apiVersion": "v1", "kind": "PersistentVolumeClaim",
    "metadata": {"name": "manual0", "namespace": "rbd-system", "labels": {"service_id": "slipway"}},
    "spec": {"storageClassName": "local-path", "accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}') || return 1
  [ "$seen" = "$3 $4" ] || { echo "an application PersistentVolumeClaim gets $seen, expected $3 $4"; return 1; }
  seen=$(kubectl create --dry-run=server --validate=false -o 'jsonpath={.spec.initContainers[*].name}' -f - <<< '{
    "apiVersion": "v1", "kind": "Pod",
    "metadata": {"generateName": "slipway-", "namespace": "rbd-system", "labels": {"service_id": "slipway"}},
    "spec": {"volumes": [{"name": "manual0", "persistentVolumeClaim": {"claimName": "manual0"}}],
      "containers": [{"name": "test", "image": "test", "volumeMounts": [{"name": "manual0", "mountPath": "/data"}]}]}}') || return 1
  [[ " $seen " == *" $container "* ]] || { echo "an application pod doesn't get the init container $container"; return 1; }
}
