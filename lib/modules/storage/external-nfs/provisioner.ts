import { clusterStep } from '@/lib/runbook/rainbond/cluster-step';
import type { Step } from '@/lib/runbook/runbook';
import type { ServiceTarget } from '@/lib/runbook/service-target';
import { file, waitFor } from '@/lib/runbook/step';
import { quote } from '@/lib/text/quote';
import { scriptFile } from '@/lib/text/script-file';
import { storageNamespace as namespace } from '../names';
import type { NfsVolumes } from '../nfs-volumes';
import { checksumAnnotation, storageClassScripts } from '../storage-class-scripts';
import {
  deploymentName,
  exportRootVolumeName,
  provisionerManifests,
  provisionerName,
  provisionerReplicas,
  storageClassManifest,
} from './manifests';

const folder = '/var/lib/slipway/storage';

/**
 * Installs nfs-subdir-external-provisioner and the StorageClass. Immutable objects are recreated when the export
 * changes; existing volumes keep their source.
 */
export function nfsProvisioner(target: ServiceTarget, storage: NfsVolumes, image: string, needs: string[]): Step {
  const { storageClass } = storage;
  const manifests = `${folder}/nfs-provisioner.yaml`;
  const classFile = `${folder}/storage-class.yaml`;
  const name = quote(storageClass);
  const made = storageClassScripts(storageClass, provisionerName, classFile);
  const state = `${made.state}
${scriptFile('lib/modules/storage/external-nfs/provisioner.sh', { deployment: deploymentName, wanted_replicas: provisionerReplicas, manifest_sum: `@{sha256:${manifests}}` })}`;
  return clusterStep(target, {
    action: 'nfs-provisioner',
    phase: 'storage',
    needs,
    files: [
      file(manifests, '0644', provisionerManifests(storage, image)),
      file(classFile, '0644', storageClassManifest(storageClass, storage.version)),
    ],
    observe: `${state}
command -v kubectl >/dev/null || exit 1
runs >/dev/null 2>&1 || exit 1`,
    act: `${state}
${made.refuse}
# A Released volume can't be bound to a new claim.
[ "$(kubectl get persistentvolume slipway-${exportRootVolumeName(storage)} --ignore-not-found -o 'jsonpath={.status.phase}')" != Released ] || kubectl delete persistentvolume slipway-${exportRootVolumeName(storage)}
kubectl apply --server-side --force-conflicts -f ${manifests}
kubectl -n ${namespace} annotate --overwrite deployment ${deploymentName} ${checksumAnnotation}=@{sha256:${manifests}} >/dev/null
${made.make}
# Remove the volumes of previously configured exports. Data on the servers is retained.
kubectl -n ${namespace} delete persistentvolumeclaims -l 'slipway.io/nfs-root,slipway.io/nfs-root!=${exportRootVolumeName(storage)}' --wait=false
kubectl delete persistentvolumes -l 'slipway.io/nfs-root,slipway.io/nfs-root!=${exportRootVolumeName(storage)}' --wait=false`,
    verify: `${state}
${waitFor}
wait_for 240 'the NFS provisioner' runs
echo 'StorageClass '${name}' provisions volumes on '${quote(`${storage.server}:${storage.path}`)}`,
    deadlineSeconds: { act: 120, verify: 270 },
    estimateSeconds: 15,
  });
}
