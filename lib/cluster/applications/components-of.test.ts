import { describe, expect, test } from 'vitest';
import { storageClassOf } from '@/lib/plan/kubernetes/storage-class';
import { newPlan } from '@/lib/plan/new-plan';
import { samplePlan, withRainbond } from '@/lib/plan/samples';
import { type Plan, storageSchema } from '@/lib/plan/schema';
import { installedModel } from '../installed-model';
import { affectedByDrain, affectedByLoss, lossOf } from './affected';
import { applicationsOf } from './applications-of';
import { fullName } from './component';
import { type ApplicationReadings, componentsOf } from './components-of';
import { parseNames } from './names';
import { summaryOf } from './summary';
import {
  antiAffinityFor,
  chainedSamples,
  hostname,
  inRainbond,
  localVolume,
  manySamples,
  type NodeChanges,
  nodeAffinityFor,
  readingsOf,
  type Sample,
  tolerationsFor,
} from './testing';

const planWith = (change: (plan: Plan) => void = () => {}) =>
  samplePlan((plan) => {
    withRainbond(plan);
    Object.assign(plan.kubernetes, { fastFailover: true, applicationFailoverSeconds: 5 });
    change(plan);
  });
const withStorage = (storage: object) =>
  planWith((plan) => {
    plan.storage = storageSchema.parse(storage);
    plan.hosts[0]?.roles.push('nfs-primary');
    plan.hosts[1]?.roles.push('nfs-secondary');
  });
const usual = planWith();
const longhorn = withStorage({ kind: 'longhorn' });
const oneGateway = planWith(({ hosts }) => {
  for (const host of hosts.slice(1)) host.roles = host.roles.filter((role) => role !== 'gateway');
});
const shared = { storageClassName: storageClassOf(usual)?.name ?? '' };
const block = (driver: string, mode = 'ReadWriteOnce') => ({ csi: { driver, volumeHandle: 'v' }, accessModes: [mode] });
const onLonghorn = block('driver.longhorn.io');
const share = { csi: { ...onLonghorn.csi, volumeHandle: 'v-0' }, accessModes: ['ReadWriteMany'] };
const shareServer = { name: 'share-manager-v', namespace: 'longhorn-system' };
const template = newPlan('shop', 'rainbond-three-hosts', () => 0);
const replicasOn = (...hosts: string[]) => ({ plan: longhorn, replicas: new Map([['v', hosts]]) });
const hostPath = (path: string) => ({ volumes: [{ name: 'data', hostPath: { path } }] });
const routes = [{ namespace: 'shop', selector: { name: 'web' }, urls: ['http://shop.example/'] }];
const two = ['node-1', 'node-2'];
const tainted = { nodeSpec: { taints: [{ key: 'gpu', value: 'yes', effect: 'NoSchedule' }] } };
const filler = { name: 'filler', on: ['node-2', 'node-3'], memory: '10Gi' };
const nextToCache = { affinity: { podAffinity: antiAffinityFor('cache').affinity.podAntiAffinity } };
const ranked = (operator: string) => ({
  affinity: {
    nodeAffinity: {
      requiredDuringSchedulingIgnoredDuringExecution: {
        nodeSelectorTerms: [{ matchExpressions: [{ key: 'rank', operator, values: ['2'] }] }],
      },
    },
  },
});

type Cluster = NodeChanges & Partial<ApplicationReadings> & { plan?: Plan; others?: Sample[] };
const list = (samples: Sample[], { plan = usual, others = [], ...rest }: Cluster = {}) =>
  componentsOf(plan, { ...readingsOf(plan, [...samples, ...others], rest), ...rest });
function web(sample: Sample, cluster?: Cluster) {
  const found = list([sample], cluster).find(({ name }) => name.startsWith('web'));
  if (!found) throw new Error('the component is not listed');
  return found;
}

// biome-ignore format: one case per line
const cases: [string, string, Sample, Cluster?][] = [
  ['one replica', 'returns 59 one-replica', {}],
  ['a replica elsewhere', 'keeps-running', { on: ['node-2'] }],
  ['replicas on two hosts', 'keeps-running', { on: two }],
  ['replicas on one host', 'returns 59 one-host', { on: ['node-1', 'node-1'] }],
  ['a pending second replica', 'returns 59 one-host', { on: ['node-1', ''] }],
  ['the default toleration', 'returns 354 one-replica slow-eviction', { spec: tolerationsFor(300) }],
  ['a toleration of everything', 'needs-person never-evicted one-replica', { spec: { tolerations: [{ operator: 'Exists' }] } }],
  ['a bare pod', 'needs-person no-controller one-replica', { kind: 'Pod' }],
  ['an operator’s pod', 'needs-person stateful one-replica', { kind: 'InstanceSet' }],
  ['an agent with a host folder', 'keeps-running', { kind: 'DaemonSet', on: two, spec: hostPath('/data') }],
  ['a StatefulSet on NFS', 'needs-person stateful one-replica', { kind: 'StatefulSet', volume: shared }],
  ['a StatefulSet on Longhorn', 'returns 89 one-replica', { kind: 'StatefulSet', volume: onLonghorn }, replicasOn(...two)],
  ['the same without the volume failover service', 'returns 209 one-replica slow-release', { kind: 'StatefulSet', volume: onLonghorn }, { plan: longhorn, releasesVolumes: false }],
  ['a long grace period that the service skips', 'returns 89 one-replica', { volume: onLonghorn, spec: { terminationGracePeriodSeconds: 600 } }, { plan: longhorn }],
  ['a StatefulSet on a Longhorn share', 'returns 119 one-replica', { kind: 'StatefulSet', volume: block('driver.longhorn.io', 'ReadWriteMany') }, { plan: longhorn }],
  ['another host’s Longhorn replica', 'keeps-running 40 lost-replica', { on: ['node-2'], volume: onLonghorn }, replicasOn(...two)],
  ['unread Longhorn replicas', 'keeps-running 40 lost-replica', { on: ['node-2'], volume: onLonghorn }, { plan: longhorn }],
  ['Longhorn replicas elsewhere', 'keeps-running', { on: ['node-2'], volume: onLonghorn }, replicasOn('node-2', 'node-3')],
  ['the registry’s NFS server', 'returns 165 one-replica image-pull', { container: { image: 'goodrain.me/web' } }, { plan: template, others: [shareServer, { name: 'rbd-hub', namespace: 'rbd-system', on: two, volume: share }] }],
  ['a StatefulSet without a Longhorn volume', 'needs-person stateful one-replica', { kind: 'StatefulSet' }, { plan: longhorn }],
  ['the only Longhorn replica', 'loses-data one-volume-replica', { on: ['node-2'], volume: onLonghorn }, replicasOn('node-1')],
  ['the last Longhorn replica', 'loses-data one-volume-replica', { on: ['node-2'], volume: onLonghorn }, { ...replicasOn('node-1', 'node-3'), lost: ['node-3'] }],
  ['a Longhorn share', 'returns 150 storage-failover remount', { on: two, volume: share }, { plan: longhorn, others: [shareServer] }],
  ['a block volume', 'returns 419 one-replica volume-attached', { volume: block('rbd.csi.ceph.com') }],
  ['a local volume', 'loses-data local-volume one-replica', { volume: localVolume('node-1') }],
  ['a stopped StatefulSet’s local volume', 'loses-data local-volume', { kind: 'StatefulSet', on: [], volume: localVolume('node-1') }],
  ['a zone’s last node', 'needs-person placement one-replica', { volume: { ...block('disk'), nodeAffinity: { required: nodeAffinityFor('node-1', 'topology.kubernetes.io/zone') } } }],
  ['a host folder', 'loses-data host-path one-replica', { spec: hostPath('/library') }],
  ['a StatefulSet with a host folder', 'loses-data host-path stateful one-replica', { kind: 'StatefulSet', spec: hostPath('/library') }],
  ['the host’s time zone', 'returns 59 one-replica', { spec: hostPath('/etc/localtime') }],
  ['a static hostPath volume', 'loses-data host-path one-replica', { volume: { hostPath: { path: '/data' } } }],
  ['a filesystem that all hosts mount', 'returns 59 one-replica', { volume: { ...shared, hostPath: { path: '/mnt' } } }],
  ['the only NFS server', 'loses-data storage', { on: ['node-2'], volume: shared }, { plan: withStorage({ kind: 'nfs-server', mode: 'single' }) }],
  ['the primary NFS server', 'needs-person storage', { on: ['node-2'], volume: shared }, { plan: withStorage({ kind: 'nfs-server', mode: 'primary-secondary' }) }],
  ['a node selector', 'needs-person placement one-replica', { spec: { nodeSelector: { [hostname]: 'node-1' } } }],
  ['a fixed node name', 'needs-person placement one-replica', { spec: { nodeName: 'node-1' } }],
  ['node affinity without another match', 'needs-person placement one-replica', { spec: ranked('Lt') }],
  ['node affinity with another match', 'returns 59 one-replica', { spec: ranked('Gt') }],
  ['anti-affinity', 'needs-person placement one-replica', { spec: antiAffinityFor('filler') }, { others: [filler] }],
  ['anti-affinity in another namespace', 'returns 59 one-replica', { spec: antiAffinityFor('filler') }, { others: [{ ...filler, namespace: 'b' }] }],
  ['affinity to a pod that moves', 'returns 59 one-replica', { spec: nextToCache }, { others: [{ name: 'cache' }] }],
  ['affinity to a pod that can’t move', 'needs-person placement one-replica', { spec: nextToCache }, { others: [{ name: 'cache', volume: localVolume('node-1') }] }],
  ['tainted nodes', 'needs-person placement one-replica', {}, tainted],
  ['tolerated taints', 'returns 54 one-replica', { spec: { tolerations: [{ key: 'gpu', value: 'yes' }] } }, tainted],
  ['cordoned nodes', 'needs-person placement one-replica', {}, { nodeSpec: { unschedulable: true } }],
  ['requests that just fit', 'returns 59 one-replica', { memory: '6Gi' }, { others: [filler] }],
  ['requests that fit no single node', 'needs-person no-room one-replica', { memory: '7Gi' }, { others: [filler] }],
  ['neighbours that take the room', 'needs-person no-room one-replica', { memory: '5Gi' }, { others: [filler, { name: 'b', on: ['node-1', 'node-1'], memory: '4Gi' }] }],
  ['a lost quorum', 'needs-person quorum one-replica', {}, { lost: ['node-3'] }],
  ['a lost quorum and a second replica', 'keeps-running quorum', { on: two }, { lost: ['node-3'] }],
  ['Rainbond 5.17’s gateway', 'keeps-running 62 stale-endpoint', { on: two }, { plan: planWith((plan) => withRainbond(plan, '5.17')), routes }],
  ['an earlier release’s gateway', 'keeps-running 39 stale-endpoint', { on: two }, { gatewayRetries: false, routes }],
  ['the only gateway', 'needs-person entry', { on: two }, { plan: oneGateway, routes }],
  ['the only gateway and no route', 'keeps-running', { on: two }, { plan: oneGateway }],
];

test.each(cases)('predicts the outcome of a node-1 failure for %s: %s', (...[, expected, sample, cluster]) => {
  const { outcome, seconds, reasons } = lossOf(web(sample, cluster), ['node-1']);
  expect([outcome, seconds, ...reasons].filter(Boolean).join(' ')).toBe(expected);
});

test.each([[['node-1']], [[]]])(
  'a StatefulSet with pods on %j omits claims overridden by a volume claim template',
  (on) => {
    expect(web({ kind: 'StatefulSet', on, volume: shared }).claims).toEqual(['data-web-0']);
  },
);

test.each([...two, 'node-3'])(
  'predicts all four outcomes when %s fails in the default template with shared storage',
  (host) => {
    const plan = newPlan('shop', 'rainbond-three-hosts', () => 0);
    plan.storage = storageSchema.parse({ kind: 'storage-class', name: 'shared' });
    const volume = { storageClassName: 'shared', hostPath: { path: '/mnt' } };
    const there = { on: [host], spec: { containers: [{ name: 'main', image: 'goodrain.me/web' }] } };
    const others = ['rbd-hub', 'minio'].map((name) => ({ name, namespace: 'rbd-system', on: [host] }));
    const samples = [{ volume: localVolume(host) }, { kind: 'StatefulSet', volume }, { volume }, { on: two }];
    const found = samples.map(
      (sample) => lossOf(web({ ...there, ...sample }, { plan, others, routes }), [host]).outcome,
    );
    expect(found).toEqual(['loses-data', 'needs-person', 'returns', 'keeps-running']);
  },
);

test('the predicted downtime matches the availability model', () => {
  expect(lossOf(web({})).seconds).toBe(installedModel(usual).applications.singleReplica.stateless.to);
});

test('reports the URLs and virtual IP failover time of an exposed component', () => {
  const plan = planWith(({ entry }) => {
    if (entry.api.kind === 'keepalived') entry.application = { ...entry.api, address: '10.0.0.101' };
  });
  const found = web({ on: two }, { plan, routes });
  expect(found.urls).toEqual(['http://shop.example/']);
  expect(lossOf(found)).toEqual({ outcome: 'keeps-running', seconds: expect.any(Number), reasons: ['entry-failover'] });
  expect(web({ namespace: 'other' }, { routes }).urls).toEqual([]);
});

test.each<[string, string, Sample]>([
  ['running', '', { on: ['node-2'] }],
  ['down', 'CrashLoopBackOff', { on: ['node-2'], crashing: true }],
  ['down', 'Unschedulable', { on: [''] }],
  ['down', 'NodeLost', {}],
  ['degraded', 'NodeLost', { on: two }],
  ['off', '', { on: [] }],
])('reports the component state %s %s', (state, found, sample) => {
  expect(web(sample, { lost: ['node-1'] })).toMatchObject({ state, found });
});

test('sorts components by severity, excluding Jobs and platform workloads', () => {
  const components = list([
    { name: 'a', on: [] },
    { name: 'b', on: two },
    { name: 'c' },
    { name: 'd', kind: 'StatefulSet' },
    { name: 'e', volume: localVolume('node-1') },
    { name: 'f', on: ['node-2'], crashing: true },
    { name: 'job', kind: 'Job' },
    { name: 'rbd-api', namespace: 'rbd-system' },
  ]);
  expect(components.map(({ name }) => name).join('')).toBe('fedcba');
  const outcomes = (affected: typeof affectedByLoss) =>
    affected(components, ['node-1']).map(({ component, outcome }) => `${component.name} ${outcome}`);
  expect(outcomes(affectedByLoss)).toEqual(['e loses-data', 'd needs-person', 'c returns']);
  expect(outcomes(affectedByDrain)).toEqual(['e needs-person', 'd returns', 'c returns']);
});

test('the truncated summary prioritizes components on a failed host over crashing components', () => {
  const crashing = manySamples(80, ['node-2']).map((sample) => ({ ...sample, crashing: true }));
  const { total, affected } = summaryOf(list([...crashing, { on: two }], { lost: ['node-1'] }), ['node-1']);
  expect([total, affected.length, affected[0]?.component]).toEqual([81, 50, 'web']);
});

test('draining the host of a shared volume’s server restarts its users', () => {
  const components = list([{ on: ['node-2', 'node-3'], volume: share }, shareServer], { plan: longhorn });
  expect(two.map((host) => affectedByDrain(components, [host]).length)).toEqual([1, 0]);
});

describe('dependencies', () => {
  const away = { on: ['node-2', 'node-3'] };
  const front = inRainbond('web', ['db'], away);
  const database = { kind: 'StatefulSet', volume: onLonghorn };
  const db = inRainbond('db', [], database);
  const variable = (name: string) => ({ ...front, container: { env: [{ name, value: ',x,mall-db:db' }] } });

  // biome-ignore format: one case per line
  const links: [string, string, Sample, Sample[], Cluster?][] = [
    ['a database that moves', 'returns 89 db', front, [db]],
    ['a database that loses a replica', 'keeps-running 40 db', front, [{ ...db, on: ['node-2'] }]],
    ['another application', 'returns 89 data / db', front, [inRainbond('db', [], database, 'data')]],
    ['a cycle', 'returns 89 db', inRainbond('web', ['web', 'api'], away), [inRainbond('api', ['web', 'db']), inRainbond('db', ['web'], database)]],
    ['a missing component', 'keeps-running', front, []],
    ['a stopped component', 'keeps-running', front, [{ ...db, on: [] }], replicasOn('node-1')],
    ['a database that loses its data', 'needs-person db', front, [{ ...db, volume: localVolume('node-1') }]],
    ['a replicated database', 'keeps-running', front, [{ ...db, on: two, volume: localVolume('node-1') }]],
    ['a Service with a lost endpoint', 'keeps-running 39 db', front, [inRainbond('db', [], { on: two })]],
    ['a shorter outage than its own', 'returns 89', inRainbond('web', ['db'], database), [inRainbond('db')]],
    ['a component behind a lost entry', 'keeps-running', front, [inRainbond('db', [], away)], { plan: oneGateway, routes: [{ namespace: 'shop', selector: { name: 'db' }, urls: [] }] }],
    ['Rainbond 5’s variable', 'returns 89 db', variable('DEPEND_SERVICE'), [db]],
    ['the reverse variable', 'keeps-running', variable('_REVERSE_DEPEND_SERVICE'), [db]],
  ];
  test.each(links)('predicts a node-1 failure with %s: %s', (...[, expected, sample, others, cluster]) => {
    const { outcome, seconds, dependency } = lossOf(web(sample, { plan: longhorn, others, ...cluster }), ['node-1']);
    expect([outcome, seconds, dependency?.name].filter(Boolean).join(' ')).toBe(expected);
  });

  test('an application has one verdict for each host', () => {
    expect(applicationsOf(list([front, db, { name: 'blog', ...away }], { plan: longhorn }))).toMatchObject([
      {
        id: 'shop/mall',
        outcome: 'returns',
        components: ['shop/StatefulSet/db', 'shop/Deployment/web'],
        losses: [
          { hosts: ['node-1'], outcome: 'returns', seconds: 89, causes: ['db'] },
          { hosts: away.on, outcome: 'keeps-running', seconds: 40 },
        ],
      },
      { name: 'blog', outcome: 'keeps-running', losses: [] },
    ]);
  });

  test('an outage is attributed to the lost host until the database is ready elsewhere', () => {
    const lost = ['node-1'];
    const { affected } = summaryOf(list([front, db], { lost }), lost);
    const moved = (crashing: boolean) =>
      summaryOf(list([front, { ...db, on: ['node-2'], crashing }], { lost }), lost, affected).affected;
    const down = { state: 'down', hosts: expect.arrayContaining(lost) };
    for (const found of [affected, moved(true)])
      expect(found).toMatchObject([
        { ...down, component: 'db' },
        { ...down, blockedBy: { name: 'db' } },
      ]);
    expect(moved(false)).toEqual([]);
  });

  const crashing = { ...away, crashing: true };
  test.each([
    ['a chain', inRainbond('db', [], crashing)],
    ['a cycle', inRainbond('db', ['web'])],
  ])('names the root cause when a component in %s crashes without its database', (_name, root) => {
    const samples = [inRainbond('web', ['api'], away), inRainbond('api', ['db'], crashing), root];
    const causes = list(samples, { lost: ['node-1'] }).map(({ name, blockedBy }) => [name, blockedBy?.name ?? null]);
    expect(Object.fromEntries(causes)).toEqual({ db: null, api: 'db', web: 'db' });
  });

  test('an outage passes along a cycle of 2,000 components', () => {
    const samples = chainedSamples(2000, two).map((sample, index) => ({ ...sample, crashing: index === 0 }));
    expect(list(samples).filter(({ blockedBy }) => blockedBy?.id === 'shop/Deployment/service-0')).toHaveLength(1999);
  });
});

const renamed = (container: Sample['container']) => ({
  volume: share,
  container: { image: 'goodrain.me/a-b-c:1', ...container },
});
// biome-ignore format: one case per line
const settings: [string, string, Sample][] = [
  ['PostGIS', 'stateless-database', renamed({ image: 'hub:5000/postgis/postgis:16@sha256:ab' })],
  ['a database port', 'stateless-database', renamed({ ports: [{ containerPort: 5432 }] })],
  ['a database folder', 'stateless-database', renamed({ volumeMounts: [{ name: 'data', mountPath: '/var/lib/mysql' }] })],
  ['SQLite', 'stateless-database', renamed({ env: [{ name: 'DB', value: '/data/app.db' }] })],
  ['MySQL without a volume', 'stateless-database', { container: { image: 'mysql:8' } }],
  ['a database’s client', '', renamed({ env: [{ name: 'MYSQL_HOST', value: 'mysql.db' }] })],
  ['a server named after its database', '', renamed({ image: 'zabbix/zabbix-web-nginx-mysql', ports: [{ containerPort: 8080 }] })],
  ['a renamed database', 'stateless-database', renamed({ image: 'goodrain.me/a-b-qdrant', ports: [{ containerPort: 6333 }] })],
  ['a database on another port', 'stateless-database', renamed({ image: 'mysql', ports: [{ containerPort: 13306 }] })],
  ...['mongodb/mongodb-community-server', 'bitnami/mariadb-galera', 'centos/mysql-57-centos7', 'percona/percona-xtradb-cluster', 'dm8_single', 'pingcap/tikv']
    .map((image): [string, string, Sample] => [image, 'stateless-database', renamed({ image })]),
  ['an exporter', '', renamed({ image: 'postgres-exporter' })],
  ['a cache', '', { container: { image: 'redis', ports: [{ containerPort: 6379 }] } }],
  ['a stateful database', '', { kind: 'StatefulSet', volume: onLonghorn, container: { image: 'postgres' } }],
  ['Recreate on a block volume', '', { volume: onLonghorn, strategy: { type: 'Recreate' }, container: { image: 'postgres' } }],
  ['a rolling update on a block volume', 'blocked-update', { volume: onLonghorn }],
  ['an update that stops the old pod', '', { volume: onLonghorn, strategy: { rollingUpdate: { maxUnavailable: '100%' } } }],
  ['an update without a surge', '', { volume: onLonghorn, strategy: { rollingUpdate: { maxSurge: 0 } } }],
  ['an update on one node', '', { volume: onLonghorn, spec: { nodeSelector: { rank: '1' } } }],
];
test.each(settings)('the warnings for %s are “%s”', (_name, expected, sample) => {
  expect(web(sample, { plan: longhorn }).warnings.join()).toBe(expected);
});

describe('component display names', () => {
  const row = (id: string, name: string, region = 'here', workload = '1') =>
    ['shop', '电商团队', id, '商城', name, `mall-${id}`, region, workload]
      .map((text) => Buffer.from(text).toString('hex'))
      .join('\t');
  const samples: Sample[] = [
    { name: 'mall-web', labels: { service_id: 'a', rainbond_app: 'mall', tenant_name: 'x7k2' } },
    { name: 'redis-master', on: two, labels: { 'app.kubernetes.io/instance': 'redis' } },
    {
      kind: 'deleted',
      on: [],
      volume: shared,
      labels: { service_id: 'b', service_alias: 'gr12', rainbond_app: 'mall' },
    },
  ];

  test('reads display names and this region’s stopped components from the Rainbond console', () => {
    const rows = [
      row('a', '前端'),
      row('b', '数据库'),
      row('c', '报表'),
      row('d', '异地', 'there'),
      row('e', '任务', 'here', '0'),
    ];
    expect(
      list(samples, { names: parseNames(rows.join('\n')) }).map((each) => `${fullName(each)} ${each.state}`),
    ).toEqual([
      '电商团队 / 商城 / 前端 running',
      '电商团队 / redis / redis-master running',
      '电商团队 / 商城 / 数据库 off',
      '电商团队 / 商城 / 报表 off',
    ]);
  });

  test('groups by Rainbond’s unique application name, including stopped components without labels', () => {
    const names = parseNames([row('a', '前端'), row('c', '报表')].join('\n'));
    expect(applicationsOf(list(samples.slice(0, 1), { names }))).toMatchObject([{ name: '商城', state: 'running' }]);
    const namesakes = [inRainbond('a'), inRainbond('c', [], {}, 'outlet')];
    expect(applicationsOf(list(namesakes, { names })).map(({ id }) => id)).toEqual(['shop/mall', 'shop/outlet']);
  });

  test('falls back to labels for names when the Rainbond console is unavailable', () => {
    expect(list(samples).map(fullName)).toEqual([
      'shop / mall / web',
      'shop / redis / redis-master',
      'shop / mall / gr12',
    ]);
  });

  test('preserves printable characters in display names and removes line breaks', () => {
    const alphabet = [...'a \'"\\<,商城🛒\t\n'];
    let seed = 7;
    const pick = () => {
      seed = (seed * 48271) % 2147483647;
      return alphabet[seed % alphabet.length];
    };
    for (let length = 0; length < 100; length++) {
      const name = Array.from({ length }, pick).join('');
      expect(parseNames(`noise\n${row('a', name)}\n`).components.get('a')?.component).toBe(
        name.replace(/[\t\n]/g, ' '),
      );
    }
  });
});
