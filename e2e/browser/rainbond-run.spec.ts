import { randomUUID } from 'node:crypto';
import { expect, type Page } from '@playwright/test';
import type { Client } from 'pg';
import { rainbondCauses, rainbondView } from '../../components/run/testing/rainbond-run-fixture';
import type { RainbondState } from '../../lib/kubernetes/rainbond/state';
import { planToYaml } from '../../lib/plan/document/plan-yaml';
import { buildPlan, outside } from '../../lib/plan/testing/build-plan';
import { fakeRunbook } from '../../lib/runs/testing/fake-runbook';
import { runChannel } from '../../lib/runs/worker/fence';
import { queueName } from '../../lib/runs/worker/queue';
import { importPlan } from '../testing/journey';
import { createAxeBuilder, saveScreenshot } from '../testing/looks';
import { type SharedConsole, test } from '../testing/shared-console';

/**
 * Tests the run page while Rainbond starts. There is no cluster: the test writes the watched cluster state directly to
 * the database.
 */
let database: Client;
let running: SharedConsole;
let page: Page;
let errors: string[];
let planId = '';
const runId = randomUUID();
const step = 'rainbond-ready/node-1';
const join = 'kubeadm-join/node-2';

test.describe.configure({ mode: 'serial' });
test.beforeAll(async ({ openConsole }) => {
  ({ running, database, page, errors } = await openConsole());
  await page.setViewportSize({ width: 1280, height: 800 });
  await importPlan(page, running.url, planToYaml(buildPlan(['all', 'all', 'all'], { ...outside, name: 'coming-up' })));
  planId = /plans\/([0-9a-f-]{36})/.exec(page.url())?.[1] ?? '';
  await putRun();
});
test.afterEach(() => {
  expect(errors).toEqual([]);
});

async function putRun(): Promise<void> {
  // Delay the job by a day, so that no worker picks up this run.
  await database.query(
    `INSERT INTO pgboss.job (name, data, singleton_key, start_after) VALUES ($1, $2, $3, now() + interval '1 day')`,
    [queueName, JSON.stringify({ planId }), planId],
  );
  const steps = [
    {
      id: join,
      host: 'node-2',
      phase: 'control-planes',
      title: { key: 'steps.kubeadm-join.title', values: { host: 'node-2' } },
    },
    {
      id: step,
      host: 'node-1',
      phase: 'rainbond',
      title: { key: 'steps.rainbond-ready.title', values: { host: 'node-1' } },
    },
  ];
  const runbook = fakeRunbook([...steps, { id: 'idle/node-3', host: 'node-3', phase: 'rainbond' }], {
    phases: [{ id: 'control-planes' }, { id: 'rainbond' }],
  });
  await database.query(
    `INSERT INTO run (id, plan_id, number, plan_revision, kind, runbook, runbook_sha256, state, created_by, started_at, last_seq)
     VALUES ($1, $2, 1, 1, 'install', $3, '', 'running', 'test', now() AT TIME ZONE 'utc' - interval '4 minutes', 3)`,
    [runId, planId, JSON.stringify(runbook)],
  );
  await database.query(
    `INSERT INTO attempt (run_id, step_id, number, state, started_at, finished_at)
     VALUES ($1, $2, 1, 'succeeded', now() AT TIME ZONE 'utc' - interval '4 minutes', now() AT TIME ZONE 'utc' - interval '3 minutes'),
            ($1, $3, 1, 'verifying', now() AT TIME ZONE 'utc' - interval '3 minutes', NULL),
            ($1, 'idle/node-3', 1, 'waiting', NULL, NULL)`,
    [runId, join, step],
  );
  await database.query(
    `INSERT INTO log_line (run_id, seq, at, host, step, attempt, stream, text)
     VALUES ($1, 1, now(), 'node-1', $2, 1, 'out', 'waits for Rainbond'),
            ($1, 2, now(), '', 'kubernetes', 0, 'kubernetes', 'RbdComponent rbd-api: 0 of 2 ready'),
            ($1, 3, now(), '', 'kubernetes', 0, 'kubernetes', 'RbdComponent rbd-mq: 1 of 1 ready')`,
    [runId, step],
  );
}

/** Stores the cluster state as the watcher would, and notifies the page. */
async function show(rainbond: RainbondState | null, watching = true): Promise<void> {
  const nodes = ['node-1', 'node-2', 'node-3'].map((name) => ({ name, ready: 'ready' }));
  const state = { watching, nodes, podsReady: 30, pods: 38, rainbond };
  await database.query('UPDATE run SET cluster = $2, version = version + 1 WHERE id = $1', [
    runId,
    JSON.stringify(state),
  ]);
  await database.query('SELECT pg_notify($1, $2)', [runChannel, runId]);
}

const open = () => page.goto(`${running.url}/plans/${planId}/runs/1`);
const cards = () => page.getByRole('region', { name: /^Why Rainbond isn’t starting/ });
/** Expects at least five log lines (20 px each) to stay visible beside the other panels on a small screen. */
async function logInSight(): Promise<void> {
  const log = await page.getByRole('log').boundingBox();
  expect(log?.height).toBeGreaterThanOrEqual(100);
  expect((log?.y ?? 0) + (log?.height ?? 0)).toBeLessThanOrEqual(800);
}
const panel = () => page.getByRole('region', { name: 'Rainbond status' });
const announced = () => page.getByRole('status').filter({ hasText: /cause/i });

test('hides the Rainbond panels until Rainbond resources exist', async () => {
  await show(null);
  await open();
  await expect(page.getByText('3 of 3 nodes ready')).toBeVisible();
  await expect(panel()).toHaveCount(0);
  await expect(cards()).toHaveCount(0);
});

test('shows components, their nodes and conditions during startup', async () => {
  await show(rainbondView());
  await expect(panel()).toContainText('5 of 10 components ready');
  const components = panel().getByRole('list', { name: 'Components' });
  await expect(components.getByRole('listitem')).toHaveCount(10);
  await expect(components.getByRole('listitem').filter({ hasText: 'rbd-gateway' })).toContainText(
    '3/3node-1, node-2, node-3',
  );
  await expect(components.getByRole('listitem').filter({ hasText: 'rbd-api' })).toContainText(
    '0/2node-1 ImagePullBackOff',
  );
  await expect(panel().getByRole('list', { name: 'Conditions' })).toContainText("Storage: doesn't apply");
  await expect(cards()).toHaveCount(0);
});

test('shows a new failure cause live and announces it once to screen readers', async () => {
  const { x509, slow, database: denied } = rainbondCauses(Date.now());
  await show(rainbondView({ causes: [x509] }));
  await expect(cards().getByRole('heading', { level: 2 })).toHaveText(
    "node-1 doesn't trust the certificate of registry.example",
  );
  await expect(cards()).toContainText("Put the registry's CA in containerd's certs.d on every host");
  await expect(cards()).toContainText('x509: certificate signed by unknown authority');
  await expect(cards()).toContainText(/for \d+ s/);
  await expect(announced()).toHaveText(/New cause: node-1 doesn't trust/);

  // Screen readers announce new failure causes, but not new evidence for a known cause.
  await show(rainbondView({ causes: [{ ...x509, evidence: 'x509: still' }] }));
  await expect(cards()).toContainText('x509: still');
  await show(rainbondView({ causes: [denied, x509, slow] }));
  await expect(announced()).not.toContainText("doesn't trust");
  await expect(announced()).toContainText('MySQL at 10.0.0.9:3306 refuses user rainbond');
  await expect(cards().getByRole('heading', { level: 2 })).toHaveCount(3);
  await expect(cards()).toContainText('Blocked components: rbd-api, rbd-worker');
  await expect(panel()).toContainText(/rbd-chaos:v6.9.3-release on node-3, for 1 min/);
});

test('the link in a diagnosis filters the log to related cluster events, using the keyboard', async () => {
  // Expand one of the lower cards with the keyboard.
  const card = cards().locator('details').filter({ hasText: 'image pull' });
  const summary = card.locator('summary');
  if ((await card.getAttribute('open')) === null) {
    await summary.focus();
    await page.keyboard.press('Enter');
  }
  await card.getByRole('link', { name: 'Show in the log' }).focus();
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/step=kubernetes&q=rbd-api/);
  await expect(page.getByRole('combobox', { name: 'Step' })).toHaveText('Step: Cluster events');
  await expect(page.getByText('2 of 3 lines', { exact: false })).toBeVisible();
});

for (const language of ['en', 'zh'] as const)
  for (const scheme of ['light', 'dark'] as const)
    test(`the run page fits 1280 px without axe violations: ${language}, ${scheme}`, async () => {
      const { x509, slow, database: denied } = rainbondCauses(Date.now());
      await show(rainbondView({ causes: [denied, x509, slow] }));
      await page.emulateMedia({ colorScheme: scheme });
      await page.context().addCookies([{ name: 'slipway-language', value: language, url: running.url }]);
      await open();
      await expect(page.locator('details[data-cause]')).toHaveCount(3);
      await expect(page.locator('html')).toHaveAttribute('data-theme', scheme);
      await expect(page.getByRole('log')).toContainText('waits for Rainbond');
      // biome-ignore lint/performance/useDomNodeTextContent: textContent would include script contents
      expect(await page.locator('body').innerText()).not.toMatch(/\brainbond\.(?:panel|cards|causes)\./);
      expect(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)).toBeLessThanOrEqual(0);
      await saveScreenshot(page, `run-rainbond-${language}-${scheme}-1280`);
      await logInSight();
      const { violations } = await createAxeBuilder(page).analyze();
      const found = violations.flatMap(({ id, nodes }) => nodes.map(({ html }) => `${id}: ${html}`));
      expect(found).toEqual([]);
    });

test('announces resolved problems and marks stale status as outdated', async () => {
  await page.emulateMedia({ colorScheme: 'dark' });
  await page.context().addCookies([{ name: 'slipway-language', value: 'en', url: running.url }]);
  await open();
  await expect(cards()).toBeVisible();
  await show(rainbondView(), false);
  await expect(cards()).toHaveCount(0);
  await expect(page.getByRole('status').filter({ hasText: 'The problems are resolved' })).toHaveCount(1);
  await expect(panel()).toContainText('the API is unreachable, so this status is outdated');
});

test('a failed run shows the step’s error above other Rainbond issues', async () => {
  const { x509 } = rainbondCauses(Date.now());
  const error = {
    part: 'verify',
    code: 'deadline',
    exitCode: null,
    command: '',
    line: 0,
    message: 'Waited 180 s for the API of the region; last seen: https://10.0.0.101:8443 does not answer',
    seq: 1,
  };
  await database.query(
    `UPDATE attempt SET state = 'failed', finished_at = now() AT TIME ZONE 'utc', error = $3 WHERE run_id = $1 AND step_id = $2`,
    [runId, step, JSON.stringify(error)],
  );
  await database.query(`UPDATE run SET state = 'failed', finished_at = now() AT TIME ZONE 'utc' WHERE id = $1`, [
    runId,
  ]);
  await show(rainbondView({ causes: [x509] }));
  const failure = page.getByRole('region', { name: 'First failure' });
  await expect(failure).toContainText('last seen: https://10.0.0.101:8443 does not answer');
  await expect(failure).not.toContainText('certificate of registry.example');
  const noticed = page.getByRole('region', { name: 'Other Rainbond issues' });
  await expect(noticed).toContainText("node-1 doesn't trust the certificate of registry.example");
  await expect(page.getByText(/root cause/i)).toHaveCount(0);
  const top = async (of: typeof failure) => (await of.boundingBox())?.y ?? Number.NaN;
  expect(await top(failure)).toBeLessThan(await top(noticed));
  await logInSight();
  await saveScreenshot(page, 'run-rainbond-failed-en-dark-1280');
});

for (const language of ['en', 'zh'] as const)
  for (const scheme of ['light', 'dark'] as const)
    test(`a successful run shows how to sign in to Rainbond: ${language}, ${scheme}`, async () => {
      await database.query(`UPDATE attempt SET state = 'succeeded', error = NULL WHERE run_id = $1`, [runId]);
      await database.query(`UPDATE run SET state = 'succeeded' WHERE id = $1`, [runId]);
      // Leave the previous page first: it would fetch the update, and an aborted request is logged as an error.
      await page.goto('about:blank');
      await page.emulateMedia({ colorScheme: scheme });
      await page.context().addCookies([{ name: 'slipway-language', value: language, url: running.url }]);
      await show(rainbondView());
      await open();
      const login = page.getByRole('region', { name: { en: 'Rainbond console', zh: 'Rainbond 控制台' }[language] });
      await expect(login).toContainText(
        { en: 'the first account becomes the administrator', zh: '将成为管理员' }[language],
      );
      for (const link of await login.getByRole('link').all()) {
        await expect(link).toHaveAttribute('href', /^http:\/\/[\d.]+:7070$/);
        await expect(link).toHaveAttribute('target', '_blank');
      }
      await expect(page.locator('html')).toHaveAttribute('data-theme', scheme);
      expect(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)).toBeLessThanOrEqual(0);
      await logInSight();
      await saveScreenshot(page, `run-rainbond-done-${language}-${scheme}-1280`);
      const { violations } = await createAxeBuilder(page).analyze();
      expect(violations.flatMap(({ id, nodes }) => nodes.map(({ html }) => `${id}: ${html}`))).toEqual([]);
    });

test('the top bar updates when the open run finishes', async () => {
  await page.goto('about:blank');
  await page.context().addCookies([{ name: 'slipway-language', value: 'en', url: running.url }]);
  await database.query(`UPDATE run SET state = 'running', finished_at = NULL WHERE id = $1`, [runId]);
  await open();
  const mark = page.getByRole('navigation', { name: 'Stages of this plan' }).locator('svg');
  await expect(mark).not.toHaveAttribute('style', /--ok/);
  await database.query(`UPDATE run SET state = 'succeeded', finished_at = now() WHERE id = $1`, [runId]);
  await show(rainbondView());
  await expect(mark).toHaveAttribute('style', /--ok/);
});
