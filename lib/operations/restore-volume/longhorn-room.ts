import type { ApiClient } from '@/lib/kubernetes/api-client';
import { type DiskRoom, diskRoomReader } from '@/lib/modules/storage/longhorn/disk-room';
import { type LonghornNode, longhornApi } from '@/lib/modules/storage/longhorn/inventory';
import { provisioner } from '@/lib/modules/storage/longhorn/manifests';
import { type ReviewMessage, refusal } from '../prepared';
import { gib, sizeOf } from '../volumes/claim-spec';
import type { Destination } from './compile';
import type { ClusterStorage } from './inspect';

type Volume = {
  spec: { size: string };
  status?: { actualSize?: number; kubernetesStatus?: { namespace?: string; pvcName?: string; pvStatus?: string } };
};
type LonghornRoom = { disks: DiskRoom[]; volumes: Volume[] };

/** Null without Longhorn. Also null if it can't be read, which must not prevent a restore. */
export async function readLonghornRoom(api: Pick<ApiClient, 'get' | 'list'>): Promise<LonghornRoom | null> {
  return Promise.all([
    diskRoomReader((name) => api.get(`${longhornApi}/settings/${name}`)),
    api.list<LonghornNode>(`${longhornApi}/nodes`),
    api.list<Volume>(`${longhornApi}/volumes`),
  ]).then(
    ([roomOn, nodes, volumes]) => ({ disks: nodes.flatMap(roomOn), volumes }),
    () => null,
  );
}

function currentBytes(volumes: Volume[], { namespace, claim }: Destination['volume']): number {
  const volume = volumes.find(({ status }) => {
    const user = status?.kubernetesStatus;
    return user?.pvStatus === 'Bound' && user.namespace === namespace && user.pvcName === claim;
  });
  // actualSize includes snapshots, which a copy doesn't.
  return Math.min(Number(volume?.spec.size ?? 0), volume?.status?.actualSize ?? 0);
}

const nodesOf = (disks: DiskRoom[]) => [...new Set(disks.map(({ node }) => node))];

/**
 * Checks that Longhorn can store the claim that a restore creates. Longhorn starts a volume with a single replica, so
 * too few disks only add a note: a restore must work while a host is down.
 */
export function checkLonghornRoom(
  { longhorn, classes }: Pick<ClusterStorage, 'longhorn' | 'classes'>,
  destination: Destination,
  savedBytes: number,
): ReviewMessage[] | ReturnType<typeof refusal> {
  if (destination.mode === 'overwrite') return [];
  const { spec } = destination.created;
  const storageClass = classes.find(({ metadata }) => metadata?.name === spec.storageClassName);
  if (storageClass?.provisioner !== provisioner) return [];
  if (!longhorn) return [{ text: 'note.room-unknown' }];
  const disks = longhorn.disks.filter(({ eligible }) => eligible);
  if (disks.length === 0) return refusal('no-disk');

  const size = sizeOf(spec);
  const allocatable = disks.filter(({ unallocated }) => unallocated >= size);
  if (allocatable.length === 0) {
    const left = Math.floor(Math.max(0, ...disks.map(({ unallocated }) => unallocated)) / gib);
    return refusal('allocated', { size: spec.resources.requests.storage, left });
  }

  // A safety copy gets the current data, and the original volume grows if the backup is larger.
  const copied = destination.mode === 'copy' ? currentBytes(longhorn.volumes, destination.volume) : 0;
  const bytes = Math.max(savedBytes, copied);
  const wanted = Number(storageClass.parameters?.numberOfReplicas ?? 3);
  // Longhorn schedules the new volume while it is empty, even on a disk that its data would fill.
  const replicas = Math.min(wanted, nodesOf(allocatable.filter(({ spare }) => spare > 0)).length);
  const roomy = nodesOf(allocatable.filter(({ spare }) => spare > bytes));
  if (roomy.length < Math.max(1, replicas)) {
    const full = allocatable.filter(({ node }) => !roomy.includes(node));
    const missing = Math.floor((bytes - Math.min(...full.map(({ spare }) => spare))) / gib) + 1;
    return refusal('disk-full', { hosts: nodesOf(full).join(', '), missing });
  }
  return replicas < wanted ? [{ text: 'note.fewer-replicas', values: { replicas, wanted } }] : [];
}
