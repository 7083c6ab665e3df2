import type {
  V1Namespace,
  V1Node,
  V1PersistentVolume,
  V1PersistentVolumeClaim,
  V1Pod,
  V1ResourceQuota,
  V1StorageClass,
} from '@kubernetes/client-node';
import { askCluster } from '@/lib/cluster/open-reader';
import type { ApiClient } from '@/lib/kubernetes/api-client';
import { pendingLabel } from '@/lib/runbook/backup-scope';
import { problemOf } from '../problem-of';
import { classifyVolumes } from '../volumes/inspect';
import type { SafetyCopy } from '../volumes/load-state';
import { withRestoreStateFromRuns } from '../volumes/recorded-loads';
import type { Claim } from '../volumes/steps';
import { readLonghornRoom } from './longhorn-room';

async function listStorage(api: Pick<ApiClient, 'get' | 'list'>) {
  const [claims, volumes, pods, classes, quotas, namespaces, nodes, longhorn] = await Promise.all([
    api.list<V1PersistentVolumeClaim>('/api/v1/persistentvolumeclaims'),
    api.list<V1PersistentVolume>('/api/v1/persistentvolumes'),
    api.list<V1Pod>('/api/v1/pods'),
    api.list<V1StorageClass>('/apis/storage.k8s.io/v1/storageclasses'),
    api.list<V1ResourceQuota>('/api/v1/resourcequotas'),
    api.list<V1Namespace>('/api/v1/namespaces'),
    api.list<V1Node>('/api/v1/nodes'),
    readLonghornRoom(api),
  ]);
  return { claims, volumes, pods, classes, quotas, namespaces, nodes, longhorn };
}

export type ClusterStorage = Awaited<ReturnType<typeof listStorage>> & { kept: SafetyCopy[] };

/**
 * Reads all claims, including those excluded from backups, and the state that determines whether a claim can be added.
 */
export async function readClusterStorage(planId: string): Promise<ClusterStorage | { problem: string }> {
  try {
    const found = await askCluster(planId, listStorage);
    if (!found) return { problem: 'kubeconfig' };
    const { claims, volumes, pods } = found;
    return { ...found, kept: await withRestoreStateFromRuns(planId, classifyVolumes({ claims, volumes, pods }).kept) };
  } catch (error) {
    return { problem: problemOf(error) };
  }
}

export const findClaim = ({ claims }: ClusterStorage, { namespace, claim }: Claim) =>
  claims.find(({ metadata }) => metadata?.namespace === namespace && metadata.name === claim);

export const isPending = (claim?: V1PersistentVolumeClaim): boolean => pendingLabel in (claim?.metadata?.labels ?? {});

/** Returns the pods that use the claim or are waiting for it. */
export const podsUsing = ({ pods }: ClusterStorage, { namespace, claim }: Claim): V1Pod[] =>
  pods
    .filter(({ metadata }) => metadata?.namespace === namespace && !metadata.labels?.['slipway.io/volume-pod'])
    .filter(({ status }) => status?.phase !== 'Succeeded' && status?.phase !== 'Failed')
    .filter(({ spec }) => spec?.volumes?.some((volume) => volume.persistentVolumeClaim?.claimName === claim));
