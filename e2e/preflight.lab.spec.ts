import { expect, type Locator, type Page, test } from '@playwright/test';
import type { Report, Result } from '@/lib/preflight/result';
import { type RunningConsole, startConsole } from './testing/console';
import { createOwner, owner, pageErrors, planForLab, waitForSave } from './testing/journey';
import { type LabFacts, lab } from './testing/lab';
import { acceptLabKernel, acceptOnAllHosts, labKernelRisk } from './testing/preflight';

/**
 * Tests preflight on three misconfigured hosts: live results, finding details, server-side blocking of the install, a
 * fix from the page, and a host that disconnects midway.
 */
test.describe.configure({ mode: 'serial' });

let facts: LabFacts;
let running: RunningConsole;
let page: Page;
/** The plan's review page, loaded before preflight found anything. */
let reviewed: Page;
let errors: string[];
let planUrl: string;

test.beforeAll(async ({ browser }) => {
  await lab.run('bundle', 'standin');
  facts = await lab.fresh(3);
  running = await startConsole();
  const context = await browser.newContext();
  page = await context.newPage();
  errors = pageErrors(page);
  reviewed = await context.newPage();
});
test.afterAll(() => lab.end(running, page));

const blocked = /findings? blocks? the install/;
const findings = () => page.getByRole('region', { name: 'Findings' });
const group = (title: string) => findings().getByRole('button', { name: title });
const square = (check: string, host: string) => page.locator(`[data-check="${check}"][data-host="${host}"]`);
const detail = (check: string) => page.getByRole('region', { name: check, exact: true });
const passed = () => page.locator('[data-check][aria-label*=": passed"]');
const atWork = () => page.getByRole('button', { name: 'Stop', exact: true });
const again = () => page.getByRole('button', { name: 'Check again' }).first();
const progress = async () => {
  const bar = page.getByRole('progressbar', { name: 'Checks done' });
  return {
    done: Number(await bar.getAttribute('aria-valuenow')),
    all: Number(await bar.getAttribute('aria-valuemax')),
  };
};
async function exported(): Promise<Report> {
  const answer = await page.request.get(`${running.url}/api/plans/${planUrl.split('/').at(-1)}/preflight?format=json`);
  expect(answer.ok()).toBe(true);
  return answer.json();
}
const of = (report: Report, check: string, host: string): Result => {
  const found = report.results.find((one) => one.check === check && one.host === host);
  if (!found) throw new Error(`no ${check} of ${host} in the report`);
  return found;
};
const changed = (before: Report, after: Report): Result[] =>
  after.results.filter((one, index) => JSON.stringify(one) !== JSON.stringify(before.results[index]));
const blocking = ({ results }: Report) =>
  results
    .filter(
      (one) => one.state === 'finding' && one.severity === 'block' && ![labKernelRisk, 'disk.boot'].includes(one.check),
    )
    .map(({ check, host }) => `${check} ${host}`);
/** Waits for preflight to finish and returns the elapsed seconds. */
async function ended(): Promise<number> {
  const began = Date.now();
  await expect(atWork()).toBeHidden();
  await expect(again()).toBeEnabled();
  return (Date.now() - began) / 1000;
}
async function pressed(button: Locator): Promise<void> {
  await button.click();
  await expect(atWork()).toBeVisible();
}

test('creates a plan for three misconfigured hosts', async () => {
  await createOwner(page, running.ownerLink);
  await planForLab(page, facts);
  await waitForSave(page);
  await acceptLabKernel(page);
  await acceptOnAllHosts(page, 'disk.boot', 'etcd is on a tmpfs in this test');
  planUrl = page.url().split('?')[0] ?? '';
  // Use tmpfs: the hosts share this machine's disk, so its speed would be meaningless.
  for (const { name } of facts.hosts)
    await lab.ssh(name, 'mkdir -p /var/lib/etcd && mount -t tmpfs -o size=64g tmpfs /var/lib/etcd');
  await lab.ssh('node1', `echo '203.0.113.9 node2' >> /etc/hosts`);
  await lab.ssh('node2', `mkdir -p /etc/kubernetes && echo 'of another cluster' > /etc/kubernetes/admin.conf`);
  await lab.ssh(
    'node3',
    `cp /etc/machine-id /etc/machine-id.own; echo '${await machineId('node2')}' > /etc/machine-id`,
  );
  await lab.ssh(
    'node3',
    `systemd-run --quiet --collect --unit=squatter perl -MSocket -e 'socket S,2,1,0; bind S, pack_sockaddr_in(6443, INADDR_ANY) or die; listen S,9; sleep 600'`,
  );
});
const machineId = async (node: string) => (await lab.ssh(node, 'cat /etc/machine-id')).trim();

test('allows installing before preflight has run', async () => {
  await reviewed.goto(`${planUrl}/review`);
  await expect(reviewed.getByRole('button', { name: 'Install on 3 hosts' })).toBeEnabled();
});

test('streams results until all checks are complete', async () => {
  await page.goto(`${planUrl}/preflight`);
  await pressed(page.getByRole('button', { name: 'Check 3 hosts' }));
  await expect
    .poll(
      async () => {
        const { done, all } = await progress();
        return done > 20 && done < all && (await passed().count()) > 20;
      },
      { intervals: [100] },
    )
    .toBe(true);
  await expect(atWork()).toBeVisible();
  console.log(`preflight of three hosts: ${(await ended()).toFixed(1)} s`);
  const { done, all } = await progress();
  expect(done).toBe(all);
});

const titles = {
  'etc-hosts.valid': '/etc/hosts maps the plan’s host names to wrong addresses',
  'leftover.k8s': 'Configuration from an earlier Kubernetes remains',
  'machine-id.unique': 'Hosts have the same machine ID',
  'port.local.free': 'A required port is in use',
};

test('reports each misconfiguration with its hosts and values, and nothing else blocks', async () => {
  const report = await exported();
  expect(blocking(report).sort()).toEqual([
    'etc-hosts.valid node1',
    'leftover.k8s node2',
    'machine-id.unique node2',
    'machine-id.unique node3',
    'port.local.free node3',
  ]);
  expect(of(report, 'etc-hosts.valid', 'node1')).toMatchObject({ values: { wrong: 'node2 → 203.0.113.9' } });
  expect(of(report, 'disk.boot', 'node1')).toMatchObject({ risk: true, values: { found: '/var/lib/etcd' } });
  expect(of(report, 'leftover.k8s', 'node2')).toMatchObject({ values: { items: '/etc/kubernetes/admin.conf' } });
  const shared = await machineId('node2');
  expect(of(report, 'machine-id.unique', 'node3')).toMatchObject({ values: { found: shared, others: 'node2' } });
  expect(of(report, 'port.local.free', 'node3')).toMatchObject({
    values: { listener: '6443/tcp', process: 'perl', unit: 'squatter.service' },
  });
});

test('lists blocking findings first and groups them across hosts', async () => {
  const all = await findings().getByRole('listitem').allInnerTexts();
  const blockers = all.filter((text) => text.startsWith('blocking'));
  expect(blockers).toHaveLength(4);
  expect(all.slice(0, 4)).toEqual(blockers);
  for (const title of Object.values(titles)) await expect(group(title)).toHaveCount(1);
  await expect(group(titles['machine-id.unique'])).toContainText('2 hosts');
  await expect(group(titles['port.local.free'])).toContainText(
    '6443/tcp, for the control plane, is used by perl (squatter.service)',
  );
  await group(titles['etc-hosts.valid']).click();
  const row = detail('/etc/hosts').getByRole('row', { name: 'node1' });
  await expect(row).toContainText('node2 → 203.0.113.9');
  await expect(detail('/etc/hosts')).toContainText('the plan’s addresses, localhost');
  await expect(page.getByText('5 findings block the install')).toBeVisible();
});

test('the server refuses an install started from a stale review page', async () => {
  await reviewed.getByRole('button', { name: 'Install on 3 hosts' }).click();
  await expect(reviewed.getByText('5 findings block the install.')).toBeVisible();
  await expect(reviewed).toHaveURL(/\/review$/);
  await reviewed.reload();
  await expect(reviewed.getByRole('button', { name: 'Install on 3 hosts' })).toBeDisabled();
});

test('a fix previews its script and file diff, then reruns the check automatically', async () => {
  const fix = () => page.getByRole('link', { name: 'Fix on 1 host…' });
  await group(titles['leftover.k8s']).click();
  await fix().click();
  await expect(page.getByRole('main')).toContainText('put_aside /etc/kubernetes');
  await page.getByRole('link', { name: 'Back to preflight' }).click();
  await group(titles['etc-hosts.valid']).click();
  await fix().click();
  await expect(page.getByRole('heading', { name: 'Changes to /etc/hosts on node1' })).toBeVisible();
  await expect(page.getByText('- 203.0.113.9 node2', { exact: true })).toBeVisible();
  await page.getByRole('button', { name: 'Fix on 1 host' }).click();
  await page.waitForURL(/\/preflight\?fix=1$/);
  await expect(page.getByRole('link', { name: 'Open run 1' })).toBeVisible();
  await expect(square('etc-hosts.valid', 'node1')).toHaveAccessibleName(/: passed/);
  await expect(group(titles['etc-hosts.valid'])).toHaveCount(0);
  const now = await lab.ssh('node1', 'cat /etc/hosts /etc/hosts.slipway');
  expect(now).toContain('# slipway: 203.0.113.9 node2\n');
  expect(now).toContain('\n203.0.113.9 node2\n');
  await ended();
});

test('reruns one check without changing other results', async () => {
  const before = await exported();
  await lab.ssh('node3', 'systemctl stop squatter');
  await group(titles['port.local.free']).click();
  // A single check finishes too fast to observe it running, so wait for its result.
  await detail('Required ports are free').getByRole('button', { name: 'Check again' }).click();
  await expect(square('port.local.free', 'node3')).toHaveAccessibleName(/: passed/);
  await ended();
  const after = await exported();
  // Connecting also refreshes the access checks.
  const anew = changed(before, after).filter(({ check }) => !/^(ssh|sudo|host)\./.test(check));
  expect(anew.map(({ check, host }) => `${check} ${host}`)).toEqual(
    facts.hosts.map(({ name }) => `port.local.free ${name}`),
  );
});

test('rechecks one host without rerunning other hosts’ local checks', async () => {
  const before = await exported();
  await lab.ssh('node2', 'rm -r /etc/kubernetes');
  await group(titles['leftover.k8s']).click();
  await pressed(page.getByRole('button', { name: 'Check node2 again' }));
  await expect(square('leftover.k8s', 'node2')).toHaveAccessibleName(/: passed/);
  await ended();
  const after = await exported();
  const anew = changed(before, after);
  expect(anew.filter(({ host }) => host === 'node2').length).toBeGreaterThan(60);
  // Comparisons and host-to-host probes involve all hosts. Local checks run only on the selected host.
  for (const check of ['leftover.k8s', 'mem.min', 'port.local.free'])
    expect(anew.filter((one) => one.check === check).map(({ host }) => host)).toEqual(['node2']);
  expect(of(after, 'machine-id.unique', 'node2')).toMatchObject({ state: 'finding', values: { others: 'node3' } });
});

test('an accepted warning keeps its reason and user name after a reload', async () => {
  await group('The host is a container').click();
  await page.getByRole('button', { name: 'Accept with a reason' }).click();
  await page.getByRole('button', { name: 'Accept', exact: true }).click();
  await expect(page.getByText('Enter a reason')).toBeVisible();
  await page.getByLabel('Reason for accepting').fill('Hosts of a lab');
  await page.getByRole('button', { name: 'Accept', exact: true }).click();
  const record = page.getByText(new RegExp(`^Accepted by ${owner.name} on .*: Hosts of a lab$`));
  await expect(record).toBeVisible();
  await page.reload();
  await group('The host is a container').click();
  await expect(record).toBeVisible();
});

test('exports the report as JSON and as a printable page', async () => {
  await page.getByRole('button', { name: 'Export report' }).click();
  const waiting = page.waitForEvent('download');
  await page.getByRole('menuitem', { name: 'As JSON' }).click();
  const download = await waiting;
  expect(download.suggestedFilename()).toBe('lab-preflight.json');
  const report: Report = JSON.parse(Buffer.concat(await (await download.createReadStream()).toArray()).toString());
  expect(blocking(report).sort()).toEqual(['machine-id.unique node2', 'machine-id.unique node3']);
  await page.getByRole('button', { name: 'Export report' }).click();
  const opening = page.waitForEvent('popup');
  await page.getByRole('menuitem', { name: 'As a printable page' }).click();
  const printed = await opening;
  await expect(printed.getByRole('heading', { name: titles['machine-id.unique'] })).toBeVisible();
  await expect(printed.getByText(/^Accepted by .* Hosts of a lab$/).first()).toBeVisible();
  await printed.close();
});

const waitingTimeout = '/usr/local/sbin/timeout';

test('no check passes on a host after it disconnects, and preflight meets its deadline', async () => {
  // Every check starts through timeout(1). This wrapper blocks them, so the disconnect precedes the last result.
  await lab.ssh(
    'node3',
    `cat > ${waitingTimeout} << 'END'
#!/bin/sh
case $* in *--norc*/proc/self/fd/*) while [ -e "$0" ]; do sleep 0.2; done ;; esac
exec /usr/bin/timeout "$@"
END
chmod +x ${waitingTimeout}`,
  );
  await pressed(again());
  await expect(square('ssh.reach', 'node3')).toHaveAttribute('aria-label', /: passed/);
  await lab.run('cut', 'node3');
  // Results sent before the disconnect may be read slightly later.
  const cutAt = Date.now() + 500;
  const left = await ended();
  console.log(`with node3 cut off it ended after another ${left.toFixed(1)} s`);
  await lab.run('heal', 'node3');
  await lab.ssh('node3', `rm ${waitingTimeout}`);
  const report = await exported();
  expect(report.state).toBe('finished');
  expect((report.finishedAt ?? 0) - report.startedAt).toBeLessThan(report.deadlineSeconds * 1000);
  expect(report.hosts.find(({ name }) => name === 'node3')).toMatchObject({ state: 'failed' });
  const after = report.results.filter((one) => one.host === 'node3' && (!('at' in one) || one.at > cutAt));
  expect(after.length).toBeGreaterThan(8);
  expect(after.filter(({ state }) => state !== 'not-run')).toEqual([]);
  await expect(page.getByRole('row', { name: /^node3/ }).first()).toContainText('unreachable');
});

test('allows the install once all findings are fixed', async () => {
  await lab.ssh('node3', 'mv /etc/machine-id.own /etc/machine-id');
  await pressed(again());
  await ended();
  expect(blocking(await exported())).toEqual([]);
  await expect(page.getByText(blocked)).toHaveCount(0);
  await page.getByRole('link', { name: 'Review and install' }).click();
  await page.waitForURL(/\/review$/);
  await expect(page.getByRole('button', { name: 'Install on 3 hosts' })).toBeEnabled();
});

test('preflight leaves nothing on the hosts, and the page logged no errors', async () => {
  for (const { name } of facts.hosts) {
    const left = 'ls -d /run/slipway-pr* /tmp/slipway* 2>/dev/null; pgrep -fa "slipway[-_](probe|reap)"; true';
    await expect.poll(() => lab.ssh(name, left)).toBe('');
  }
  expect(errors).toEqual([]);
});
