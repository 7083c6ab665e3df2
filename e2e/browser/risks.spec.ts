import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, type Page } from '@playwright/test';
import type { Client } from 'pg';
import { planToYaml } from '../../lib/plan/document/plan-yaml';
import { sampleFacts } from '../../lib/plan/samples';
import type { Plan } from '../../lib/plan/schema';
import { buildPlan } from '../../lib/plan/testing/build-plan';
import { planSha256 } from '../../lib/preflight/plan-sha256';
import type { Result } from '../../lib/preflight/result';
import { sampleReport } from '../../lib/preflight/testing';
import { writeBundle } from '../testing/bundle';
import { importPlan, newCredential, openStep, owner, waitForSave } from '../testing/journey';
import { type SharedConsole, test } from '../testing/shared-console';

/** Tests accepting risks for a trial on two undersized hosts. The hosts are unreachable, so the run itself fails. */
let folder: string;
let database: Client;
let running: SharedConsole;
let page: Page;
let errors: string[];
let planId = '';
const reason = 'Only to try it out';

// Each test depends on the state left by the previous one.
test.describe.configure({ mode: 'serial' });
test.beforeAll(async ({ openConsole }) => {
  folder = await mkdtemp(path.join(tmpdir(), 'slipway-e2e-risks-'));
  ({ running, database, page, errors } = await openConsole());
  await writeBundle(path.join(folder, 'bundle'));
  const artifacts = { kind: 'bundle' as const, folder: path.join(folder, 'bundle') };
  const plan = buildPlan(['all', 'all'], { name: 'try', artifacts });
  for (const [index, host] of plan.hosts.entries()) {
    host.internalAddress = host.address;
    host.address = 'localhost';
    host.ssh.port = index + 1;
    const facts = sampleFacts(host.internalAddress, (known) => Object.assign(known, { memoryBytes: 1.5 * 2 ** 30 }));
    await database.query(
      `INSERT INTO host_facts (way, address, port, facts, gathered_at) VALUES ('', 'localhost', $1, $2, now())`,
      [host.ssh.port, JSON.stringify(facts)],
    );
  }
  await importPlan(page, running.url, planToYaml(plan));
  planId = /plans\/([0-9a-f-]{36})/.exec(page.url())?.[1] ?? '';
  await openStep(page, 'Hosts');
  await newCredential(page, { name: 'ops', password: 'hunter2-never-shown' });
  await waitForSave(page);
});
test.afterAll(async () => {
  await rm(folder, { recursive: true, force: true });
});
test.afterEach(() => {
  expect(errors).toEqual([]);
});

const install = () => page.getByRole('button', { name: /^Install on 2 hosts$/ });
async function acceptIn(place: ReturnType<Page['locator']>): Promise<void> {
  await place.getByRole('button', { name: 'Accept with a reason' }).click();
  await place.getByLabel('Reason for accepting').fill(reason);
  await place.getByRole('button', { name: 'Accept', exact: true }).click();
}

test('the editor accepts the two-member etcd risk and groups both hosts’ memory findings', async () => {
  const memory = page.getByRole('alert').filter({ hasText: 'Not enough memory' });
  await expect(memory).toHaveCount(1);
  for (const host of ['node-1', 'node-2']) await expect(memory.getByRole('button', { name: host })).toBeVisible();
  await acceptIn(page.getByRole('alert').filter({ hasText: 'etcd has an even number of members (2)' }));
  await expect(page.getByText(new RegExp(`^Accepted by ${owner.name}, .*${reason}`))).toBeVisible();
  await waitForSave(page);
});

test('the preflight page accepts the slow disk risk for both hosts at once', async () => {
  const { rows } = await database.query<{ document: Plan }>(
    'SELECT document FROM plan_revision WHERE plan_id = $1 ORDER BY number DESC LIMIT 1',
    [planId],
  );
  const plan = rows[0]?.document as Plan;
  const hosts = plan.hosts.map(({ name }) => name);
  const results = hosts.map(
    (host): Result => ({
      ...{ check: 'disk.fsync', host, state: 'finding', severity: 'block', risk: true, at: Date.now(), tookMs: 900 },
      values: { p50: 4, p99: 12, writes: 9000, tool: 'perl' },
    }),
  );
  const [id, now] = [crypto.randomUUID(), Date.now()];
  const about = { id, planId, planSha256: planSha256(plan), startedAt: now, finishedAt: now };
  const report = sampleReport(hosts, [], { ...about, state: 'finished', results });
  await database.query(
    `INSERT INTO preflight (id, plan_id, state, report, heartbeat_at) VALUES ($1, $2, 'finished', $3, now())`,
    [id, planId, JSON.stringify(report)],
  );
  await page.goto(`${running.url}/plans/${planId}/preflight`);
  await expect(page.getByText('2 findings block the install')).toBeVisible();
  await acceptIn(page.getByRole('region', { name: /fsync/ }));
  await expect(page.getByText(new RegExp(`^Accepted by ${owner.name} on .*${reason}`))).toBeVisible();
  await expect(page.getByText(/findings? blocks? the install/)).toHaveCount(0);
});

test('the review enables Install only while all risks are accepted', async () => {
  await page.goto(`${running.url}/plans/${planId}/review`);
  const main = page.getByRole('main');
  await expect(main.getByText('2 risks must be accepted or fixed first.')).toBeVisible();
  await expect(install()).toBeDisabled();
  const memory = main.getByRole('listitem').filter({ hasText: 'Not enough memory' });
  await expect(memory.getByRole('link', { name: 'node-2' })).toHaveAttribute('href', /host=node-2/);
  await acceptIn(memory);
  await expect(install()).toBeEnabled();
  await memory.getByRole('button', { name: 'Withdraw' }).click();
  await expect(install()).toBeDisabled();
  await acceptIn(memory);
  await expect(install()).toBeEnabled();
});

test('shows the reasons for accepted risks on the run page and in the log', async () => {
  await install().click();
  await page.waitForURL(/\/runs\/\d+/);
  const risks = page.getByRole('status').filter({ hasText: 'Started with 3 accepted risks' });
  await expect(risks.getByRole('listitem')).toHaveCount(3);
  await expect(risks).toContainText(`Not enough memory (node-1, node-2): “${reason}”, ${owner.name}`);
  const { rows } = await database.query<{ id: string }>('SELECT id FROM run WHERE plan_id = $1', [planId]);
  const log = await page.request.get(`${running.url}/api/runs/${rows[0]?.id}/log`);
  expect(await log.text()).toContain(`Accepted risk plan.host.memory: ${reason} (${owner.name})`);
});
