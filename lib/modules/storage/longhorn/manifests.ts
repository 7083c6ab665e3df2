import { storageNamespace } from '../names';
import { freePercent } from './room';

export const longhornNamespace = 'longhorn-system';
export const provisioner = 'driver.longhorn.io';

/** The two settings from the upstream manifest, followed by overrides. See docs/develop/decisions/011-longhorn.md. */
const settings = (overProvisioningPercent: number) => ({
  'priority-class': 'longhorn-critical',
  'disable-revision-counter': '{"v1":"true"}',
  'storage-over-provisioning-percentage': String(overProvisioningPercent),
  'storage-minimal-available-percentage': String(freePercent),
  'offline-replica-rebuilding': 'true',
  'rwx-volume-fast-failover': 'true',
  'node-down-pod-deletion-policy': 'delete-both-statefulset-and-deployment-pod',
  'upgrade-checker': 'false',
  'allow-collecting-longhorn-usage-metrics': 'false',
});

/** Replaces the upstream ConfigMap, which Longhorn reads at startup and after each change. */
export const settingsManifest = (overProvisioningPercent: number): string => `apiVersion: v1
kind: Namespace
metadata: {name: ${storageNamespace}}
---
apiVersion: v1
kind: Namespace
metadata: {name: ${longhornNamespace}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: longhorn-default-setting, namespace: ${longhornNamespace}}
data:
  default-setting.yaml: |
${Object.entries(settings(overProvisioningPercent))
  .map(([name, value]) => `    ${name}: ${JSON.stringify(value)}\n`)
  .join('')}`;

/**
 * A recurring job that trims volumes to reclaim the space of deleted files. The `default` group covers all volumes
 * without a job of their own.
 */
export const trimManifest = `apiVersion: longhorn.io/v1beta2
kind: RecurringJob
metadata: {name: slipway-trim, namespace: ${longhornNamespace}}
spec:
  name: slipway-trim
  task: filesystem-trim
  cron: "30 19 * * *"
  groups: [default]
  retain: 0
  concurrency: 1
`;

/**
 * The Longhorn manager's CPU request in millicores. Without it, the manager is starved on a busy host and its node is
 * marked down.
 */
export const managerCpu = 100;

/** The CPU request of the other pods in a failover, in millicores. With cgroup v2, 25 would weigh the same as none. */
export const failoverPodCpu = 50;

/**
 * How long Longhorn keeps a failed replica for reuse. If its host is still off then, the files stay there as an orphan.
 * A StorageClass can't turn this off: 0 means 48 hours.
 */
export const staleReplicaMinutes = 30 * 24 * 60;

/**
 * A StorageClass with upstream's other parameters. It isn't marked as the default, because the cluster may already have
 * other storage.
 */
export const classManifest = (name: string, replicas: number): string => `apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: ${JSON.stringify(name)}}
provisioner: ${provisioner}
allowVolumeExpansion: true
reclaimPolicy: Delete
volumeBindingMode: Immediate
parameters:
  numberOfReplicas: "${replicas}"
  staleReplicaTimeout: "${staleReplicaMinutes}"
  fromBackup: ""
  fsType: ext4
  dataLocality: disabled
  unmapMarkSnapChainRemoved: ignored
  disableRevisionCounter: "true"
  dataEngine: v1
  backupTargetName: default
`;
