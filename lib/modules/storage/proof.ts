import { probeImage } from '@/lib/runbook/probe-image';
import { clusterStep } from '@/lib/runbook/rainbond/cluster-step';
import type { Step } from '@/lib/runbook/runbook';
import type { ServiceTarget } from '@/lib/runbook/service-target';
import { file, lastWarning, waitFor } from '@/lib/runbook/step';
import { quote } from '@/lib/text/quote';
import { storageNamespace } from './names';

/** Namespace of the proof, gone when it is done. */
export const storageProofNamespace = 'slipway-storage-proof';
const namespace = storageProofNamespace;
const word = 'slipway-storage-proof';
const folder = '/run/slipway/nfs-proof';

const claim = (storageClass: string) => `apiVersion: v1
kind: Namespace
metadata:
  name: ${namespace}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: proof
  namespace: ${namespace}
spec:
  accessModes: [ReadWriteMany]
  storageClassName: ${JSON.stringify(storageClass)}
  resources: {requests: {storage: 1Mi}}
`;

/** A pod on @NODE@, of @IMAGE@, that does @DO@ with the claim's volume. Then it is Running, and keeps the volume mounted. */
const pod = `apiVersion: v1
kind: Pod
metadata:
  name: @NAME@
  namespace: ${namespace}
spec:
  nodeName: @NODE@
  restartPolicy: Never
  terminationGracePeriodSeconds: 1
  automountServiceAccountToken: false
  initContainers:
  - name: proof
    image: "@IMAGE@"
    imagePullPolicy: IfNotPresent
    command: [/bin/sh, -c, "@DO@"]
    volumeMounts:
    - {name: data, mountPath: /data}
  containers:
  - name: mounted
    image: "@IMAGE@"
    imagePullPolicy: IfNotPresent
    command: [/bin/sh, -c, "sleep 3600"]
    volumeMounts:
    - {name: data, mountPath: /data}
  volumes:
  - {name: data, persistentVolumeClaim: {claimName: proof}}
`;

/**
 * A StorageClass by use: a claim is bound, a pod on one node writes into its volume, and pods on every other node read what it wrote while it
 * has the volume mounted. All of it is removed; for which nodes and which class that was proved is kept.
 *
 * @param needs steps that make the class
 * @param source a word for where its volumes are, when the class itself doesn't say it
 * @param firstMountSeconds how long the pod that writes may wait for its volume
 */
export function storageProof(
  target: Pick<ServiceTarget, 'runner' | 'probeImage'>,
  storageClass: string,
  needs: string[],
  { source = '', firstMountSeconds = 300 } = {},
): Step {
  const name = JSON.stringify(storageClass);
  const key = `proof_key() { { kubectl get nodes -o 'jsonpath={range .items[*]}{.metadata.name} {.metadata.uid}{"\\n"}{end}' | sort; kubectl get storageclass ${name} -o 'jsonpath={.metadata.uid}';${source && ` echo ${source};`} } | sha256sum | cut -c1-64; }
proved_for() { kubectl -n ${storageNamespace} get configmap slipway-storage-proved -o 'jsonpath={.data.key}' --ignore-not-found; }`;
  return clusterStep(target, {
    action: 'nfs-proof',
    phase: 'storage',
    needs,
    reaches: ['storage-ready'],
    files: [file(`${folder}/claim.yaml`, '0600', claim(storageClass)), file(`${folder}/pod.yaml`, '0600', pod)],
    observe: `${key}
command -v kubectl >/dev/null || exit 1
wanted=$(proof_key 2>/dev/null) || exit 1
[ "$(proved_for 2>/dev/null)" = "$wanted" ] || exit 1`,
    act: `${key}
${probeImage}
${waitFor}
image=$(probe_image ${quote(target.probeImage)})
remove() { kubectl delete namespace ${namespace} --ignore-not-found --wait="$1" >/dev/null; }
trap 'remove false || true' EXIT
remove true
${lastWarning}
bound() {
  local phase
  phase=$(kubectl -n ${namespace} get persistentvolumeclaim proof -o 'jsonpath={.status.phase}') || return 1
  [ "$phase" = Bound ] || { echo "the claim is $phase $(last_warning ${namespace})"; return 1; }
}
done_in() { # POD: on which node, and how far it is
  local phase
  phase=$(kubectl -n ${namespace} get pod "$1" -o 'jsonpath={.status.phase}') || return 1
  [ "$phase" != Failed ] || { echo "pod $1 failed: $(kubectl -n ${namespace} logs "$1" -c proof 2>&1 | tail -n 1)"; return 1; }
  [ "$phase" = Running ] || { echo "pod $1 is $phase $(last_warning ${namespace} "involvedObject.name=$1")"; return 1; }
}
start() { # POD NODE WHAT: without & and |, which sed would take for its own
  sed -e "s|@NAME@|$1|" -e "s|@NODE@|$2|" -e "s|@IMAGE@|$image|" -e "s|@DO@|$3|" ${folder}/pod.yaml | kubectl apply -f - >/dev/null
}
kubectl apply -f ${folder}/claim.yaml >/dev/null
wait_for 300 'a claim of StorageClass ${storageClass}' bound
# pods with nodeName ask no scheduler: only nodes that take pods
nodes=$(kubectl get nodes -o 'go-template={{range .items}}{{$n := .metadata.name}}{{$free := not .spec.unschedulable}}{{range .spec.taints}}{{if ne .effect "PreferNoSchedule"}}{{$free = false}}{{end}}{{end}}{{if $free}}{{$n}}{{"\\n"}}{{end}}{{end}}')
writer=$(awk 'NR == 1' <<< "$nodes")
[ -n "$writer" ] || { echo 'Found no node that takes pods' >&2; exit 1; }
start writer "$writer" 'set -e; echo ${word} > /data/proof; sync'
wait_for ${firstMountSeconds} "a pod on $writer that writes" done_in writer
readers=$(awk 'NR > 1' <<< "$nodes")
[ -n "$readers" ] || { echo "There is one node: it reads what it wrote"; readers=$writer; }
count=0
while read -r node; do
  count=$((count + 1))
  start "reader-$count" "$node" 'grep -qx ${word} /data/proof' </dev/null
done <<< "$readers"
# they began together, and share their time
count=0 readers_until=$((SECONDS + 300))
while read -r node; do
  count=$((count + 1))
  wait_for $((readers_until > SECONDS ? readers_until - SECONDS : 1)) "a pod on $node that reads" done_in "reader-$count" </dev/null
  echo "written on $writer, read on $node"
done <<< "$readers"
kubectl -n ${storageNamespace} create configmap slipway-storage-proved --from-literal=key="$(proof_key)" --dry-run=client -o yaml | kubectl apply -f - >/dev/null
remove true`,
    verify: `${key}
[ "$(proved_for)" = "$(proof_key)" ] || { echo 'The StorageClass is not proved for these nodes' >&2; exit 1; }
phase=$(kubectl get namespace ${namespace} --ignore-not-found -o 'jsonpath={.status.phase}')
[ "\${phase:-gone}" != Active ] || { echo 'Namespace ${namespace} is still there' >&2; exit 1; }
echo 'What one node writes into a volume of ${storageClass}, the others read'`,
    deadlineSeconds: { act: 900 + firstMountSeconds },
    estimateSeconds: 20,
  });
}
