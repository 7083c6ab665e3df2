import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { loadReview } from '@/lib/operations/install/load-review';
import { accept } from '@/lib/plan/accepting';
import { blocking, findingsOf } from '@/lib/plan/findings';
import { sshEndpointOfHost } from '@/lib/plan/place';
import { sampleBundle, sampleFactsOf, samplePlan } from '@/lib/plan/samples';
import type { Plan } from '@/lib/plan/schema';
import { planSha256 } from '@/lib/preflight/plan-sha256';
import type { Report, Result } from '@/lib/preflight/result';
import { sampleReport } from '@/lib/preflight/testing';
import { acceptedRisksOf } from '@/lib/runs/runs';
import { saveFacts } from '@/lib/store/facts';
import { createPlan } from '@/lib/store/plans';
import { type TestDatabase, testDatabase } from '@/lib/store/testing';
import { startOperation } from '../operations/actions';
import { acceptFindings, withdrawFindings } from './accept-actions';
import { prepareUpdate } from './update-actions';

vi.mock('next/headers', () => ({
  headers: async () => new Headers({ host: 'console.test', origin: 'http://console.test' }),
}));
vi.mock('@/lib/auth/current-user', () => ({
  currentUser: async () => ({ id: 'u1', name: 'Wei', email: 'wei@example.com', role: 'owner' }),
}));
// A real bundle is several gigabytes, and these tests only cover how blocking findings are handled.
vi.mock('@/lib/artifacts/read-bundle', () => ({ readBundle: async () => bundle }));
// Mocked because the real function connects to the installed cluster.
vi.mock('@/lib/operations/install/required-upgrade', () => ({ findRequiredUpgrade: async () => null }));

const manifests = { 'manifests/kube-flannel.yml': readFileSync('lab/kube-flannel.yml', 'utf8') };
const bundle = { folder: '/srv/bundle', index: { ...sampleBundle(), manifests }, problems: [] };

let database: TestDatabase;
beforeAll(async () => {
  database = await testDatabase();
  await database.db.user.create({ data: { id: 'u1', name: 'Wei', email: 'wei@example.com' } });
  // The sample plan's credential. It needs no secret, because these tests connect to no host.
  await database.db.credential.create({ data: { id: 'ops-key', name: 'ops-key', kind: 'password', sealed: '' } });
});
afterAll(() => database.close());
beforeEach(() => database.db.run.deleteMany());

/** Stores the plan with facts for healthy hosts. */
async function stored(plan: Plan): Promise<string> {
  const facts = sampleFactsOf(plan);
  for (const host of plan.hosts) {
    const known = facts[host.name];
    if (known) await saveFacts(sshEndpointOfHost(host), known);
  }
  return (await createPlan({ document: plan, userId: 'u1' })).planId;
}

const start = (planId: string, runbookSha256 = '0'.repeat(64)) =>
  startOperation({ planId, operation: 'install', revision: 1, runbookSha256 });
const runs = () => database.db.run.count();

const overlapping = samplePlan(({ kubernetes }) => {
  kubernetes.podCidr = '10.96.0.0/16';
});

test('the server rejects a plan with a blocking finding', async () => {
  const planId = await stored(overlapping);
  expect(await start(planId)).toEqual({ ok: false, error: { code: 'findings-block', values: { count: 1 } } });
  expect(await runs()).toBe(0);
});

test('an acceptance record doesn’t override a blocking finding', async () => {
  const [finding] = blocking(findingsOf({ plan: overlapping, facts: sampleFactsOf(overlapping), bundle }));
  if (!finding) throw new Error('the plan should block');
  const record = { reason: 'We know.', by: 'wei@example.com', at: '2026-01-01T00:00:00.000Z' };
  const planId = await stored(accept(overlapping, finding, record));
  expect(await start(planId)).toMatchObject({ ok: false, error: { code: 'findings-block' } });
  expect(await runs()).toBe(0);
});

test('rejects a host credential that is deleted or of the wrong kind', async () => {
  const planId = await stored(samplePlan());
  await database.db.credential.update({ where: { id: 'ops-key' }, data: { kind: 'kubeconfig' } });
  expect(await start(planId)).toEqual({ ok: false, error: { code: 'findings-block', values: { count: 3 } } });
  await database.db.credential.update({ where: { id: 'ops-key' }, data: { kind: 'password' } });
  const other = samplePlan(({ hosts }) => {
    for (const { ssh } of hosts) ssh.credential = 'deleted';
  });
  expect(await start(await stored(other))).toEqual({
    ok: false,
    error: { code: 'findings-block', values: { count: 3 } },
  });
  expect(await runs()).toBe(0);
});

test('rejects a plan with an unsupported option', async () => {
  const planId = await stored(samplePlan(({ kubernetes }) => void Object.assign(kubernetes, { cni: 'calico' })));
  expect(await start(planId)).toMatchObject({ ok: false, error: { code: 'findings-block' } });
});

test('starts a plan without blocking findings only if the reviewed runbook hash matches', async () => {
  const planId = await stored(samplePlan());
  expect(await start(planId)).toEqual({ ok: false, error: { code: 'runbook-changed' } });
  const { sha256, findings } = await loadReview(planId);
  expect(blocking(findings)).toEqual([]);
  await expect(start(planId, sha256)).rejects.toThrow('NEXT_REDIRECT');
  expect(await runs()).toBe(1);
});

test('a blocking preflight finding prevents the install', async () => {
  const plan = samplePlan();
  const planId = await stored(plan);
  const report = async (state: Report['state'], severity: 'block' | 'warn') => {
    const result: Result = {
      check: 'swap.off',
      host: 'node-1',
      state: 'finding',
      severity,
      values: {},
      at: 1,
      tookMs: 1,
    };
    const whole = sampleReport(['node-1'], [], { planId, planSha256: planSha256(plan), state, results: [result] });
    await database.db.preflight.deleteMany({ where: { planId } });
    await database.db.preflight.create({ data: { id: planId, planId, state, report: whole, heartbeatAt: new Date() } });
  };
  await report('finished', 'block');
  const { sha256 } = await loadReview(planId);
  expect(sha256).toMatch(/^[0-9a-f]{64}$/);
  expect(await start(planId, sha256)).toEqual({ ok: false, error: { code: 'findings-block', values: { count: 1 } } });
  await report('running', 'warn');
  expect(await start(planId, sha256)).toMatchObject({ ok: false, error: { code: 'preflight-running' } });
  expect(await runs()).toBe(0);
  await report('finished', 'warn');
  await expect(start(planId, sha256)).rejects.toThrow('NEXT_REDIRECT');
  expect(await runs()).toBe(1);
});

test('the review warns about a missing preflight', async () => {
  const planId = await stored(samplePlan());
  const { findings } = await loadReview(planId);
  expect(findings.map(({ id, severity }) => [id, severity])).toContainEqual(['preflight.missing', 'warn']);
});

test('risks block an install until they are accepted with a recorded reason', async () => {
  const plan = samplePlan(({ kubernetes }) => {
    kubernetes.nodeCidrMaskSize = 26;
  });
  const planId = await stored(plan);
  const slow = (host: string): Result => ({
    ...{ check: 'disk.fsync', host, state: 'finding', severity: 'block', risk: true, at: 1, tookMs: 1 },
    values: { p50: 4, p99: 12, writes: 9000, tool: 'perl' },
  });
  const results = [slow('node-1'), slow('node-2')];
  const whole = sampleReport(['node-1', 'node-2'], [], {
    planId,
    planSha256: planSha256(plan),
    state: 'finished',
    results,
  });
  await database.db.preflight.create({
    data: { id: planId, planId, state: whole.state, report: whole, heartbeatAt: new Date() },
  });
  const begin = async () => {
    const { stored: now, sha256 } = await loadReview(planId);
    return startOperation({
      ...{ planId, operation: 'install', revision: now.revision, runbookSha256: sha256 || '0'.repeat(64) },
    });
  };
  expect(await begin()).toEqual({ ok: false, error: { code: 'findings-block', values: { count: 3 } } });

  const disks = ['node-1', 'node-2'].map((host) => ({ id: 'disk.fsync', hosts: [host], path: '' }));
  const network = { id: 'plan.cidr.size', hosts: [], path: 'kubernetes.nodeCidrMaskSize' };
  expect(await acceptFindings({ planId, findings: disks, reason: 'Only to try it.' })).toMatchObject({ ok: true });
  expect(await begin()).toEqual({ ok: false, error: { code: 'findings-block', values: { count: 1 } } });
  expect(await acceptFindings({ planId, findings: [network], reason: 'Few pods.' })).toMatchObject({ ok: true });
  expect(await withdrawFindings({ planId, findings: disks.slice(0, 1) })).toMatchObject({ ok: true });
  expect(await begin()).toEqual({ ok: false, error: { code: 'findings-block', values: { count: 1 } } });
  expect(await acceptFindings({ planId, findings: disks, reason: 'Only to try it.' })).toMatchObject({ ok: true });
  await expect(begin()).rejects.toThrow('NEXT_REDIRECT');

  const run = await database.db.run.findFirstOrThrow({ where: { planId } });
  const said = (await acceptedRisksOf(run.id)).map(({ id, hosts, reason, by }) => [id, hosts, reason, by]);
  expect(said).toHaveLength(3);
  expect(said).toContainEqual(['plan.cidr.size', [], 'Few pods.', 'Wei']);
  expect(said).toContainEqual(['disk.fsync', ['node-2'], 'Only to try it.', 'Wei']);
});

test('a blocking finding cannot be accepted unless it is marked as a risk', async () => {
  const planId = await stored(overlapping);
  const { findings } = await loadReview(planId);
  const shown = blocking(findings).map(({ id, hosts, path = '' }) => ({ id, hosts, path }));
  const answer = await acceptFindings({ planId, findings: shown, reason: 'We know.' });
  expect(answer).toMatchObject({ ok: false, error: { code: 'finding-blocks' } });
});

test('accepting a preflight risk also clears the plan rule that the check supersedes', async () => {
  const plan = samplePlan();
  const planId = await stored(plan);
  const [host] = plan.hosts;
  const facts = sampleFactsOf(plan)['node-1'];
  if (!host || !facts) throw new Error('the plan has no node-1');
  await saveFacts(sshEndpointOfHost(host), { ...facts, cpus: 1 });
  const blockers = async () => blocking((await loadReview(planId)).findings).map(({ id }) => id);
  expect(await blockers()).toEqual(['plan.host.cpu']);
  const results: Result[] = [
    { check: 'cpu.min', host: 'node-1', state: 'finding', severity: 'block', risk: true, values: {}, at: 1, tookMs: 1 },
  ];
  const report = sampleReport(['node-1'], [], { planId, planSha256: planSha256(plan), state: 'finished', results });
  await database.db.preflight.create({
    data: { id: planId, planId, state: 'finished', report, heartbeatAt: new Date() },
  });
  expect(await blockers()).toEqual(['cpu.min']);
  await acceptFindings({ planId, findings: [{ id: 'cpu.min', hosts: ['node-1'], path: '' }], reason: 'A trial.' });
  expect(await blockers()).toEqual([]);
  expect((await loadReview(planId)).sha256).toMatch(/^[0-9a-f]{64}$/);
});

test('offers updates for a cluster from an earlier release until they are installed', async () => {
  const planId = await stored(
    samplePlan(({ kubernetes }) => {
      kubernetes.fastFailover = true;
      delete kubernetes.applicationFailoverSeconds;
    }),
  );
  const install = async () => {
    const review = await loadReview(planId);
    const started = { planId, revision: review.stored.revision, runbookSha256: review.sha256 };
    await expect(startOperation({ ...started, operation: 'install' })).rejects.toThrow('NEXT_REDIRECT');
    await database.pool.query(
      `WITH ended AS (UPDATE run SET state = 'succeeded', finished_at = now() WHERE state <> 'succeeded' RETURNING id)
       INSERT INTO run_value (run_id, key, sealed, secret) SELECT id, 'output:admin-kubeconfig', '', true FROM ended`,
    );
  };
  const offered = async () => (await loadReview(planId)).findings.some(({ id }) => id === 'plan.update');
  expect(await prepareUpdate({ planId })).toEqual({ ok: true, data: { revision: 1 } });
  expect(await prepareUpdate({ planId: 'unknown' })).toMatchObject({ error: { code: 'no-such-plan' } });
  await install();
  expect(await offered()).toBe(false);

  await database.pool.query(`UPDATE run SET runbook = runbook - 'fixes'`);
  expect(await prepareUpdate({ planId })).toEqual({ ok: true, data: { revision: 2 } });
  expect(await prepareUpdate({ planId })).toEqual({ ok: true, data: { revision: 2 } });
  expect(await offered()).toBe(true);
  expect((await loadReview(planId)).fixes).toEqual(expect.arrayContaining(['open-files', 'application-failover']));
  await install();
  expect(await offered()).toBe(false);
});
