import type { V1PersistentVolume } from '@kubernetes/client-node';
import { diskRoomReader } from '@/lib/modules/storage/longhorn/disk-room';
import type { LonghornNode } from '@/lib/modules/storage/longhorn/inventory';
import { quote } from '@/lib/text/quote';
import { type Attempt, mount, type Snapshot, type Source } from './source';
import { cloneLabels, cloneNamespace } from './temporary';
import { getJson, query, VolumeFailure, type VolumeHosts } from './volume-hosts';

const namespace = 'longhorn-system';
const apiVersion = 'longhorn.io/v1beta2';

type Volume = {
  metadata: { name: string };
  spec: { size: string } & Record<string, unknown>;
  status?: {
    robustness?: string;
    actualSize?: number;
    cloneStatus?: { state?: string; attemptCount?: number };
    conditions?: { type: string; status: string; message?: string }[] | null;
  };
};

const get = <T>(hosts: VolumeHosts, kind: string, name?: string) =>
  getJson<T>(hosts, `${kind}.longhorn.io ${name ? quote(name) : ''} -n ${namespace}`);

const noRoom = (why: string) => new VolumeFailure(`Longhorn has no room for a clone: ${why}`, 'no-room');

/** The clone is a full copy with one replica. Longhorn attaches a detached source by itself. */
export async function longhornSnapshot(attempt: Attempt, source: Source): Promise<Snapshot> {
  const { hosts, temporary } = attempt;
  const original = await get<Volume>(hosts, 'volumes', source.volume.spec?.csi?.volumeHandle);
  const size = Number(original.spec.size);
  // actualSize includes older snapshots, which a clone doesn't.
  const bytes = Math.min(size, original.status?.actualSize ?? size);
  const disks = await diskReader(attempt);
  if (!(await disks()).some(({ eligible, spare, unallocated }) => eligible && spare > bytes && unallocated >= size))
    throw noRoom(`no disk can take another replica of ${(size / 2 ** 30).toFixed(1)} GiB`);
  await temporary.ensureNamespace();
  const name = await temporary.name();
  return {
    name,
    async take() {
      const spec = { volume: original.metadata.name, createSnapshot: true };
      await temporary.create({
        apiVersion,
        kind: 'Snapshot',
        metadata: { name, namespace, labels: cloneLabels },
        spec,
      });
      await snapshotTaken(hosts, name);
    },
    async open() {
      await olderSnapshotsPurged(hosts, original.metadata.name);
      await hosts.say(`${source.name}: cloning snapshot ${name}`);
      await temporary.create(cloneOf(original, name));
      const node = await cloneCopied(hosts, name, bytes, disks);
      const [volume, claim] = claimFor(source.volume, name, original.spec.size, node);
      await temporary.create(volume, claim);
      return mount(hosts, volume, { namespace: cloneNamespace, claim: name, pod: name });
    },
  };
}

/** A clone stays this far below Longhorn's limit, at which rebuilds stop and the kubelet may evict pods. */
const marginPercent = 2;

/** Returns a function that lists the disks, with the bytes left below each of Longhorn's two limits. */
async function diskReader({ hosts, readyNodes }: Attempt) {
  const roomOn = await diskRoomReader((name) => get(hosts, 'settings', name), marginPercent);
  return async () =>
    (await get<{ items: LonghornNode[] }>(hosts, 'nodes')).items
      .filter(({ metadata }) => readyNodes.includes(metadata.name))
      .flatMap(roomOn);
}

async function snapshotTaken(hosts: VolumeHosts, name: string): Promise<void> {
  type Status = { requestedTime?: string; readyToUse?: boolean; error?: string };
  for (let waited = 0; ; waited++) {
    const { status } = await get<{ status?: Status }>(hosts, 'snapshots', name);
    // requestedTime is set once the engine has the snapshot. readyToUse follows seconds later, which would lengthen a pause.
    if (status?.requestedTime || status?.readyToUse) return;
    // An error is normal while a detached volume is being attached.
    if (waited >= 240) throw new VolumeFailure(`Longhorn took no snapshot: ${status?.error || 'timed out'}`);
    await hosts.sleep(1);
  }
}

/**
 * Waits for Longhorn to merge the previous backup's snapshot into the new one. Merging renames files that the clone
 * opens, which can fail a clone attempt. The wait is limited, because purging can be disabled.
 */
async function olderSnapshotsPurged(hosts: VolumeHosts, volume: string): Promise<void> {
  const deleting = `kubectl get snapshots.longhorn.io -n ${namespace} -l longhornvolume=${volume} -o 'jsonpath={.items[*].metadata.deletionTimestamp}'`;
  for (let waited = 0; waited < 60 && (await query(hosts, deleting)).trim(); waited += 5) await hosts.sleep(5);
}

function cloneOf({ metadata, spec }: Volume, name: string) {
  const { size, dataEngine, encrypted, backingImage, nodeSelector, diskSelector } = spec;
  // Without a group of its own, the clone would get the recurring jobs of the group `default`.
  const labels = { ...cloneLabels, 'recurring-job-group.longhorn.io/slipway-backup': 'enabled' };
  return {
    ...{ apiVersion, kind: 'Volume', metadata: { name, namespace, labels } },
    spec: {
      ...{ size, dataEngine, encrypted, backingImage, nodeSelector, diskSelector },
      ...{ numberOfReplicas: 1, accessMode: 'rwo', frontend: 'blockdev', dataLocality: 'disabled' },
      revisionCounterDisabled: spec.revisionCounterDisabled,
      dataSource: `snap://${metadata.name}/${name}`,
    },
  };
}

/** Returns the node of the clone's replica. */
async function cloneCopied(
  hosts: VolumeHosts,
  name: string,
  bytes: number,
  disks: Awaited<ReturnType<typeof diskReader>>,
) {
  const pollSeconds = 5;
  const slowestBytesPerSecond = 5e6;
  let node: string | undefined;
  for (let waited = 0; waited < 900 + bytes / slowestBytesPerSecond; waited += pollSeconds) {
    const { status } = await get<Volume>(hosts, 'volumes', name);
    const { state, attemptCount = 0 } = status?.cloneStatus ?? {};
    const disk = (await disks()).find(({ replicas }) => replicas.some((each) => each.startsWith(`${name}-r-`)));
    if (state === 'completed' || state === 'copy-completed-awaiting-healthy') return disk?.node;
    // Longhorn schedules the clone as an empty volume, so with over-provisioning it could fill a disk that applications use.
    if (disk && disk.spare <= (node ? 0 : bytes)) throw noRoom(`the disk of ${disk.node} would become too full`);
    node = disk?.node;
    const scheduled = status?.conditions?.find(({ type }) => type === 'Scheduled');
    // Longhorn tries again after 30 s.
    if (scheduled?.status === 'False' && waited > 35) throw noRoom(scheduled.message || 'no disk is schedulable');
    if (status?.robustness === 'faulted' || (state === 'failed' && attemptCount >= 3))
      throw new VolumeFailure(`Longhorn failed to clone the snapshot. See the events in ${namespace}`);
    await hosts.sleep(pollSeconds);
  }
  throw new VolumeFailure('Longhorn did not finish the clone in time');
}

function claimFor(
  { spec }: V1PersistentVolume,
  name: string,
  storage: string,
  node?: string,
): [V1PersistentVolume, object] {
  const common = { accessModes: ['ReadWriteOnce'], storageClassName: '' };
  const matchExpressions = [{ key: 'kubernetes.io/hostname', operator: 'In', values: [node ?? ''] }];
  return [
    {
      ...{ apiVersion: 'v1', kind: 'PersistentVolume' },
      // Set a provisioner, or a restore would recreate this temporary volume as a static volume.
      metadata: { name, labels: cloneLabels, annotations: { 'pv.kubernetes.io/provisioned-by': 'slipway.io/backup' } },
      spec: {
        ...common,
        capacity: { storage },
        persistentVolumeReclaimPolicy: 'Retain',
        claimRef: { namespace: cloneNamespace, name },
        // Keeps the file system type and an encrypted volume's secrets. It is writable so that the journal can be replayed.
        csi: { ...spec?.csi, driver: 'driver.longhorn.io', volumeHandle: name, volumeAttributes: {}, readOnly: false },
        ...(node && { nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions }] } } }),
      },
    },
    {
      ...{ apiVersion: 'v1', kind: 'PersistentVolumeClaim' },
      metadata: { name, namespace: cloneNamespace, labels: cloneLabels },
      spec: { ...common, volumeName: name, resources: { requests: { storage } } },
    },
  ];
}
