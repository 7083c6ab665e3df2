import type { FakeApi } from '@/lib/kubernetes/testing/fake-api';
import { longhornApi } from '../inventory';

const gib = 2 ** 30;
const then = '2026-03-02T00:00:00Z';
const replicaStates = {
  healthy: { healthyAt: then, failedAt: '' },
  failed: { healthyAt: then, failedAt: then },
  new: { healthyAt: '', failedAt: '' },
};

/** A host with a 100 GiB disk, of which 70 GiB is schedulable. Sizes are in GiB. */
export type Host = {
  replica?: keyof typeof replicaStates;
  scheduled?: number;
  available?: number;
  state?: 'cordoned' | 'down' | 'pressure' | 'new-disk';
  tags?: string[];
  /** The folder of an orphan. */
  orphan?: string;
};
/** Changes to the volume and to Longhorn's settings. */
export type Given = { name?: string; spec?: object; status?: object; settings?: Record<string, string> };

export const healthy: Host = { replica: 'healthy' };
export const failed: Host = { replica: 'failed' };
export const detached = { status: { state: 'detached', robustness: 'unknown' } };
export const faulted = { status: { state: 'detached', robustness: 'faulted' } };

const condition = (type: string, holds: boolean, reason = '', message = '') =>
  holds ? { type, status: 'True' } : { type, status: 'False', reason, message };

/** Like Longhorn, marks a node and its disks as not ready while the kubelet reports pressure. */
function longhornNode(
  { name, state, tags, scheduled = 0, available = 90 }: Host & { name: string },
  freePercent: number,
) {
  const up = state !== 'down' && state !== 'pressure';
  const ready = up && state !== 'new-disk';
  const why = state === 'down' ? ['KubernetesNodeNotReady'] : ['KubernetesNodePressure', 'KubeletHasDiskPressure'];
  const one = {
    diskUUID: name,
    storageMaximum: 100 * gib,
    storageScheduled: scheduled * gib,
    storageAvailable: available * gib,
    conditions: [
      condition('Ready', ready),
      condition('Schedulable', ready && available > freePercent, ready ? 'DiskPressure' : 'DiskNotReady'),
    ],
  };
  return {
    name,
    spec: { tags, allowScheduling: true, disks: { one: { allowScheduling: true, storageReserved: 30 * gib } } },
    status: { conditions: [condition('Ready', up, ...why)], diskStatus: { one } },
  };
}

/** Serves hosts n0, n1, … and the volume `data`, which has 10 GiB, 5 GiB of data and three wanted replicas. */
export function serveLonghorn(api: FakeApi, given: Host[], { name: volumeName = 'data', ...change }: Given = {}): void {
  const hosts = given.map((host, index) => ({ name: `n${index}`, ...host }));
  const list = <T extends { name: string }>(kind: string, objects: T[]) =>
    api.relist(
      `${longhornApi}/${kind.toLowerCase()}s`,
      objects.map(({ name, ...rest }) => ({
        apiVersion: 'longhorn.io/v1beta2',
        kind,
        metadata: { name, namespace: 'longhorn-system', creationTimestamp: then },
        ...rest,
      })),
    );
  const settings = {
    'storage-over-provisioning-percentage': '100',
    'storage-minimal-available-percentage': '25',
    'offline-replica-rebuilding': 'false',
    ...change.settings,
  };
  list(
    'Setting',
    Object.entries(settings).map(([name, value]) => ({ name, value })),
  );
  list(
    'Node',
    hosts.map((host) => longhornNode(host, Number(settings['storage-minimal-available-percentage']))),
  );
  list(
    'Replica',
    hosts.flatMap(({ name, replica }) => {
      const spec = { volumeName, nodeID: name, diskID: name, dataDirectoryName: `${volumeName}-000000${name}` };
      return replica ? [{ name: `replica-${name}`, spec: { ...spec, ...replicaStates[replica] } }] : [];
    }),
  );
  list(
    'Orphan',
    hosts
      .filter(({ orphan }) => orphan)
      .map(({ name, orphan, state }) => ({
        name: `orphan-${name}`,
        spec: { nodeID: name, orphanType: 'replica', parameters: { DataName: orphan } },
        status: { conditions: [condition('DataCleanable', state !== 'down')] },
      })),
  );
  const spec = { numberOfReplicas: 3, size: String(10 * gib), ...change.spec };
  const whole = hosts.filter(({ replica }) => replica === 'healthy').length >= spec.numberOfReplicas;
  const status = {
    state: 'attached',
    robustness: whole ? 'healthy' : 'degraded',
    actualSize: 5 * gib,
    ...change.status,
  };
  list('Volume', [{ name: volumeName, spec, status }]);
}

/** Also serves the hosts as Kubernetes nodes, which the scripts read. */
export function serveCluster(api: FakeApi, hosts: Host[], given?: Given): void {
  serveLonghorn(api, hosts, given);
  api.relist(
    '/api/v1/nodes',
    hosts.map(({ state }, index) => ({
      apiVersion: 'v1',
      kind: 'Node',
      metadata: { name: `n${index}` },
      spec: { unschedulable: state === 'cordoned' },
      status: { conditions: [condition('DiskPressure', state === 'pressure'), condition('Ready', state !== 'down')] },
    })),
  );
}
