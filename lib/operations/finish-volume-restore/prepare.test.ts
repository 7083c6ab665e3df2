import type { V1PersistentVolumeClaim } from '@kubernetes/client-node';
import { afterAll, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { runWith } from '@/lib/runbook/kubernetes/testing/host';
import type { Runbook } from '@/lib/runbook/runbook';
import { goldenInput } from '@/lib/runbook/testing';
import { createPlan } from '@/lib/store/plans';
import { type TestDatabase, testDatabase } from '@/lib/store/testing';
import { compilePlatformBackup } from '../back-up-platform/compile';
import { sampleManifest } from '../back-up-platform/testing/samples';
import { sampleVolumeRestore } from '../restore-platform/testing/samples';
import { restoreVolume } from '../restore-volume/operation';
import { prepareVolumeRestore } from '../restore-volume/prepare';
import { classifyVolumes } from '../volumes/inspect';
import { compileFinishVolumeRestore } from './compile';
import { prepareFinishVolumeRestore } from './prepare';

const { plan } = goldenInput('rainbond-three-hosts');
const host = plan.hosts[0] ?? expect.fail('no host');
let claims: V1PersistentVolumeClaim[];
vi.mock('@/lib/cluster/open-reader', () => ({ askCluster: async () => ({ claims, volumes: [], pods: [] }) }));
vi.mock('../installed-by-kubeadm', () => ({ loadKubeadmCluster: async () => ({ plan, revision: 1 }) }));
vi.mock('../reached-host', () => ({ chosenControlPlane: async () => host }));
vi.mock('../restore-platform/chosen-backup', () => ({ chosenBackup: async () => ({ backup: sampleManifest(plan) }) }));

let database: TestDatabase;
let planId: string;
beforeAll(async () => {
  database = await testDatabase();
  ({ planId } = await createPlan({ document: plan, userId: 'test' }));
});
afterAll(() => database.close());
beforeEach(async () => {
  await database.db.run.deleteMany();
  claims = [{ metadata: { namespace: 'shop', name: 'manual7' }, status: { phase: 'Bound' } }];
});

const order = (copy: string, namespace = 'shop') => ({ plan, host, copy, volume: { namespace, claim: 'manual7' } });
const restore = (copy: string) => sampleVolumeRestore(order(copy));
function addCopy(name: string, load?: string, complete = true) {
  const labels = { 'slipway.io/kept-copy': 'manual7' };
  const annotations = {
    ...labels,
    'slipway.io/copy-complete': `${complete}`,
    ...(load && { 'slipway.io/load': load }),
  };
  claims.push({
    metadata: { namespace: 'shop', name, labels, annotations, creationTimestamp: new Date(claims.length) },
  });
}
let number = 0;
async function record(runbook: Runbook, ...states: string[]) {
  const stepId = runbook.steps.find(({ action }) => /-(load|rollback)$/.test(action))?.id ?? '';
  const create = states.map((state, at) => ({ stepId, number: at + 1, state, startedAt: new Date() }));
  const run = { planId, number: ++number, planRevision: 1, kind: runbook.kind, runbookSha256: '', createdBy: 'test' };
  await database.db.run.create({ data: { ...run, state: 'failed', runbook: runbook as object, attempts: { create } } });
}
/** The outcomes of keeping the restored data, and of rolling back. */
const outcomes = (copy: string) =>
  Promise.all(
    (['restored', 'previous'] as const).map(async (keep) => {
      const { runbook, why } = await prepareFinishVolumeRestore(planId, { copy: `shop/${copy}`, keep });
      return runbook ? 'runs' : why?.code;
    }),
  );

test.each([
  ['finished', true, ['runs', 'runs']],
  ['unfinished', true, ['unfinished', 'runs']],
  [undefined, true, ['unconfirmed', 'runs']],
  [undefined, false, ['runs', 'incomplete']],
])(
  'with a safety copy marked %s (complete: %s), finish and rollback result in %j',
  async (load, complete, expected) => {
    addCopy('copy-1', load, complete);
    expect(await outcomes('copy-1')).toEqual(expected);
  },
);

test.each([
  [['failed'], 'unfinished'],
  [['cancelled'], 'unfinished'],
  [['failed', 'succeeded'], 'runs'],
])('finishing an earlier release’s restore with the attempts %j results in %s', async (states, expected) => {
  addCopy('copy-1');
  await record(restore('copy-1'), ...states);
  await record(compileFinishVolumeRestore(order('copy-1', 'other'), true), 'succeeded');
  expect(await outcomes('copy-1')).toEqual([expected, 'runs']);
});

test('keeps a required safety copy and offers no rollback if the original claim is missing', async () => {
  claims = [];
  addCopy('copy-1', 'unfinished');
  expect(await outcomes('copy-1')).toEqual(['no-claim', 'no-claim']);
});

test('refuses to finish a volume restore without a safety copy', async () => {
  expect(await outcomes('copy-1')).toEqual(['no-copy', 'no-copy']);
});

test('an older copy is not deleted while a later overwrite is unfinished', async () => {
  const labels = { 'slipway.io/restore-pending': 'true' };
  claims = [{ metadata: { namespace: 'shop', name: 'manual7', labels }, status: { phase: 'Bound' } }];
  addCopy('copy-1', 'finished');
  expect(await outcomes('copy-1')).toEqual(['pending', 'runs']);
});

test('an interrupted volume rollback must be repeated before the restore can finish', async () => {
  addCopy('copy-1');
  await record(restore('copy-1'), 'succeeded');
  await record(compileFinishVolumeRestore(order('copy-1'), true), 'failed');
  expect(await outcomes('copy-1')).toEqual(['unfinished', 'runs']);
});

test('after two failed restores, only the first safety copy allows rollback until a restore succeeds', async () => {
  for (const copy of ['copy-1', 'copy-2']) {
    addCopy(copy);
    await record(restore(copy), 'failed');
  }
  expect(await outcomes('copy-1')).toEqual(['unfinished', 'runs']);
  expect(await outcomes('copy-2')).toEqual(['unfinished', 'unfinished']);
  await record(restore('copy-3'), 'succeeded');
  expect(await outcomes('copy-1')).toEqual(['runs', 'runs']);
});

test('a partly restored volume blocks another restore, and is backed up from its safety copy', async () => {
  addCopy('copy-1', 'unfinished');
  expect((await prepareVolumeRestore(planId, restoreVolume.form.parse({ volume: 'shop/manual7' }))).why?.code).toBe(
    'unfinished',
  );
  const remote = { location: '/mnt', ...classifyVolumes({ claims, volumes: [], pods: [] }) };
  const { steps } = compilePlatformBackup({ plan, host, remote, keep: { backups: 1, snapshots: 1 } });
  expect(steps.find(({ action }) => action === 'back-up-volume')?.transfer).toMatchObject({
    parts: ['volume_shop_manual7'],
    claims: ['copy-1'],
  });
});

test('a restore or rollback is marked unfinished before it writes, and finished in the next step', () => {
  for (const { steps } of [restore('copy-1'), compileFinishVolumeRestore(order('copy-1'), true)]) {
    const at = steps.findIndex(({ action }) => /-(load|rollback)$/.test(action));
    const kubectl = '[[ $* != *annotate* ]] || echo "$*"';
    const marks = steps.slice(at, at + 2).map(({ act }) => runWith({ kubectl }, act).said.match(/load=\w+/g));
    expect(marks).toEqual([['load=unfinished'], ['load=finished']]);
  }
});

test.each([
  ['unfinished', 1],
  ['finished', 0],
])('with a safety copy marked %s, each step that finishes the restore exits with %i', (mark, code) => {
  const kubectl = `[[ $* != *annotations* ]] || echo ${mark}`;
  const { steps } = compileFinishVolumeRestore(order('copy-1'), false);
  expect(steps.map(({ act }) => runWith({ kubectl }, act).exitCode)).toEqual([code, code]);
});
