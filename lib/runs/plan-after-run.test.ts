import { afterAll, beforeAll, expect, it } from 'vitest';
import { samplePlan, withRainbond } from '@/lib/plan/samples';
import type { Plan } from '@/lib/plan/schema';
import { type TestDatabase, testDatabase } from '@/lib/store/testing';
import { TestRun } from './testing';
import { fakeRunbook } from './testing/fake-runbook';

let database: TestDatabase;
beforeAll(async () => {
  database = await testDatabase();
}, 120_000);
afterAll(() => database.close());

const plan = samplePlan();
const [gone = '', ...others] = plan.hosts.map(({ name }) => name);

/** Creates a host removal run. `later` are plan revisions saved after it was compiled. */
async function removal(...later: Plan[]): Promise<TestRun> {
  const run = await new TestRun(database.pool).create(fakeRunbook([{ id: 'a' }], { removes: [gone] }));
  await database.pool.query('UPDATE plan_revision SET document = $2 WHERE plan_id = $1', [run.planId, plan]);
  for (const [index, document] of later.entries())
    await database.pool.query(
      `INSERT INTO plan_revision (plan_id, number, document, created_by) VALUES ($1, $2, $3, 'test')`,
      [run.planId, index + 2, document],
    );
  await database.pool.query('UPDATE plan SET revision = $2 WHERE id = $1', [run.planId, later.length + 1]);
  return run;
}

async function after({ planId, runId }: TestRun) {
  const { rows } = await database.pool.query<{ revision: number; runRevision: number; document: Plan }>(
    `SELECT plan.revision, run.plan_revision AS "runRevision", revision.document
     FROM plan JOIN run ON run.id = $2 JOIN plan_revision revision ON revision.plan_id = plan.id AND revision.number = plan.revision
     WHERE plan.id = $1`,
    [planId, runId],
  );
  const [row] = rows;
  return { ...row, hosts: row?.document.hosts.map(({ name }) => name) };
}

it('a successful removal creates a revision without the host and links the run to it', async () => {
  const run = await removal();
  expect(await run.drive()).toMatchObject({ state: 'succeeded' });
  expect(await after(run)).toMatchObject({ revision: 2, runRevision: 2, hosts: others });
});

it('preserves unapplied plan edits made during the run', async () => {
  const run = await removal({ ...plan, name: 'renamed' });
  expect(await run.drive()).toMatchObject({ state: 'succeeded' });
  expect(await after(run)).toMatchObject({ revision: 3, runRevision: 1, hosts: others, document: { name: 'renamed' } });
});

it('leaves the plan unchanged if the removal fails or the plan no longer has the host', async () => {
  const failing = await removal();
  failing.hosts.scripts.set('verify a', { exitCode: 1, stdout: 'still a node\n' });
  expect(await failing.drive()).toMatchObject({ state: 'failed' });
  expect(await after(failing)).toMatchObject({ revision: 1, hosts: [gone, ...others] });
  const planned = await removal({ ...plan, hosts: plan.hosts.slice(1) });
  expect(await planned.drive()).toMatchObject({ state: 'succeeded' });
  expect(await after(planned)).toMatchObject({ revision: 2, runRevision: 1, hosts: others });
});

it('moves the new first control plane to the top of the host list', async () => {
  const last = others.at(-1) ?? '';
  const run = await new TestRun(database.pool).create(fakeRunbook([{ id: 'a' }], { begins: last }));
  await database.pool.query('UPDATE plan_revision SET document = $2 WHERE plan_id = $1', [run.planId, plan]);
  await run.drive();
  expect((await after(run)).hosts).toEqual([last, gone, ...others.slice(0, -1)]);
});

it('updates the plan’s Kubernetes version only after a successful upgrade', async () => {
  const upgrade = async (version: string) => {
    const run = await new TestRun(database.pool).create(fakeRunbook([{ id: 'a' }], { kubernetes: version }));
    await database.pool.query('UPDATE plan_revision SET document = $2 WHERE plan_id = $1', [run.planId, plan]);
    return run;
  };
  const run = await upgrade('v1.37.3');
  await run.drive();
  expect(await after(run)).toMatchObject({
    ...{ revision: 2, runRevision: 2, hosts: [gone, ...others] },
    document: { kubernetes: { ...plan.kubernetes, version: 'v1.37.3' } },
  });
  const failing = await upgrade('v1.37.3');
  failing.hosts.scripts.set('verify a', { exitCode: 1, stdout: 'an older kubelet\n' });
  await failing.drive();
  expect(await after(failing)).toMatchObject({ revision: 1, document: { kubernetes: plan.kubernetes } });
});

it('updates the plan’s Rainbond version and preserves its other settings', async () => {
  const rainbond = { version: '6.9.3', installVersion: 'v6.9.8-release' };
  const run = await new TestRun(database.pool).create(fakeRunbook([{ id: 'a' }], { rainbond }));
  const before = samplePlan((each) => withRainbond(each));
  await database.pool.query('UPDATE plan_revision SET document = $2 WHERE plan_id = $1', [run.planId, before]);
  await run.drive();
  expect((await after(run)).document?.rainbond).toEqual({ ...before.rainbond, ...rainbond });
});

it('records patched components in the plan', async () => {
  const components = { runc: '1.5.4' };
  const run = await new TestRun(database.pool).create(fakeRunbook([{ id: 'a' }], { components }));
  await database.pool.query('UPDATE plan_revision SET document = $2 WHERE plan_id = $1', [run.planId, plan]);
  await run.drive();
  expect((await after(run)).document?.kubernetes).toEqual({ ...plan.kubernetes, components });
});
