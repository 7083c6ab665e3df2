import { expect, test } from 'vitest';
import type { Plan } from '@/lib/plan/schema';
import type { Manifest } from '@/lib/recovery/manifest';
import { objectsOfStage, type SavedObject } from '@/lib/recovery/objects';
import { goldenInput } from '@/lib/runbook/testing';
import { gib } from '../volumes/claim-spec';
import { exceedsCapacity, storageDemands } from './capacity';
import { replacedClasses, restoredClaims, restoredStorage, type Source } from './claims';
import { operatorManagedWorkloads } from './operators';
import { restoreSections } from './sections';
import { sampleSource, savedClaim, savedObject } from './testing/samples';

const { plan: longhorn, facts } = structuredClone(goldenInput('rainbond-three-hosts'));
for (const host of Object.values(facts))
  if (host)
    host.filesystems = [
      { mount: '/', device: '/dev/vda', type: 'ext4', sizeBytes: 500 * gib, availableBytes: 450 * gib },
    ];
const local: Plan = { ...longhorn, storage: { kind: 'built-in' } };
const sample = sampleSource(longhorn);

/** Builds a backup that contains data for every claim in `objects`. */
function sourceOf(objects: SavedObject[], bytes = 1): Source {
  const volumes = objects
    .filter(({ kind }) => kind === 'PersistentVolumeClaim')
    .map(({ metadata: { namespace = '', name } }) => ({ namespace, claim: name, use: 'live' as const }));
  const part = { snapshot: '0'.repeat(8), bytes, files: true as const };
  const parts = Object.fromEntries(volumes.map(({ namespace, claim }) => [`volume_${namespace}_${claim}`, part]));
  return { ...sample, objects, backup: { ...sample.backup, volumes, parts } };
}
function created(plan: Plan, source: Source): SavedObject[] {
  const storage = restoredStorage(source, restoredClaims(plan, source));
  return JSON.parse(
    JSON.stringify(objectsOfStage(source.objects, 'definitions', replacedClasses(plan, source), storage)),
  );
}
const withStatic = (spec: SavedObject['spec']) =>
  sourceOf([
    savedObject('PersistentVolume', 'pv-a', { spec }),
    savedClaim('shop/a', { storageClassName: '', selector: {} }),
  ]);
const pending = { 'slipway.io/restore-pending': 'true' };
const workload = (name: string, templates: string[], more: Partial<SavedObject> = {}, metadata = {}) =>
  savedObject(
    'StatefulSet',
    `shop/${name}`,
    {
      apiVersion: 'apps/v1',
      spec: { template: {}, volumeClaimTemplates: templates.map((name) => ({ metadata: { name } })) },
      ...more,
    },
    metadata,
  );

test.each([
  ['local-path', 'ReadWriteOnce', '1Gi', local, 1],
  ['longhorn', 'ReadWriteMany', '1Gi', longhorn, 0.8 * gib],
  ['longhorn', 'ReadWriteMany', '15Gi', longhorn, 12 * gib],
])(
  'restores a shared 1Gi claim with class %s, access mode %s and size %s',
  (storageClassName, mode, storage, plan, bytes) => {
    const [claim] = created(plan, sourceOf([savedClaim('shop/a')], bytes));
    expect(claim?.spec).toEqual({ storageClassName, accessModes: [mode], resources: { requests: { storage } } });
    expect(claim?.metadata.labels).toEqual(pending);
  },
);

test('a second Longhorn class is replaced only where the plan has no Longhorn', () => {
  const source = sourceOf([
    savedObject('StorageClass', 'ssd', { provisioner: 'driver.longhorn.io' }),
    savedClaim('shop/a', { storageClassName: 'ssd' }),
  ]);
  expect([longhorn, local].map((plan) => created(plan, source).at(-1)?.spec?.storageClassName)).toEqual([
    'ssd',
    'local-path',
  ]);
});

test.each([{ hostPath: { path: '/srv/a' } }, { local: { path: '/srv/a' } }])(
  'pins the static volume %j to the host that its data is restored on',
  (spec) => {
    const source = withStatic(spec);
    expect(restoredClaims(longhorn, source)).toMatchObject([{ data: 'load', folder: '/srv/a', node: 'node-1' }]);
    const [volume, claim] = created(longhorn, source);
    expect(JSON.stringify(volume?.spec?.nodeAffinity)).toContain('["node-1"]');
    expect(claim).toMatchObject({ metadata: { labels: pending }, spec: { volumeName: 'pv-a' } });
  },
);

test.each([
  [{ csi: { driver: 'driver.longhorn.io' } }, false],
  [{ csi: { driver: 'rook-ceph.cephfs.csi.ceph.com' } }, false],
  [{ nfs: { server: '10.0.0.11' } }, false],
  [{ nfs: { server: 'nas.example' } }, true],
  [{ hostPath: { path: '/mnt/nas' } }, true],
])('replaces the static volume %j with a provisioned volume (rehearsal: %s)', (spec, rehearsal) => {
  expect(created(longhorn, { ...withStatic(spec), rehearsal }).map((each) => each.spec)).toEqual([
    { storageClassName: 'longhorn', accessModes: ['ReadWriteMany'], resources: { requests: { storage: '1Gi' } } },
  ]);
});

test('reattaches an external volume without restoring its data or blocking its use', () => {
  const source = withStatic({ nfs: { server: 'nas.example' } });
  expect(restoredClaims(longhorn, source).map(({ data, copy }) => [data, copy])).toEqual([['external', undefined]]);
  expect(created(longhorn, source).map(({ metadata }) => metadata.labels)).toEqual([{}, {}]);
});

const byClaimName = { pathPattern: `\${.PVC.namespace}/\${.PVC.name}` };
const withClass = (parameters: Record<string, string>, storageClassName = 'nas', claim = 'shop/a') =>
  sourceOf([savedObject('StorageClass', storageClassName, { parameters }), savedClaim(claim, { storageClassName })]);

test.each<Record<string, string>>([byClaimName, { subDir: `\${pvc.metadata.name}` }])(
  'blocks a claim instead of overwriting its old folder if its class has %j',
  (parameters) => {
    const source = withClass(parameters);
    const claims = restoredClaims(longhorn, source);
    expect(claims).toMatchObject([{ data: 'old-folder', copy: undefined }]);
    expect(created(longhorn, source).at(-1)).toMatchObject({
      metadata: { labels: pending },
      spec: { storageClassName: 'nas' },
    });
    expect(restoreSections(longhorn, source, claims, [], null).flatMap(({ lines }) => lines)).toContainEqual({
      text: 'storage.old-folder',
      values: { claims: ['shop/a'] },
    });
  },
);

test.each([
  ['its class has an empty pattern', 'nas', withClass({ pathPattern: '' })],
  ['the pattern has the volume’s name', 'nas', withClass({ subDir: `\${pv.metadata.name}` })],
  ['the install creates its class', 'longhorn', withClass(byClaimName, 'longhorn')],
  ['the install creates the claim', 'nas', withClass(byClaimName, 'nas', 'rbd-system/rbd-hub')],
  ['a rehearsal replaces its class', 'longhorn', { ...withClass(byClaimName), rehearsal: true }],
])('loads a claim that gets a new folder because %s', (_, storageClassName, source) => {
  expect(restoredClaims(longhorn, source)).toMatchObject([{ data: 'load', spec: { storageClassName } }]);
});

test('restores a missing volume from the cluster’s latest earlier backup, or blocks it if no copy exists', () => {
  const objects = [savedClaim('shop/a'), savedClaim('shop/excluded')];
  const full = sourceOf(objects).backup;
  const missing: Manifest['missing'] = [{ what: 'volume', name: 'shop/a', why: 'failed', detail: '' }];
  const backup = { ...sourceOf([]).backup, at: 10, missing };
  const catalog = [...[1, 5, 20].map((at) => ({ ...full, at })), { ...full, at: 9, api: { ...full.api, ca: 'other' } }];
  const source = { ...sample, backup, catalog, objects: [...objects, savedClaim('shop/unbound', { volumeName: '' })] };
  expect(restoredClaims(longhorn, source).map(({ data, copy }) => copy?.backup.at ?? data)).toEqual([
    5,
    'missing',
    'none',
  ]);
  expect(created(longhorn, source).map(({ metadata }) => metadata.labels)).toEqual([pending, pending, {}]);
});

test('on local storage, a pod’s volumes share a host and replicas are spread', () => {
  const claims = ['data-db-0', 'data-db-1', 'log-db-0', 'log-db-1'].map((name) => savedClaim(`shop/${name}`));
  const source = sourceOf([...claims, workload('db', ['data', 'log'])]);
  expect(restoredClaims(local, source).map(({ node }) => node)).toEqual(['node-1', 'node-2', 'node-1', 'node-2']);
});

test.each([
  [[], local, savedClaim('shop/a'), gib],
  [['data'], local, savedClaim('shop/a'), 9000 * gib],
  [[], longhorn, savedClaim('shop/a'), gib],
  [['requests'], longhorn, savedClaim('shop/a', { resources: { requests: { storage: '90Ti' } } }), gib],
  [['data', 'rainbond'], longhorn, savedClaim('rbd-system/rbd-hub'), 9000 * gib],
])('capacity check %# reports the shortages %j', (kinds, plan, claim, bytes) => {
  const demands = storageDemands(plan, facts, restoredClaims(plan, sourceOf([claim], bytes)));
  expect(demands.filter(exceedsCapacity).map(({ kind }) => kind)).toEqual(kinds);
});

test('a restore waits for operator-managed workloads and claims that were active at backup time', () => {
  const owned = { ownerReferences: [{ kind: 'Cluster', controller: true }] };
  const status = { readyReplicas: 1 };
  const source = sourceOf([
    workload('db', ['data'], { apiVersion: 'workloads.kubeblocks.io/v1', kind: 'InstanceSet', status }, owned),
    workload('queue', [], { status }, owned),
    workload('crashing', ['data'], {}, owned),
    workload('plain', [], { status }),
    ...['data-db-0', 'data-crashing-0', 'postgres-1'].map((name) => savedClaim(`shop/${name}`, {}, owned)),
    savedClaim('shop/of-a-bare-pod'),
  ]);
  expect(operatorManagedWorkloads(source.objects, restoredClaims(longhorn, source))).toEqual([
    'shop instanceset.workloads.kubeblocks.io/db data-db-0',
    'shop statefulset.apps/queue',
    'shop claim/postgres-1 postgres-1',
  ]);
});

test('Terminating claims and volumes are restored as ordinary ones, except in a Terminating namespace', () => {
  const deleted = { deletionTimestamp: '2026-01-01T00:00:00Z' };
  const source = sourceOf([
    savedObject('Namespace', 'leaving', {}, deleted),
    savedObject('PersistentVolume', 'pv-static', { spec: { hostPath: { path: '/srv/a' } } }, deleted),
    ...['shop/data', 'shop/static', 'leaving/old'].map((name) => savedClaim(name, {}, deleted)),
  ]);
  expect(restoredClaims(longhorn, source).map(({ claim, data }) => `${claim} ${data}`)).toEqual([
    'data load',
    'static load',
  ]);
  const objects = created(longhorn, source);
  expect(objects.map(({ metadata }) => metadata.name)).toEqual(['pv-static', 'data', 'static']);
  expect(JSON.stringify(objects)).not.toContain('deletionTimestamp');
});
