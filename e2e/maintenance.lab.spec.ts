import { expect, test } from '@playwright/test';
import type { HealthReport } from '../lib/watch/reports';
import { dayTwoCluster } from './day-two/cluster';
import { powerOn } from './day-two/restart-hosts';
import { lab } from './testing/lab';
import { planApi } from './testing/plan-api';

/**
 * Each test leaves the cluster healthy. SLIPWAY_E2E_PLAN reuses a running cluster with three control planes, such as
 * the smoke scenario's.
 */
const cluster = dayTwoCluster();
const patiently = { timeout: 10 * 60_000, intervals: [3_000] };

const api = () => planApi(cluster.page, cluster.plan);
const health = () => api().send<HealthReport>('GET', 'health');
const problem = async (id: string) => (await health()).problems.find((each) => each.id === id);
const isWhole = () => expect.poll(health, patiently).toMatchObject({ whole: true, operation: null });
const nodeField = async (name: string, path: string) =>
  (await lab.kubectl('node1', `get node ${name} -o 'jsonpath={${path}}'`)).trim();
const run = async (operation: string, form: Record<string, string> = {}) =>
  (await api().start(operation, form)).endsAs('succeeded');

/** The plan may name its hosts differently from the lab. */
async function nodeName(host: string): Promise<string> {
  const subject = await lab.ssh(
    host,
    'openssl x509 -noout -subject -in /var/lib/kubelet/pki/kubelet-client-current.pem',
  );
  return subject.trim().split(':').at(-1) ?? '';
}

test('a host in maintenance can be powered off without an incident', { tag: '@maintenance' }, async () => {
  const { page, plan } = cluster;
  const host = await nodeName('node3');
  await isWhole();
  const keepalivedConfig = () => lab.ssh('node3', 'sha256sum /etc/keepalived/keepalived.conf');
  const usualConfig = await keepalivedConfig();
  await run('enter-maintenance', { host, accept: 'yes' });
  expect(await keepalivedConfig()).not.toBe(usualConfig);
  expect(await nodeField(host, '.spec.unschedulable')).toBe('true');
  await expect(api().start('enter-maintenance', { host: await nodeName('node2'), accept: 'yes' })).rejects.toThrow(
    /others/,
  );

  await lab.run('kill', 'node3');
  try {
    // After the failovers, all remaining problems must be caused by the maintenance.
    await expect
      .poll(() => nodeField(host, '.status.conditions[?(@.type=="Ready")].status').catch(String), patiently)
      .toBe('Unknown');
    await expect.poll(health, patiently).toMatchObject({ state: 'degraded', hostsDown: [host], maintenance: [host] });
    const unexplained = async () => {
      const { problems, planned = [] } = await health();
      return problems.filter(({ id, topic }) => topic === 'availability' && !planned.includes(id));
    };
    await expect.poll(unexplained, patiently).toEqual([]);
    expect(await problem(`host/${host}`)).toBeUndefined();
    await run('back-up-platform');
    await expect(api().start('install')).rejects.toThrow(/in-maintenance/);
    await page.goto(`${plan}/cluster/hosts`);
    await expect(page.locator(`[data-node="${host}"]`)).toContainText('in maintenance', patiently);
    await expect(page.getByRole('link', { name: `End maintenance… ${host}` })).toBeVisible();
  } finally {
    await lab.run('start', 'node3');
  }

  await expect.poll(health, patiently).toMatchObject({ state: 'degraded', hostsDown: [] });
  expect(await nodeField(host, '.spec.unschedulable')).toBe('true');
  await run('end-maintenance', { host });
  expect(await nodeField(host, '.spec.unschedulable')).toBe('');
  expect(await keepalivedConfig()).toBe(usualConfig);
  await isWhole();
  // `whole` ignores warnings.
  await expect.poll(() => problem(`host-demoted/${host}`), patiently).toBeUndefined();
});

test('the action of a NotReady host restarts it', { tag: '@not-ready' }, async () => {
  const host = await nodeName('node3');
  await isWhole();
  await lab.ssh('node3', 'systemctl stop containerd');
  await expect.poll(() => problem(`host/${host}`), patiently).toMatchObject({ action: { name: 'restart-host' } });
  const { searchParams } = new URL((await problem(`host/${host}`))?.action.href ?? '', cluster.plan);
  const ended = new AbortController();
  const [started] = await Promise.all([
    powerOn(ended.signal),
    run('restart-hosts', { ...Object.fromEntries(searchParams), accept: 'yes' }).finally(() => ended.abort()),
  ]);
  expect(started).toEqual(['node3']);
  await isWhole();
});
