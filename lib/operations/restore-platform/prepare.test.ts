import { afterAll, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { withRelease } from '@/lib/plan/releases/with-release';
import { planSchema } from '@/lib/plan/schema';
import type { Manifest } from '@/lib/recovery/manifest';
import type { SavedObject } from '@/lib/recovery/objects';
import { changeBackupSettings, createBackupSettings } from '@/lib/recovery/settings';
import { compile } from '@/lib/runbook/compile';
import { goldenBundle, goldenInput } from '@/lib/runbook/testing';
import { createPlan, getPlan } from '@/lib/store/plans';
import { type TestDatabase, testDatabase } from '@/lib/store/testing';
import type { Review } from '../install/load-review';
import { refusal } from '../prepared';
import { restorePlatform } from './operation';
import { prepareRestoreFromReview } from './prepare';
import { offersRestore } from './progress';
import { sampleSource, savedObject } from './testing/samples';

const { plan, facts } = goldenInput('rainbond-three-hosts');
const runbook = compile(plan, facts, goldenBundle('rainbond-three-hosts'));
const sample = sampleSource(plan);
let objects: SavedObject[] | { problem: string };
let oldClusterRuns: boolean;
vi.mock('./saved-objects', () => ({ savedObjects: async () => objects }));
vi.mock('./old-cluster', () => ({
  findOldClusterConflict: async () => (oldClusterRuns ? refusal('old-cluster') : null),
}));

let database: TestDatabase;
let planId: string;
const setBackup = (change: Partial<Manifest>) =>
  changeBackupSettings(planId, { catalog: [{ ...sample.backup, ...change }] });
beforeAll(async () => {
  database = await testDatabase();
  ({ planId } = await createPlan({ document: plan, userId: 'test' }));
  await createBackupSettings(planId, plan.name);
});
afterAll(() => database.close());
beforeEach(async () => {
  [objects, oldClusterRuns] = [sample.objects, false];
  await database.db.run.deleteMany();
  await setBackup({});
});

async function outcome({ document = plan, form = {}, findings = [] as Review['findings'] } = {}) {
  const stored = { ...(await getPlan(planId)), document };
  const empty = {
    report: null,
    artifacts: null,
    sha256: '',
    before: null,
    changes: [],
    fixes: [],
    beyond: null,
    refused: null,
  };
  const { refused, why } = await prepareRestoreFromReview(
    { ...empty, stored, facts, findings, runbook },
    restorePlatform.form.parse(form),
  );
  return refused ? why?.code : 'runs';
}
let number = 0;
async function record(kind: string, state: string, action = 'verify-nodes') {
  const attempts = { create: [{ stepId: `${action}/node-1`, number: 1, state, startedAt: new Date() }] };
  const run = { planId, number: ++number, planRevision: 1, runbookSha256: '', createdBy: 'test', runbook: {} };
  await database.db.run.create({ data: { ...run, kind, state, attempts } });
}

test.each([
  ['install', 'succeeded', 'verify-nodes', 'installed'],
  ['install', 'failed', 'verify-nodes', 'installed'],
  ['restore-platform', 'succeeded', 'restore-namespaces', 'installed'],
  ['restore-platform', 'failed', 'restore-namespaces', 'resume'],
  ['restore-platform', 'failed', 'verify-nodes', 'runs'],
])(
  'after a %s run that %s at %s, preparing a restore returns %s until a reset succeeds',
  async (kind, state, action, expected) => {
    await record(kind, state, action);
    await record('reset', 'failed');
    expect([await outcome(), await offersRestore(planId)]).toEqual([expected, expected !== 'installed']);
    await record('reset', 'succeeded');
    expect([await outcome(), await offersRestore(planId)]).toEqual(['runs', true]);
  },
);

test('refuses a backup that is deleted, unreadable or without its databases', async () => {
  expect(await outcome({ form: { backup: 'deleted' } })).toBe('backup-gone');
  objects = { problem: 'unreachable' };
  expect(await outcome()).toBe('unreadable-backup');
  await setBackup({ missing: [{ what: 'mysql', name: '', why: 'failed', detail: '' }] });
  expect(await outcome()).toBe('incomplete');
  await changeBackupSettings(planId, { catalog: [] });
  expect([await outcome(), await offersRestore(planId)]).toEqual(['no-backup', false]);
});

test.each([
  ['needs-database', { database: { kind: 'external' } }],
  ['other-rainbond', { rainbond: { kind: 'none' } }],
  ['other-rainbond', withRelease(plan, '6.8.0')],
  ['not-ours', { kubernetes: { distribution: 'existing' } }],
])('refuses a changed plan with %s', async (code, change) => {
  expect(await outcome({ document: planSchema.parse({ ...plan, ...change }) })).toBe(code);
});

test('refuses to restore Slipway-managed MySQL from a backup without a dump', async () => {
  const { 'mysql.sql.gz': _, ...parts } = sample.backup.parts;
  await setBackup({ parts });
  expect(await outcome()).toBe('needs-external');
});

test('refuses while a finding blocks the install, or the old cluster runs', async () => {
  const findings = [{ id: 'plan.storage.room', severity: 'block', hosts: [], values: {} }];
  expect(await outcome({ findings: findings as unknown as Review['findings'] })).toBe('blocked');
  oldClusterRuns = true;
  expect(await outcome()).toBe('old-cluster');
});

test.each(['6.9.8', '6.10.1'])(
  'requires Rainbond %s after a full or partial self-upgrade to that release',
  async (release) => {
    const images = ['rbd-mq:v6.9.3-release', `rbd-api:v${release}-release`, 'mysql:8.0.19'];
    objects = [
      savedObject('RainbondCluster', 'rbd-system/cluster', { spec: { installVersion: 'v6.9.3-release' } }),
      ...images.map((image) =>
        savedObject('RbdComponent', 'rbd-system/a', { spec: { image: `hub.example:5000/${image}` } }),
      ),
    ];
    expect([await outcome(), await outcome({ document: withRelease(plan, release) })]).toEqual([
      'other-rainbond',
      'runs',
    ]);
  },
);

test('refuses data that may not fit, until the warning is accepted', async () => {
  const parts = Object.entries(sample.backup.parts).map(([name, part]) => [name, { ...part, bytes: 1e13 }]);
  await setBackup({ parts: Object.fromEntries(parts) });
  expect([await outcome(), await outcome({ form: { accept: 'yes' } })]).toEqual(['risks', 'runs']);
});

test.each([
  ['old-folders', 'nas'],
  ['runs', 'plain'],
  ['runs', 'new'],
])('returns %s if the plan uses the existing StorageClass %s', async (code, name) => {
  objects = [
    savedObject('StorageClass', 'nas', { parameters: { pathPattern: `\${.PVC.namespace}/\${.PVC.name}` } }),
    savedObject('StorageClass', 'plain'),
  ];
  const document = planSchema.parse({ ...plan, storage: { kind: 'storage-class', name } });
  expect(await outcome({ document, form: { accept: 'yes' } })).toBe(code);
});
