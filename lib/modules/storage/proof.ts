import { clusterStep } from '@/lib/runbook/rainbond/cluster-step';
import type { Step } from '@/lib/runbook/runbook';
import type { ServiceTarget } from '@/lib/runbook/service-target';
import { file, stepId } from '@/lib/runbook/step';
import { scriptFile } from '@/lib/text/script-file';
import { storageNamespace } from './names';

/** Temporary namespace for the storage test. */
export const storageTestNamespace = 'slipway-storage-proof';
const namespace = storageTestNamespace;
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

/**
 * Template for a pod that runs @DO@ on the volume, using @IMAGE@ on @NODE@. It then stays Running with the volume
 * mounted.
 */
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
 * Tests a StorageClass: a pod writes to a new volume and keeps it mounted while pods on all other nodes read it. Then
 * removes the test objects and records the tested nodes and class.
 * @param needs steps that create the class
 * @param source identifies the storage backend if the class doesn't
 * @param firstMountSeconds how long the writer pod may wait for its volume
 * @param awaitCleanup false if `storageCleanupStep` follows
 */
export function storageTestStep(
  target: Pick<ServiceTarget, 'runner' | 'probeImage'>,
  storageClass: string,
  needs: string[],
  { source = '', firstMountSeconds = 300, awaitCleanup = true } = {},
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
${scriptFile('lib/modules/storage/proof.act.sh', { namespace, folder, storage_class: storageClass, fallback_image: target.probeImage, first_mount_seconds: firstMountSeconds, await_cleanup: String(awaitCleanup) })}`,
    verify: `${key}
[ "$(proved_for)" = "$(proof_key)" ] || { echo 'The StorageClass has not been tested on the current nodes' >&2; exit 1; }
phase=$(kubectl get namespace ${namespace} --ignore-not-found -o 'jsonpath={.status.phase}')
[ "\${phase:-gone}" != Active ] || { echo 'Namespace ${namespace} still exists' >&2; exit 1; }
echo 'StorageClass ${storageClass} passed the test: data written on one node is readable on the others'`,
    deadlineSeconds: { act: 900 + firstMountSeconds },
    estimateSeconds: 20,
  });
}

/** Waits until the test volume is unmounted and its claim is deleted, without delaying steps that need the storage. */
export function storageCleanupStep(target: Pick<ServiceTarget, 'runner'>): Step {
  const gone = `left=$(kubectl get namespace ${namespace} --ignore-not-found -o name) || exit 1
[ -z "$left" ] || exit 1`;
  return clusterStep(target, {
    action: 'storage-test-cleanup',
    phase: 'storage',
    needs: [stepId('nfs-proof', { name: target.runner.host })],
    observe: gone,
    act: `kubectl delete namespace ${namespace} --ignore-not-found`,
    verify: `${gone}\necho 'The test pods and their claim are deleted'`,
    deadlineSeconds: { act: 900 },
    estimateSeconds: 15,
  });
}
