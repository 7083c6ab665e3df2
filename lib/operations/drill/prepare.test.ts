import { execFileSync } from 'node:child_process';
import { expect, test, vi } from 'vitest';
import { healthOf } from '@/lib/cluster/health/health';
import type { Problem } from '@/lib/cluster/health/problem';
import { disk, mysqlGroupSamplePlan, sampleClusterView } from '@/lib/cluster/health/testing';
import { successfulReading } from '@/lib/cluster/reading';
import { goldenInput } from '@/lib/runbook/testing';
import { drill } from './operation';
import { predictNow } from './predict-now';
import { prepareDrill } from './prepare';
import { sampleComponentOnHost } from './testing/component';

const { plan, facts } = goldenInput('rainbond-three-hosts');
const url = "http://shop.test/it's";
const usual = {
  plan,
  install: 'succeeded',
  ok: true,
  ill: [] as string[],
  whole: true,
  problems: [] as Problem[],
  backedUp: true,
  shopOn: 'node-1',
};
let state = usual;
vi.mock('@/lib/store/plans', () => ({ getPlan: async () => ({ document: state.plan, revision: 1 }) }));
vi.mock('@/lib/store/facts', () => ({ factsOf: async () => facts }));
vi.mock('@/lib/recovery/last-good-backup', () => ({
  lastGoodBackup: async () => (state.backedUp ? { at: Date.now() } : null),
}));
vi.mock('@/lib/cluster/installed', () => ({
  madeCluster: async () => ({ installed: { plan: state.plan, revision: 1, state: state.install, fixes: [] } }),
}));
vi.mock('@/lib/cluster/cluster-now', () => ({
  readCurrentHealth: async () => ({ whole: state.whole, problems: state.problems }),
  readCurrentApplications: async () => [
    sampleComponentOnHost(state.shopOn, 'shop', {}, { urls: ['http://shop.test'] }),
  ],
}));
vi.mock('../upgrade-kubernetes/inspect', () => ({
  readCluster: async () => ({ ok: state.ok, problem: '', look: { ill: state.ill, drains: {} } }),
}));

function prepare(form: object, change: Partial<typeof usual> = {}) {
  state = { ...usual, ...change };
  return prepareDrill('plan', drill.form.parse({ only: 'node-1', accept: 'yes', ...form }));
}

test.each<[string, object, Partial<typeof usual>]>([
  ['unfinished', {}, { install: 'failed' }],
  ['unasked', {}, { ok: false }],
  ['unhealthy', {}, { ill: ['node-2'] }],
  ['not-whole', {}, { whole: false }],
  ['single-point', {}, { plan: { ...plan, hosts: plan.hosts.slice(0, 2) } }],
  ['risks', { accept: 'no' }, { backedUp: false }],
  ['bad-url', { urls: 'shop' }, {}],
  ['no-entry', { urls: url }, { plan: goldenInput('three-hosts-debian').plan }],
])('refuses a drill with %s', async (code, form, change) => {
  expect(await prepare(form, change)).toMatchObject({ refused: { code: 'not-compiled' }, why: { code } });
});

test('a moved pod changes the review and the prediction, but not the runbook', async () => {
  const on = async (shopOn: string) => {
    const { runbook, sections } = await prepare({ urls: url }, { shopOn });
    const { predicts, read = '' } = runbook?.steps[0]?.outputs[0] ?? {};
    const predicted = predicts && (await predictNow('plan', predicts));
    return { runbook, read, predicted, review: JSON.stringify(await sections?.()) };
  };
  const [there, elsewhere] = [await on('node-1'), await on('node-2')];
  expect(there.runbook).toEqual(elsewhere.runbook);
  expect(there.review).toContain('review.applications.effects.moves');
  expect(elsewhere.review).toContain('review.applications.none');
  expect(there.predicted).toBe(`59 {"url":"${url}","components":["team / shop"]}`);
  expect(elsewhere.predicted).toMatch(/^0 /);
  expect(execFileSync('bash', ['-c', there.read], { encoding: 'utf8' })).toBe(
    `unknown {"url":"${url}","components":[]}\n`,
  );
});

test.each([
  ['node-1', 70, 90, undefined],
  ['node-1', 89, 90, undefined],
  ['node-1', 90, 90, 'disks-full'],
  ['node-1', 80, 75, 'disks-full'],
  ['node-2', 95, 90, undefined],
])('with the disk of %s at %i of %i percent, the refusal for node-1 is %s', async (host, used, limitPercent, code) => {
  const readings = {
    storage: successfulReading(
      { state: 'up' as const, found: '', limitPercent, disks: { [host]: { used, of: 100 } } },
      0,
    ),
    filesystems: successfulReading([disk(host, used)], 0),
  };
  const cluster = { planId: 'p', plan: { ...mysqlGroupSamplePlan, storage: plan.storage } };
  const view = sampleClusterView({ plan: cluster.plan, readings });
  const { whole, problems } = healthOf({ ...cluster, view, now: 0, operationLink: () => null });
  expect(problems.map(({ kind }) => kind).sort()).toEqual(['capability-degraded', 'disk']);
  expect((await prepare({}, { whole, problems })).why?.code).toBe(code);
});
