#!/bin/bash
# `try_job` runs a Job to test the controllers, the scheduler and a kubelet. kubeadm's equivalent check has a short timeout and reports no
# cause.
: "${pause?name of the image in which a pod is tried}"
. lib/runbook/wait-for.sh

try=slipway-upgrade-check
remove_job() { kubectl -n kube-system delete job "$try" --ignore-not-found --wait="$1" > /dev/null; }
pod_started() {
  local phase
  phase=$(kubectl -n kube-system get pods -l "batch.kubernetes.io/job-name=$try" -o 'jsonpath={.items[*].status.phase}') || return 1
  [[ $phase = @(Running|Succeeded) ]] || { kubectl -n kube-system get events --field-selector type=Warning -o 'jsonpath={range .items[*]}{.involvedObject.name}: {.message}{"\n"}{end}' | { grep "^$try" || echo 'the test pod has not started'; } | tail -n 1; return 1; }
}
try_job() {
  trap 'remove_job false || true' EXIT
  remove_job true
  kubectl apply -f - > /dev/null <<YAML
apiVersion: batch/v1
kind: Job
metadata: {name: $try, namespace: kube-system}
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      tolerations: [{key: node-role.kubernetes.io/control-plane, effect: NoSchedule}]
      containers: [{name: try, image: "$pause", imagePullPolicy: IfNotPresent}]
YAML
  wait_for 180 'a test Job in kube-system' pod_started
  remove_job true
  trap - EXIT
  echo 'The test pod started successfully'
}
