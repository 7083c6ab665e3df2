#!/bin/bash
# Writes into a new volume on one node and reads it on every other, then records the result. The caller defines `proof_key`.
: "${namespace?created for the test, and deleted after it}"
: "${folder?has claim.yaml and pod.yaml}"
: "${storage_class?the StorageClass to test}"
: "${fallback_image?used where the nodes share no image with a shell}"
: "${first_mount_seconds?how long the writer may wait for its volume}"
: "${await_cleanup?true, or false if a later step waits for the deletion}"

. lib/runbook/probe-image.sh
. lib/runbook/wait-for.sh
image=$(probe_image "$fallback_image")
remove() { kubectl delete namespace "$namespace" --ignore-not-found --wait="$1" >/dev/null; }
trap 'remove false || true' EXIT
remove true
. lib/runbook/last-warning.sh
bound() {
  local phase
  phase=$(kubectl -n "$namespace" get persistentvolumeclaim proof -o 'jsonpath={.status.phase}') || return 1
  [ "$phase" = Bound ] || { echo "the claim is $phase $(last_warning "$namespace")"; return 1; }
}
done_in() { # POD: checks that it has completed, and prints its node and status
  local phase
  phase=$(kubectl -n "$namespace" get pod "$1" -o 'jsonpath={.status.phase}') || return 1
  [ "$phase" != Failed ] || { echo "pod $1 failed: $(kubectl -n "$namespace" logs "$1" -c proof 2>&1 | tail -n 1)"; return 1; }
  [ "$phase" = Running ] || { echo "pod $1 is $phase $(last_warning "$namespace" "involvedObject.name=$1")"; return 1; }
}
start() { # POD NODE COMMAND: the command must not contain & or |, which are special to sed
  sed -e "s|@NAME@|$1|" -e "s|@NODE@|$2|" -e "s|@IMAGE@|$image|" -e "s|@DO@|$3|" "$folder"/pod.yaml | kubectl apply -f - >/dev/null
}
kubectl apply -f "$folder"/claim.yaml >/dev/null
wait_for 300 "a test claim of StorageClass $storage_class to be bound" bound
# pods with nodeName bypass the scheduler: only schedulable nodes
nodes=$(kubectl get nodes -o 'go-template={{range .items}}{{$n := .metadata.name}}{{$free := not .spec.unschedulable}}{{range .spec.taints}}{{if ne .effect "PreferNoSchedule"}}{{$free = false}}{{end}}{{end}}{{if $free}}{{$n}}{{"\n"}}{{end}}{{end}}')
writer=$(awk 'NR == 1' <<< "$nodes")
[ -n "$writer" ] || { echo 'No schedulable node found' >&2; exit 1; }
start writer "$writer" 'set -e; echo slipway-storage-proof > /data/proof; sync'
wait_for "$first_mount_seconds" "the write test on $writer" done_in writer
readers=$(awk 'NR > 1' <<< "$nodes")
[ -n "$readers" ] || { echo "Only one node is schedulable, so it runs both the write test and the read test"; readers=$writer; }
count=0
while read -r node; do
  count=$((count + 1))
  start "reader-$count" "$node" 'grep -qx slipway-storage-proof /data/proof' </dev/null
done <<< "$readers"
# The readers run in parallel, so they share one deadline.
count=0 readers_until=$((SECONDS + 300))
while read -r node; do
  count=$((count + 1))
  wait_for $((readers_until > SECONDS ? readers_until - SECONDS : 1)) "the read test on $node" done_in "reader-$count" </dev/null
  echo "Test file written on $writer and read on $node"
done <<< "$readers"
kubectl -n slipway-storage create configmap slipway-storage-proved --from-literal=key="$(proof_key)" --dry-run=client -o yaml | kubectl apply -f - >/dev/null
remove "$await_cleanup"
