import type { ClusterObjectsSnapshot, NodeSnapshot } from '@/lib/kubernetes/objects-reading';
import { samplePlan, withRainbond } from '@/lib/plan/samples';
import { databaseSchema, internalAddressOf, type Plan } from '@/lib/plan/schema';
import { emptyReading, failedReading, successfulReading } from '../../reading';
import type { DiskUse, Readings } from '../../readings';
import { vendorKubernetesVersion } from '../../testing';
import type { ClusterView } from '../../view';
import { viewOf } from '../../view-of';

export const dayMs = 86_400_000;

/** Three hosts with Rainbond, a MySQL group and an external NFS server. */
export const mysqlGroupSamplePlan = samplePlan((plan) => {
  withRainbond(plan);
  plan.database = databaseSchema.parse({ kind: 'mysql-group' });
  for (const host of plan.hosts) host.roles.push('mysql');
});

export const disk = (host: string, percent: number, more: Partial<DiskUse> = {}): DiskUse => ({
  ...{ kind: 'filesystem', host, name: '/', used: percent * 2 ** 30, of: 100 * 2 ** 30, inodes: 0.1 },
  ...more,
});

export type Situation = {
  plan?: Plan;
  /** Hosts that are powered off. Kubernetes has detected their failure unless `noticed` is false. */
  off?: string[];
  noticed?: boolean;
  /** The number of ready MySQL members. Defaults to the members on running hosts. */
  mysql?: number;
  /** No host is reachable from Slipway. */
  blind?: boolean;
  applications?: ClusterView['applications'];
  objects?: Partial<ClusterObjectsSnapshot>;
  readings?: Partial<Readings>;
};

/** Builds the cluster view for a situation, using the real capability evaluation. */
export function sampleClusterView(situation: Situation = {}): ClusterView {
  const { plan = mysqlGroupSamplePlan, off = [], noticed = true, blind = false } = situation;
  const on = (name: string) => !off.includes(name);
  const count = plan.hosts.length;
  const alive = noticed ? count - off.length : count;
  const quorum = off.length < count / 2;
  const nodes = plan.hosts.map(
    ({ name, address }): NodeSnapshot => ({
      ...{
        name,
        address,
        schedulable: true,
        version: vendorKubernetesVersion,
        controlPlane: true,
        pods: 3,
        pressures: [],
      },
      ...{ cpu: { asked: 1, of: 8 }, memory: { asked: 1, of: 16 } },
      ready: on(name) || !noticed ? 'ready' : 'unknown',
    }),
  );
  const objects = {
    ...{ nodes, claims: [], classes: [{ name: 'nfs-client', provisioner: 'nfs' }], withClaims: { ready: 1, of: 1 } },
    ...{ mysql: { ready: situation.mysql ?? alive, of: 3 }, longhorn: { ready: alive, of: 3 } },
    schedulers: { ready: alive, of: count },
    ...situation.objects,
  };
  const components = ['rbd-chaos', 'rbd-mq', 'rbd-app-ui'].map((name) => ({
    ...{ name, ready: alive, wanted: count, pods: [], image: '' },
  }));
  const service = successfulReading({ address: 'there', state: 'up' as const, ms: 1, found: '' }, 0);
  const ports = [80, 443, 6060, 7070, 8443].map((port) => ({ port, open: true, ms: 3, found: '' }));
  const servers = plan.hosts.map(({ name }) => ({ host: name, address: '', ready: on(name) && quorum, found: '' }));
  const members = plan.hosts.map((host) => ({
    ...{ address: internalAddressOf(host), votes: on(host.name) && quorum, learner: false, found: '' },
  }));
  const readings: Readings = {
    objects: successfulReading(objects, 0),
    rainbond: successfulReading({ conditions: [], components, causes: [], version: '', suffix: '' }, 0),
    api: successfulReading({ servers, p50: 4, p99: 38 }, 0),
    etcd: successfulReading(members, 0),
    etcdSpace: successfulReading({ bytes: 9, used: 9, of: 99, full: false }, 0),
    entry: successfulReading({ address: '10.0.0.101', from: '', ports }, 0),
    gateways: emptyReading,
    protection: successfulReading(
      plan.hosts
        .filter(({ name }) => on(name))
        .map(({ name }) => ({ host: name, firewall: 'working', enforcer: 'working' })),
      0,
    ),
    openNamespaces: successfulReading([], 0),
    apiVip: emptyReading,
    vip: successfulReading({ address: '10.0.0.101', holders: ['node-1'], unasked: [] }, 0),
    ...{ database: service, registry: service, nfs: service, storage: service },
    disks: successfulReading([], 0),
    filesystems: successfulReading(
      plan.hosts.filter(({ name }) => on(name)).map(({ name }) => disk(name, 40)),
      0,
    ),
    certificates: successfulReading([{ kind: 'api', host: 'node-1', endsAt: 365 * dayMs }], 0),
    versions: successfulReading({}, 0),
    entryCertificates: successfulReading({ certificates: [], unread: [] }, 0),
    ...situation.readings,
  };
  const lost = (blind ? Object.keys(readings) : quorum ? [] : ['objects', 'rainbond']) as (keyof Readings)[];
  for (const key of lost) Object.assign(readings, { [key]: failedReading<unknown>(readings[key], 'watch-cut', 0) });
  const unreached = (blind ? plan.hosts.map(({ name }) => name) : off).map((host) => ({
    ...{ host, code: 'timeout', values: {} },
  }));
  const claims = lost.includes('objects') ? undefined : { toBackUp: 0, terminating: [] };
  return {
    planId: 'p',
    ...viewOf({ plan, readings }),
    unreached,
    claims,
    applications: situation.applications,
    events: [],
  };
}
