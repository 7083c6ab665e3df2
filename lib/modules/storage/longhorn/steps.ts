import { findFile, supply } from '@/lib/runbook/artifacts';
import { after } from '@/lib/runbook/milestones';
import { clusterStep } from '@/lib/runbook/rainbond/cluster-step';
import type { Step } from '@/lib/runbook/runbook';
import type { ServiceTarget } from '@/lib/runbook/service-target';
import { sha256 } from '@/lib/runbook/sha256';
import { applyLong, file, waitFor } from '@/lib/runbook/step';
import { scriptFile } from '@/lib/text/script-file';
import type { Chosen, Steps } from '../../module';
import { madeClass, mark, refuseUnusableClass } from '../made-class';
import { storageNamespace } from '../names';
import { storageProof, storageProofNamespace } from '../proof';
import { hostSteps } from './host';
import { classManifest, longhornNamespace, provisioner, settingsManifest } from './manifests';
import { manifest } from './release';
import { dataFolder } from './room';

const folder = '/var/lib/slipway/storage';
const functions = scriptFile('lib/modules/storage/longhorn/longhorn.sh');

/** Upstream's manifest with the plan's settings, and the plan's StorageClass. */
function longhorn(target: ServiceTarget, storage: Chosen<'storage', 'longhorn'>, needs: string[]): Step {
  const found = findFile(target.bundle, 'Longhorn', `^${manifest.path.replaceAll('.', '\\.')}$`);
  const { upload } = supply(found, true);
  const settings = `${folder}/longhorn-settings.yaml`;
  const classFile = `${folder}/longhorn-class.yaml`;
  const { storageClass, replicas } = storage;
  const made = madeClass(storageClass, provisioner, classFile);
  const sum = sha256(found.sha256 + settingsManifest);
  const state = `${functions}
${made.state}
as_wanted() {
  class_is || return 1
  [ "$(mark_of -n ${longhornNamespace} get daemonset longhorn-manager)" = ${sum} ] || { echo 'Longhorn is not there, or of another manifest'; return 1; }
  longhorn_runs
}`;
  return clusterStep(target, {
    action: 'longhorn',
    phase: 'storage',
    needs,
    uploads: [upload],
    files: [file(settings, '0644', settingsManifest), file(classFile, '0644', classManifest(storageClass, replicas))],
    observe: `${state}
command -v kubectl >/dev/null || exit 1
as_wanted >/dev/null 2>&1 || exit 1`,
    act: `${state}
${made.refuse}
# first, so that Longhorn begins with them
kubectl apply --server-side --force-conflicts -f ${settings}
${applyLong}
without_replaced < ${upload.path} | apply_long -f - >/dev/null
kubectl -n ${longhornNamespace} annotate --overwrite daemonset longhorn-manager ${mark}=${sum} >/dev/null
${made.make}
${scriptFile('lib/modules/storage/longhorn/new-disks.sh', { folder: dataFolder })}
${waitFor}
settled() { take_new_disks && longhorn_runs; }
wait_for 600 Longhorn settled`,
    verify: `${state}
${waitFor}
wait_for 120 Longhorn as_wanted
echo 'Longhorn runs on each node that takes pods'`,
    deadlineSeconds: { act: 780, verify: 150 },
    estimateSeconds: 120,
  });
}

const steps: Steps<'storage', 'longhorn'> = (target, storage) => {
  refuseUnusableClass(storage.storageClass);
  const hosts = target.nodes.flatMap((host) => hostSteps(target, host));
  const installed = longhorn(target, storage, [
    ...after('cluster-ready', 'network-ready'),
    ...hosts.map(({ id }) => id),
  ]);
  return {
    // For the first mount an engine, its copies and an NFS server start one after the other.
    steps: [
      ...hosts,
      installed,
      storageProof(target, storage.storageClass, [installed.id], { firstMountSeconds: 600 }),
    ],
    namespaces: [longhornNamespace, storageNamespace, storageProofNamespace],
  };
};
export default steps;
