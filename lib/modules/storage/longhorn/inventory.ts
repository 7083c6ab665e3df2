import type { ApiClient } from '@/lib/kubernetes/api-client';
import { longhornNamespace } from './manifests';

type Metadata = { name: string; creationTimestamp?: string; deletionTimestamp?: string };
type Conditions = { conditions?: { type: string; status: string; reason?: string; message?: string }[] | null };

export type Volume = {
  metadata: Metadata;
  spec: { numberOfReplicas: number };
  status?: Conditions & {
    robustness?: string;
    actualSize?: number;
    kubernetesStatus?: { namespace?: string; pvcName?: string };
  };
};
type Replica = {
  metadata: Metadata;
  spec: { volumeName: string; nodeID: string; diskID: string } & Partial<
    Record<'dataDirectoryName' | 'healthyAt' | 'failedAt', string>
  >;
};
type DiskStatus = Conditions & { diskUUID?: string; scheduledReplica?: Record<string, number> | null } & Partial<
    Record<'storageMaximum' | 'storageAvailable' | 'storageScheduled', number>
  >;
export type LonghornNode = {
  metadata: Metadata;
  spec?: { allowScheduling?: boolean; disks?: Record<string, { allowScheduling?: boolean; storageReserved?: number }> };
  status?: Conditions & { diskStatus?: Record<string, DiskStatus> | null };
};
type Orphan = {
  metadata: Metadata;
  spec: { nodeID: string; orphanType: string; parameters?: { DataName?: string } };
  status?: Conditions;
};

export const longhornApi = `/apis/longhorn.io/v1beta2/namespaces/${longhornNamespace}`;

export const conditionOf = (status: Conditions | undefined, type: string) =>
  status?.conditions?.find((each) => each.type === type);

/** The volume's claim as `namespace/name`, or its own name if it has no claim. */
export function claimOf({ metadata, status }: Volume): string {
  const { namespace, pvcName } = status?.kubernetesStatus ?? {};
  return pvcName ? `${namespace}/${pvcName}` : metadata.name;
}

export type Inventory = Awaited<ReturnType<typeof readInventory>>;

/** Reads Longhorn's objects, except those that are being deleted. `disks` are the ready disks of ready nodes. */
export async function readInventory(api: Pick<ApiClient, 'get'>, signal?: AbortSignal) {
  async function list<T extends { metadata: Metadata }>(resource: string): Promise<T[]> {
    const { items } = await api.get<{ items: T[] }>(`${longhornApi}/${resource}`, { signal });
    return items.filter(({ metadata }) => !metadata.deletionTimestamp);
  }
  const [volumes, replicas, nodes, orphans] = await Promise.all([
    list<Volume>('volumes'),
    list<Replica>('replicas'),
    list<LonghornNode>('nodes'),
    list<Orphan>('orphans'),
  ]);
  const isReady = (status: Conditions | undefined) => conditionOf(status, 'Ready')?.status === 'True';
  const disks = nodes.flatMap(({ metadata, status }) =>
    Object.values(status?.diskStatus ?? {})
      .filter((disk) => isReady(status) && isReady(disk))
      .map((disk) => ({ ...disk, host: metadata.name })),
  );
  const byVolume = Map.groupBy(replicas, ({ spec }) => spec.volumeName);
  const replicasOf = (volume: string) => byVolume.get(volume) ?? [];
  const diskOf = ({ spec }: Replica) => disks.find(({ diskUUID }) => diskUUID === spec.diskID);
  // Replicas of a detached volume stay marked as healthy when their host or disk fails.
  const healthyOf = (volume: string) =>
    replicasOf(volume).filter((replica) => replica.spec.healthyAt && !replica.spec.failedAt && diskOf(replica));
  return { volumes, nodes, orphans, disks, replicasOf, healthyOf, diskOf };
}
