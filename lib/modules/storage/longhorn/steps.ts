import { hostId, schedulable } from '@/lib/plan/availability/holders';
import { archiveUpload, findFile } from '@/lib/runbook/artifacts';
import { after } from '@/lib/runbook/milestones';
import { clusterStep } from '@/lib/runbook/rainbond/cluster-step';
import type { Step } from '@/lib/runbook/runbook';
import type { ServiceTarget } from '@/lib/runbook/service-target';
import { sha256 } from '@/lib/runbook/sha256';
import { applyWithRetryScript, file, waitFor } from '@/lib/runbook/step';
import { scriptFile } from '@/lib/text/script-file';
import type { ModuleSettings, Steps } from '../../module';
import { storageNamespace } from '../names';
import { storageCleanupStep, storageTestNamespace, storageTestStep } from '../proof';
import { assertValidStorageClassName, checksumAnnotation, storageClassScripts } from '../storage-class-scripts';
import { failoverSteps } from './failover/steps';
import { hostSteps } from './host';
import {
  classManifest,
  longhornNamespace,
  managerCpu,
  provisioner,
  settingsManifest,
  staleReplicaMinutes,
  trimManifest,
} from './manifests';
import { releaseOf } from './release';
import { dataFolder, legacyOverProvisioningPercent, nodeMemoryMib, overProvisioningOf } from './room';

const folder = '/var/lib/slipway/storage';
const functions = scriptFile('lib/modules/storage/longhorn/longhorn.sh');

/**
 * Adds the manager's requests to the upstream manifest. Patching them later would restart all managers during their
 * first startup.
 */
const withRequests = `sed 's/^      - name: longhorn-manager$/&\\n        resources: {requests: {cpu: ${managerCpu}m, memory: ${nodeMemoryMib}Mi}}/'`;

/** Bash that manages the trim job. Creating it requires Longhorn's webhook to be ready. */
function trimming(wanted: boolean | undefined, path: string): string {
  if (wanted) return `\nwait_for 120 'the trim job' kubectl apply --server-side --force-conflicts -f ${path}`;
  return wanted === false
    ? `\nkubectl -n ${longhornNamespace} delete recurringjobs.longhorn.io slipway-trim --ignore-not-found`
    : '';
}

/**
 * Installs Longhorn from the upstream manifest, with the plan's settings and StorageClass.
 * @param upgrade bash that defines `may_upgrade SECONDS` and `is_upgraded`. Without it, the step never changes the release.
 */
export function longhornStep(
  target: Pick<ServiceTarget, 'runner' | 'bundle'>,
  storage: ModuleSettings<'storage', 'longhorn'>,
  needs: string[],
  upgrade = '',
): Step {
  const { release, manifest } = releaseOf(storage);
  const found = findFile(target.bundle, 'Longhorn', `^${manifest.path.replaceAll('.', '\\.')}$`);
  const { upload } = archiveUpload(found, true);
  const settings = `${folder}/longhorn-settings.yaml`;
  const classFile = `${folder}/longhorn-class.yaml`;
  const trim = `${folder}/longhorn-trim.yaml`;
  const { storageClass, replicas, productionSettings } = storage;
  const percent = overProvisioningOf(storage);
  const settingsText = settingsManifest(percent);
  const made = storageClassScripts(storageClass, provisioner, classFile);
  const sum = sha256(found.sha256 + settingsText + (productionSettings ? trimManifest + withRequests : ''));
  const runs = upgrade ? 'is_upgraded && longhorn_runs' : 'longhorn_runs';
  const state = `${functions}${upgrade && `\n${upgrade}`}
${scriptFile('lib/modules/storage/longhorn/release.sh', { release })}
${scriptFile('lib/modules/storage/longhorn/replica-timeout.sh', { stale_minutes: staleReplicaMinutes })}
${made.state}
as_wanted() {
  class_is || return 1
  [ "$(mark_of -n ${longhornNamespace} get daemonset longhorn-manager)" = ${sum} ] || runs_newer || { echo 'Longhorn is not installed, or its manifest is outdated'; return 1; }
  ${runs} && has_replica_timeouts${productionSettings ? ' && has_trim' : ''}
}`;
  return clusterStep(target, {
    action: 'longhorn',
    phase: 'storage',
    needs,
    uploads: [upload],
    files: [
      file(settings, '0644', settingsText),
      file(classFile, '0644', classManifest(storageClass, replicas)),
      ...(productionSettings ? [file(trim, '0644', trimManifest)] : []),
    ],
    observe: `${state}
command -v kubectl >/dev/null || exit 1
as_wanted >/dev/null 2>&1 || exit 1`,
    act: `${state}
${made.refuse}
${scriptFile('lib/modules/storage/longhorn/guards.sh', { percent })}
${upgrade && `${waitFor}\nmay_upgrade 300 >&2\n`}if runs_newer; then
echo "Longhorn $(running_release) is newer than the plan's release. Its manifest and settings are left unchanged"
else
${upgrade ? '' : 'keeps_release >&2\n'}${percent < legacyOverProvisioningPercent ? 'volumes_fit >&2\n' : ''}# first, so that Longhorn begins with them
kubectl apply --server-side --force-conflicts -f ${settings}
${applyWithRetryScript}
without_replaced < ${upload.path} | ${productionSettings ? `${withRequests} | ` : ''}apply_long -f - >/dev/null
kubectl -n ${longhornNamespace} annotate --overwrite daemonset longhorn-manager ${checksumAnnotation}=${sum} >/dev/null
fi
${made.make}
${scriptFile('lib/modules/storage/longhorn/new-disks.sh', { folder: dataFolder })}
${waitFor}
settled() { take_new_disks && ${runs}; }
wait_for ${upgrade ? 1200 : 600} Longhorn settled
wait_for 120 'the existing volumes to be updated' set_replica_timeouts${trimming(productionSettings, trim)}`,
    verify: `${state}
${waitFor}
wait_for 120 Longhorn as_wanted
echo 'Longhorn is running on every schedulable node'`,
    deadlineSeconds: { act: upgrade ? 1920 : 1020, verify: 150 },
    estimateSeconds: 120,
  });
}

const steps: Steps<'storage', 'longhorn'> = (target, storage) => {
  assertValidStorageClassName(storage.storageClass);
  // Longhorn doesn't run on a tainted control plane, even if a gateway or a builder does.
  const holders = schedulable(target.plan);
  const names = new Set(target.plan.hosts.flatMap(({ name }, index) => (holders.includes(hostId(index)) ? name : [])));
  const hosts = target.nodes.filter(({ name }) => names.has(name)).flatMap((host) => hostSteps(target, host));
  const failover = failoverSteps(target);
  const installed = longhornStep(target, storage, [
    ...after('cluster-ready', 'network-ready'),
    ...[...hosts, ...failover].map(({ id }) => id),
  ]);
  return {
    // The first mount waits for the engine, its replicas and an NFS server to start in sequence.
    steps: [
      ...hosts,
      ...failover,
      installed,
      storageTestStep(target, storage.storageClass, [installed.id], { firstMountSeconds: 600, awaitCleanup: false }),
      storageCleanupStep(target),
    ],
    namespaces: [longhornNamespace, storageNamespace, storageTestNamespace],
  };
};
export default steps;
