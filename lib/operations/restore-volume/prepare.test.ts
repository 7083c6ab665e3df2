import { beforeEach, expect, test, vi } from 'vitest';
import type { Manifest } from '@/lib/recovery/manifest';
import { placeholder } from '@/lib/runbook/render';
import { goldenInput } from '@/lib/runbook/testing';
import { sampleSource, savedClaim, savedObject } from '../restore-platform/testing/samples';
import { restoreVolume } from './operation';
import { prepareVolumeRestore } from './prepare';

const { plan } = goldenInput('rainbond-three-hosts');
const sample = sampleSource(plan);
let cluster: object | null;
let catalog: Manifest[];
let objects: object;
vi.mock('@/lib/cluster/open-reader', () => ({ askCluster: async () => cluster }));
vi.mock('@/lib/recovery/settings', () => ({ backupSettings: async () => ({ catalog }) }));
vi.mock('../installed-by-kubeadm', () => ({ loadKubeadmCluster: async () => ({ plan, revision: 1 }) }));
vi.mock('../reached-host', () => ({ chosenControlPlane: async () => plan.hosts[0] }));
vi.mock('../restore-platform/saved-objects', () => ({ savedObjects: async () => objects }));

const original = savedClaim('shop/manual7');
const usual = {
  claims: [original, savedClaim('shop/manual9'), savedClaim('rbd-system/rbd-hub')],
  volumes: ['pv-manual7', 'pv-manual9'].map((name) => savedObject('PersistentVolume', name)),
  pods: [savedObject('Pod', 'shop/web', { spec: { volumes: [{ persistentVolumeClaim: { claimName: 'manual7' } }] } })],
  classes: [savedObject('StorageClass', 'longhorn')],
  namespaces: ['shop', 'test', 'kube-system', 'rbd-system'].map((name) => savedObject('Namespace', name)),
  nodes: ['node-1', 'node-2'].map((name) => savedObject('Node', name)),
  quotas: [],
};
beforeEach(() => {
  [catalog, objects] = [sample.catalog, sample.objects];
});

function prepared(form: object, change: object | null = {}) {
  cluster = change && { ...usual, ...change };
  return prepareVolumeRestore('plan', restoreVolume.form.parse(form));
}
const quota = (resource: string, used: string, hard: string, namespace = 'shop') => ({
  quotas: [
    savedObject('ResourceQuota', `${namespace}/team`, {
      status: { used: { [resource]: used }, hard: { [resource]: hard } },
    }),
  ],
});
const claim = (spec: Parameters<typeof savedClaim>[1], metadata = {}) => ({
  claims: [savedClaim('shop/manual7', spec, metadata)],
});
const volume = (spec: object, annotations = {}) => ({
  volumes: [{ metadata: { name: 'pv-manual7', annotations }, spec }],
});
const onSharedDisk = volume(
  { hostPath: { path: '/shared/a' } },
  { 'pv.kubernetes.io/provisioned-by': 'rancher.io/local-path' },
);
const matchExpressions = [{ key: 'kubernetes.io/hostname', operator: 'In', values: ['node-2'] }];
const onDeadNode = volume({ nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions }] } } });
const onNfs = (path: string, other: string, server = 'nas') => ({
  volumes: [...volume({ nfs: { server: 'nas', path } }).volumes, { spec: { nfs: { server, path: other } } }],
});
const emptyExport = {
  metadata: { name: 'pv-manual7', labels: { 'nfs-client-provisioner': 'nfs' } },
  spec: { nfs: { server: 'nas', path: '/srv' } },
};
const classWith = (parameters: object) => ({ classes: [{ ...usual.classes[0], parameters }] });
const terminating = claim({}, { deletionTimestamp: '2026-01-01T00:00:00Z' });
const pending = claim({}, { labels: { 'slipway.io/restore-pending': 'true' } });

test.each<[string, object, object]>([
  ['check create room stop keep load start', {}, {}],
  ['check create room stop keep load start', {}, onSharedDisk],
  ['check create room stop keep load start', {}, claim({ storageClassName: '' })],
  ['check create room stop keep load start', {}, quota('requests.storage', '1Gi', '2048Mi')],
  ['check create room stop keep load start', {}, quota('requests.storage', '1Gi', '1Gi', 'test')],
  ['check room stop load start', { current: 'overwrite' }, quota('requests.storage', '1Gi', '1Gi')],
  ['check room stop load start', { current: 'overwrite' }, pending],
  ['create room load stop swap start', { current: 'replace' }, onDeadNode],
  ['create room load', { destination: 'new' }, {}],
  ['create room load', { destination: 'new', newClaim: 'test/manual7' }, {}],
  ['create room load', { destination: 'new' }, { claims: [], pods: [] }],
  ['check create room stop keep load start', {}, onNfs('/srv/a', '/srv')],
  ['check create room stop keep load start', {}, onNfs('/srv/a', '/srv/ab')],
  ['check create room stop keep load start', {}, onNfs('/srv', '/srv/a', 'other')],
  ['create room load', { destination: 'new' }, onNfs('/srv', '/srv/a')],
  ['create room load', { destination: 'new' }, classWith({ pathPattern: `\${.PVC.namespace}/\${.PVC.name}` })],
  ['create room load', { destination: 'new' }, classWith({ pathPattern: '{{ .PVName }}' })],
  ['create room load', { destination: 'new' }, classWith({ subDir: `\${pv.metadata.name}` })],
  [
    'create room load stop swap start',
    { current: 'replace' },
    { ...pending, ...classWith({ pathPattern: `\${.PVC.name}` }) },
  ],
  ['create room load stop swap start', { current: 'replace' }, terminating],
  ['create room load stop swap start', { volume: 'rbd-system/rbd-hub', current: 'replace' }, {}],
  ['check create room stop keep load start', { volume: 'rbd-system/rbd-hub' }, {}],
  ['create room load', { volume: 'rbd-system/rbd-hub', destination: 'new' }, {}],
  // A pod is waiting for the deleted claim.
  ['create room load stop swap start', { destination: 'new' }, { claims: [] }],
])('a volume restore runs the steps "%s" for the form %j (case %#)', async (actions, form, change) => {
  const { runbook } = await prepared(form, change);
  expect(runbook?.steps.map(({ action }) => action.replace('restore-volume-', '')).join(' ')).toBe(actions);
});

test.each<[string, object, object | null]>([
  ['backup-gone', { backup: 'deleted' }, {}],
  ['not-saved', { volume: 'shop/manual9' }, {}],
  ['terminating', {}, terminating],
  ['terminating', { current: 'overwrite' }, terminating],
  ['no-namespace', { destination: 'new', newClaim: 'rbd-system/a' }, {}],
  ['unreadable', {}, null],
  ['no-claim', {}, { claims: [] }],
  ['no-claim', {}, claim({ volumeMode: 'Block' })],
  ['no-claim', {}, claim({}, { labels: { 'slipway.io/kept-copy': 'true' } })],
  ['no-claim', { destination: 'existing', claim: 'rbd-system/rbd-hub' }, {}],
  ['choose-claim', { destination: 'existing' }, {}],
  ['single-pod', {}, claim({ accessModes: ['ReadWriteOncePod'] })],
  ['unmountable', { current: 'overwrite' }, onDeadNode],
  ['unmountable', {}, { claims: [{ ...original, status: { phase: 'Lost' } }] }],
  ['no-node', {}, volume({ hostPath: { path: '/srv/a' } })],
  ['nothing-to-copy', {}, pending],
  ['old-folder', {}, { ...pending, ...classWith({ pathPattern: `\${.PVC.name}` }) }],
  ['contains-volumes', {}, onNfs('/srv', '/srv/a')],
  ['contains-volumes', { current: 'overwrite' }, onNfs('/srv/', '/srv/a/b')],
  ['contains-volumes', { current: 'replace' }, onNfs('/', '/a')],
  ['contains-volumes', {}, { volumes: [emptyExport] }],
  ['no-class', {}, { classes: [] }],
  // The example in the NFS provisioner's README. A safety copy would get the folder of the whole namespace.
  ['no-class', {}, classWith({ pathPattern: `\${.PVC.namespace}/\${.PVC.annotations.nfs.io/storage-path}` })],
  ['no-class', { current: 'replace' }, classWith({ pathPattern: `\${.PVC.labels.name}` })],
  ['no-class', { destination: 'new' }, classWith({ subdir: `\${pvc.metadata.namespace}` })],
  ['quota', {}, quota('requests.storage', '1Gi', '2047Mi')],
  ['quota', { destination: 'new' }, quota('count/persistentvolumeclaims', '2', '2')],
  ['quota', { current: 'replace' }, quota('longhorn.storageclass.storage.k8s.io/persistentvolumeclaims', '2', '2')],
  ['exists', { destination: 'new', newClaim: 'manual9' }, {}],
  ['exists', {}, { claims: [original, savedClaim('shop/manual7-before-restore-1')] }],
  [
    'leftover',
    { current: 'replace' },
    {
      claims: [
        original,
        savedClaim('shop/manual7-restoring-f50746', {}, { labels: { 'slipway.io/kept-copy': 'true' } }),
      ],
    },
  ],
  ['bad-name', { destination: 'new', newClaim: 'My claim' }, {}],
  ['bad-name', { destination: 'new', newClaim: 'a/shop/b' }, {}],
  ['no-namespace', { destination: 'new', newClaim: 'gone/a' }, {}],
  ['no-namespace', { destination: 'new', newClaim: 'kube-system/a' }, {}],
])('refuses a volume restore with the code %s for the form %j (case %#)', async (code, form, change) => {
  expect(await prepared(form, change)).toMatchObject({ runbook: null, why: { code } });
});

test('refuses a volume restore if no readable backup contains an application volume', async () => {
  objects = { problem: 'unreachable' };
  expect((await prepared({ destination: 'new' }, { claims: [] })).why?.code).toBe('unreadable-backup');
  catalog = [{ ...sample.backup, volumes: [] }];
  expect((await prepared({})).why?.code).toBe('no-volumes');
  catalog = [];
  expect((await prepared({})).why?.code).toBe('no-backup');
});

test.each([
  { destination: 'existing', claim: 'shop/manual9' },
  { destination: 'new', newClaim: 'trial' },
])('restoring to %j reads the backup without accessing the original claim', async (form) => {
  const { runbook } = await prepared(form);
  expect([...new Set(JSON.stringify(runbook).match(/\w*manual7/g))]).toEqual(['volume_shop_manual7']);
});

test('uses the last good copy of a volume missing from a partial backup, and notes this in the review', async () => {
  const missing: Manifest['missing'] = [{ what: 'volume', name: 'shop/manual7', why: 'failed', detail: '' }];
  catalog = [{ ...sample.backup, id: 'partial', at: 1, volumes: [], parts: {}, missing }, sample.backup];
  const sections = await (await prepared({ backup: 'partial' })).sections?.();
  expect(JSON.stringify(sections)).toMatch(/gaps\.older.*methods\.live/);
});

test('a replaced claim keeps its annotations, as plain text', async () => {
  const annotations = { note: '@{secret:a}', 'pv.kubernetes.io/bind-completed': 'yes' };
  const { runbook } = await prepared({ current: 'replace' }, claim({}, { annotations }));
  const act = runbook?.steps.find(({ action }) => action === 'restore-volume-swap')?.act ?? '';
  expect(JSON.parse(/^manifest='(.*)'$/m.exec(act)?.[1] ?? '').metadata.annotations).toEqual({ note: '@{secret:a}' });
  expect(act.match(placeholder)).toBeNull();
});

test('a second volume replacement does not reuse the first replacement’s volume', async () => {
  const labelOf = async (volumeName: string) =>
    /swap_id='?(\w{32})/.exec(JSON.stringify(await prepared({ current: 'replace' }, claim({ volumeName }))))?.[1];
  expect(await labelOf('pv-first')).not.toBe(await labelOf('pv-second'));
});

test('refuses a copy that Longhorn can’t allocate, but still overwrites', async () => {
  const allocated = {
    classes: [{ ...usual.classes[0], provisioner: 'driver.longhorn.io' }],
    longhorn: { disks: [{ node: 'node-1', eligible: true, spare: 2 ** 40, unallocated: 0 }], volumes: [] },
  };
  expect((await prepared({}, allocated)).why?.code).toBe('allocated');
  expect((await prepared({ current: 'overwrite' }, allocated)).runbook).toBeTruthy();
});
