import { Client } from 'pg';
import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from 'vitest';
import { type TestHost, testHost } from '@/lib/hosts/testing';
import { samplePlan } from '@/lib/plan/samples';
import { TestRun } from '@/lib/runs/testing';
import { fakeRunbook } from '@/lib/runs/testing/fake-runbook';
import { stopQueue } from '@/lib/runs/worker/queue';
import { latestFacts } from '@/lib/store/facts';
import { createPlan, savePlan } from '@/lib/store/plans';
import { staleSeconds } from '@/lib/store/silent-preflight';
import { type TestDatabase, testDatabase } from '@/lib/store/testing';
import { type CheckContext, type HostCheck, passed } from './check';
import { accessChecks } from './checks/access';
import type { CheckFilter } from './planned-cells';
import type { Report } from './result';
import { startPreflight } from './start';
import {
  latestReport,
  maxReportsPerPlan,
  preflightChannel,
  recordHeartbeat,
  reportsOf,
  stopPreflight,
  writeReport,
} from './store';
import { sampleReport } from './testing';
import { type PreflightDependencies, runPreflightJob, startPreflightWorker } from './work';

let database: TestDatabase;
let server: TestHost;
/** Aborted to simulate a worker shutdown. */
let leaving: AbortController;
const working: Promise<void>[] = [];
beforeAll(async () => {
  database = await testDatabase();
  server = await testHost({ password: 'secret' });
});
beforeEach(() => {
  leaving = new AbortController();
});
afterEach(async () => {
  leaving.abort();
  await Promise.allSettled(working.splice(0));
});
afterAll(async () => {
  await stopQueue();
  await server.close();
  await database.close();
});

const check = (id: string, script: string): HostCheck => ({
  kind: 'host',
  id,
  group: 'system',
  section: 'hosts',
  source: 'a test',
  appliesTo: () => true,
  byHand: () => 'true',
  script: () => script,
  judge: () => passed(),
  deadlineSeconds: 30,
});

const plan = samplePlan((sample) => {
  sample.hosts = sample.hosts.slice(0, 1);
});
const aPlan = async () => (await createPlan({ document: plan, userId: 'u' })).planId;

const ways = (script = 'true', session: PreflightDependencies['session'] = {}): PreflightDependencies => ({
  clusterOf: async () => ({ exists: false, open: null }),
  session: {
    targetOf: async () => server.target(),
    catalogue: { access: accessChecks, scripts: [check('x', script), check('y', 'true')], probes: [] },
    ...session,
  },
});

/** Simulates a worker that picks up the job immediately. */
function work(planId: string, reportId: string, how: PreflightDependencies): Promise<void> {
  const ended = runPreflightJob({ planId, reportId }, how, leaving.signal);
  working.push(ended);
  ended.catch(() => {});
  return ended;
}

async function start(
  planId: string,
  script = 'true',
  more: { only?: CheckFilter; session?: PreflightDependencies['session'] } = {},
) {
  const how = ways(script, more.session);
  const { reportId } = await startPreflight({ ...how, planId, user: { name: 'Wei' }, only: more.only });
  return { reportId, ended: work(planId, reportId, how) };
}

/** Expires the heartbeat, as if the worker had died. */
const die = (planId: string) =>
  database.pool.query(
    `UPDATE preflight SET heartbeat_at = heartbeat_at - make_interval(secs => ${staleSeconds + 5}) WHERE plan_id = $1`,
    [planId],
  );

test('stores the report from start to finish, and the host facts', async () => {
  const planId = await aPlan();
  expect(await latestReport(planId)).toBeNull();
  const { reportId, ended } = await start(planId);
  const first = await latestReport(planId);
  expect(first).toMatchObject({ id: reportId, state: 'running', planRevision: 1, startedBy: 'Wei' });
  await ended;
  const last = await latestReport(planId);
  expect(last).toMatchObject({ id: reportId, state: 'finished' });
  expect(last?.results.find((result) => result.check === 'x')).toMatchObject({ state: 'passed' });
  const [host] = plan.hosts;
  expect(await latestFacts({ way: '', address: host?.address ?? '', port: 22 })).not.toBeNull();
});

test('stores additional facts from a check', async () => {
  const own: HostCheck = { ...check('own', 'true'), facts: () => ({ ownPackages: ['socat'] }) };
  const session = { targetOf: async () => server.target(), catalogue: { access: [], scripts: [own], probes: [] } };
  await (await start(await aPlan(), 'true', { session })).ended;
  const [host] = plan.hosts;
  expect(await latestFacts({ way: '', address: host?.address ?? '', port: 22 })).toMatchObject({
    ownPackages: ['socat'],
  });
});

test('checks receive the plan ID and the hosts on which its install has started', async () => {
  const planId = await aPlan();
  const run = (number: number, kind: string, startedAt: Date | null, address: string) =>
    database.db.run.create({
      data: {
        ...{ planId, number, kind, startedAt, planRevision: 1, state: 'failed', createdBy: 'u', runbookSha256: '' },
        runbook: { hosts: [{ name: 'node-1', address, roles: [] }] },
      },
    });
  await run(1, 'install', new Date(), '10.0.0.11');
  await run(2, 'install', null, '10.0.0.12');
  await run(3, 'uninstall', new Date(), '10.0.0.13');
  const contexts: CheckContext[] = [];
  const seeing: HostCheck = {
    ...check('x', 'true'),
    judge: (_reading, context) => {
      contexts.push(context);
      return passed();
    },
  };
  const session = {
    targetOf: async () => server.target(),
    catalogue: { access: accessChecks, scripts: [seeing], probes: [] },
  };
  await (await start(planId, 'true', { session })).ended;
  expect(contexts).toMatchObject([{ planId, installedOn: ['10.0.0.11'] }]);
});

test('allows one running preflight per plan', async () => {
  const planId = await aPlan();
  await start(planId, 'sleep 20');
  await expect(start(planId)).rejects.toMatchObject({ code: 'preflight-running', values: { by: 'Wei' } });
  const other = await start(await aPlan());
  await other.ended;
  const both = await Promise.allSettled([start(await aPlan()), start(planId)]);
  expect(both.map(({ status }) => status)).toEqual(['fulfilled', 'rejected']);
});

test('only one of two concurrent starts succeeds', async () => {
  const planId = await aPlan();
  const both = await Promise.allSettled([start(planId, 'sleep 5'), start(planId, 'sleep 5')]);
  expect(both.map(({ status }) => status).sort()).toEqual(['fulfilled', 'rejected']);
});

test('a stop request marks the report and pending checks as stopped', async () => {
  const planId = await aPlan();
  const { ended } = await start(planId, 'sleep 20');
  await stopPreflight(planId);
  await ended;
  const report = await latestReport(planId);
  expect(report?.state).toBe('stopped');
  expect(report?.results.find((result) => result.check === 'x')).toMatchObject({ reason: 'stopped' });
  await expect(stopPreflight(planId)).rejects.toMatchObject({ code: 'preflight-not-running' });
});

test('the heartbeat picks up a stop request from another Slipway instance', async () => {
  const planId = await aPlan();
  const { ended } = await start(planId, 'sleep 20');
  // Simulate a stopPreflight call from another process.
  await database.pool.query(`UPDATE preflight SET stop_requested_at = now() WHERE plan_id = $1`, [planId]);
  await ended;
  expect((await latestReport(planId))?.state).toBe('stopped');
});

test('a stale heartbeat marks the report as interrupted and allows a new preflight', async () => {
  const planId = await aPlan();
  const report = sampleReport(['a'], ['swap.off'], { planId, id: `dead ${planId}` });
  await database.pool.query(
    `INSERT INTO preflight (id, plan_id, state, report, heartbeat_at) VALUES ($1, $2, 'running', $3, now() AT TIME ZONE 'utc')`,
    [report.id, planId, JSON.stringify(report)],
  );
  expect((await latestReport(planId))?.state).toBe('running');
  await die(planId);
  const read = await latestReport(planId);
  expect(read).toMatchObject({ state: 'interrupted', finishedAt: null });
  expect(read?.version).toBeGreaterThan(report.version);
  expect(read?.results).toEqual([expect.objectContaining({ state: 'not-run', reason: 'stopped' })]);
  await expect(stopPreflight(planId)).rejects.toMatchObject({ code: 'preflight-not-running' });

  const { ended } = await start(planId);
  await ended;
  expect((await latestReport(planId))?.state).toBe('finished');
  // The old worker can no longer write.
  expect(await writeReport(report)).toBe('gone');
  expect(await recordHeartbeat(report.id)).toBe('gone');
  expect((await reportsOf(planId))[1]).toMatchObject({ id: report.id, state: 'interrupted' });
});

test('keeps only the newest reports', async () => {
  const planId = await aPlan();
  for (let index = 0; index < maxReportsPerPlan + 2; index++) {
    const report = sampleReport(['a'], [], { planId, id: `${planId} ${index}`, state: 'finished' });
    await database.pool.query(
      `INSERT INTO preflight (id, plan_id, state, report, heartbeat_at, started_at) VALUES ($1, $2, 'finished', $3, now(), now() - make_interval(hours => $4))`,
      [report.id, planId, JSON.stringify(report), 100 - index],
    );
  }
  const { reportId, ended } = await start(planId);
  await ended;
  const kept = await reportsOf(planId, 100);
  expect(kept).toHaveLength(maxReportsPerPlan);
  expect(kept[0]?.id).toBe(reportId);
  expect(kept.at(-1)?.id).toBe(`${planId} 3`);
});

const busyHost = async () => {
  const run = await new TestRun(database.pool).create(fakeRunbook([{ id: 'a' }]));
  const hosts = JSON.stringify([{ name: 'x', address: plan.hosts[0]?.address }]);
  await database.pool.query(`UPDATE run SET runbook = jsonb_set(runbook, '{hosts}', $2) WHERE id = $1`, [
    run.runId,
    hosts,
  ]);
  return () => database.pool.query(`UPDATE run SET state = 'failed' WHERE id = $1`, [run.runId]);
};

test('refuses to start while a run is changing one of the hosts', async () => {
  const planId = await aPlan();
  const end = await busyHost();
  await expect(start(planId)).rejects.toMatchObject({ code: 'cluster-busy' });
  expect(await latestReport(planId)).toBeNull();
  await end();
});

const resultOf = (report: Report | null, id: string) => report?.results.find((result) => result.check === id);

test('another worker resumes pending checks without repeating completed ones', async () => {
  const planId = await aPlan();
  const { reportId, ended } = await start(planId, 'sleep 20');
  await expect.poll(async () => resultOf(await latestReport(planId), 'y')?.state, { timeout: 10_000 }).toBe('passed');
  leaving.abort();
  await expect(ended).rejects.toThrow('stopping');
  const left = await latestReport(planId);
  expect(left).toMatchObject({ state: 'running', finishedAt: null });
  leaving = new AbortController();
  await work(planId, reportId, ways());
  const last = await latestReport(planId);
  expect(last).toMatchObject({ id: reportId, state: 'finished', startedAt: left?.startedAt, startedBy: 'Wei' });
  expect(last?.version).toBeGreaterThan(left?.version ?? 0);
  expect(resultOf(last, 'x')?.state).toBe('passed');
  expect(resultOf(last, 'y')).toEqual(resultOf(left, 'y'));
});

test('does not resume if a run is changing the hosts or the report is too old', async () => {
  const planId = await aPlan();
  const { reportId } = await startPreflight({ ...ways(), planId, user: { name: 'Wei' } });
  const end = await busyHost();
  await work(planId, reportId, ways());
  await end();
  expect((await latestReport(planId))?.state).toBe('interrupted');
  const { reportId: old } = await startPreflight({ ...ways(), planId, user: { name: 'Wei' } });
  await database.pool.query(`UPDATE preflight SET heartbeat_at = heartbeat_at - interval '1 hour' WHERE id = $1`, [
    old,
  ]);
  await work(planId, old, ways());
  expect((await latestReport(planId))?.state).toBe('interrupted');
});

test('any worker on the database can take the job from the queue', async () => {
  const planId = await aPlan();
  const worker = await startPreflightWorker(ways());
  await startPreflight({ ...ways(), planId, user: { name: 'Wei' } });
  await expect.poll(async () => (await latestReport(planId))?.state, { timeout: 10_000 }).toBe('finished');
  await worker.stop();
});

test('rejects a plan without hosts', async () => {
  const { planId } = await createPlan({ document: { ...plan, hosts: [] }, userId: 'u' });
  await expect(start(planId)).rejects.toMatchObject({ code: 'no-hosts' });
});

test('rejects a selection that matches nothing and keeps the latest report', async () => {
  const planId = await aPlan();
  await (await start(planId)).ended;
  const before = await latestReport(planId);
  for (const only of [{ hosts: ['gone'] }, { checks: ['no.such'] }])
    await expect(start(planId, 'true', { only })).rejects.toMatchObject({ code: 'nothing-asked' });
  expect(await latestReport(planId)).toEqual(before);
});

test('merges a partial rerun into the latest report, using the latest revision', async () => {
  const planId = await aPlan();
  await (await start(planId)).ended;
  const first = await latestReport(planId);
  await savePlan({ planId, baseRevision: 1, document: { ...plan, accepted: [] }, userId: 'u' });
  await (await start(planId, 'true', { only: { checks: ['x'] } })).ended;
  const second = await latestReport(planId);
  expect(second).toMatchObject({ planRevision: 2, state: 'finished' });
  const of = (report: typeof first, id: string) => report?.results.find((result) => result.check === id);
  expect(of(second, 'y')).toEqual(of(first, 'y'));
  expect(of(second, 'x')).not.toEqual(of(first, 'x'));
});

test('publishes notifications when the report changes', async () => {
  const planId = await aPlan();
  const client = new Client({ connectionString: database.url });
  await client.connect();
  const heard: (string | undefined)[] = [];
  client.on('notification', ({ payload }) => heard.push(payload));
  await client.query(`LISTEN ${preflightChannel}`);
  await (await start(planId)).ended;
  await expect.poll(() => heard.length).toBeGreaterThanOrEqual(2);
  expect(new Set(heard)).toEqual(new Set([planId]));
  await client.end();
});
