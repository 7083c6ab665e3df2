import { expect, test } from 'vitest';
import type { Plan } from '@/lib/plan/schema';
import { buildPlan, outside, type Sections } from '@/lib/plan/testing/build-plan';
import { statusWithoutApi } from '@/lib/runbook/testing/without-api';
import { compileConsoleMigrationRequest, hostsOutsideCluster } from './compile-move';
import { migrateConsole } from './operation';

const database = { kind: 'external' as const, host: '10.0.9.3', credential: 'mysql' };
const made = { ...outside, database, rainbond: { kind: '5.17' as const, console: false } };
const existing = {
  ...made,
  kubernetes: { distribution: 'existing' as const, kubeconfig: 'old-cluster', runner: 'node-1', version: 'v1.30.4' },
};

/** All hosts have SSH credentials, except those in `without`. */
function planOf(sections: Sections, without: string[] = []): Plan {
  const plan = buildPlan(['all', 'all', 'all'], sections);
  const hosts = plan.hosts.map((host) => ({
    ...host,
    ssh: { ...host.ssh, credential: without.includes(host.name) ? '' : 'ops' },
  }));
  return { ...plan, hosts };
}
const prepare = (plan: Plan, search: Record<string, string> = {}, installed = true) =>
  compileConsoleMigrationRequest(plan, migrateConsole.form.parse({ host: 'node-2', ...search }), installed);

test('a cluster created by Slipway is accessed with its first control plane’s kubeconfig', () => {
  const { runbook } = prepare(planOf(made));
  expect(runbook?.hosts.map(({ name }) => name)).toEqual(['node-1', 'node-2']);
  expect(runbook?.secrets).toEqual([
    { id: 'database-password', scope: 'credential', credential: 'mysql', part: 'password' },
  ]);
  expect(runbook?.steps.at(-1)?.id).toBe('console-switch/node-2');
});

test('an existing cluster is accessed from the selected host with the stored kubeconfig', () => {
  const plan = planOf({ ...existing, kubernetes: { ...existing.kubernetes, runner: 'node-3' } });
  const { runbook } = prepare(plan, { to: 'back' });
  expect(runbook?.secrets).toEqual([
    { id: 'kubeconfig', scope: 'credential', credential: 'old-cluster', part: 'kubeconfig' },
  ]);
  expect(runbook?.steps.map(({ id }) => id)).toEqual(['console-start-old/node-2', 'console-remove-new/node-3']);
});

test('an API outage is not mistaken for a removed Rainbond console', () => {
  const removal = prepare(planOf(made), { to: 'back' }).runbook?.steps.at(-1);
  expect(removal?.action).toBe('console-remove-new');
  expect([statusWithoutApi(removal?.observe), statusWithoutApi(removal?.verify)]).toEqual([2, 1]);
});

test('the runbook uses the form’s values', () => {
  const { runbook } = prepare(planOf(made), { container: 'ui', data: '/data/ui', port: '7443' });
  const text = JSON.stringify(runbook);
  for (const chosen of ['container=ui', 'data_folder=/data/ui', ':7443']) expect(text).toContain(chosen);
});

test('a 6.x console uses port 7070, the only one that its gateway routes', () => {
  const text = JSON.stringify(prepare(planOf({ ...made, rainbond: { kind: '6.x', console: false } })).runbook);
  expect(text).toContain(':7070');
  expect(text).not.toContain('7071');
});

test('offers a host that was added after the install, unless the kubectl host has changed', () => {
  const latest = planOf(made);
  const installed = { ...latest, hosts: latest.hosts.slice(0, 2) };
  expect(hostsOutsideCluster(installed, latest)).toMatchObject([{ name: 'node-3', roles: [] }]);
  const hosts = latest.hosts.map((host, index) => ({ ...host, address: `10.0.7.${index + 1}` }));
  expect(hostsOutsideCluster(installed, { ...latest, hosts })).toEqual([]);
});

const everyHost = ['node-1', 'node-2', 'node-3'];
test.each([
  { title: 'no Rainbond', plan: planOf({ ...made, rainbond: { kind: 'none' } }), code: 'no-rainbond' },
  {
    title: 'Rainbond 6.8',
    plan: planOf({ ...made, rainbond: { kind: '6.x', installVersion: 'v6.8.1-release', console: false } }),
    code: 'not-for-6',
  },
  { title: 'a built-in database', plan: planOf({ ...made, database: undefined }), code: 'console-needs-database' },
  {
    title: 'a console deployed by the install',
    plan: planOf({ ...made, rainbond: { kind: '5.17' } }),
    code: 'console-there',
  },
  { title: 'no host to sign in to', plan: planOf(made, everyHost), code: 'no-ssh' },
  { title: 'a control plane that can’t be signed in to', plan: planOf(made, ['node-1']), code: 'runner-no-ssh' },
  { title: 'a host that can’t be signed in to', plan: planOf(made, ['node-2']), code: 'no-such-host' },
  {
    title: 'no host for Helm',
    plan: planOf({ ...existing, kubernetes: { ...existing.kubernetes, runner: '' } }),
    code: 'no-runner',
  },
  {
    title: 'no kubeconfig',
    plan: planOf({ ...existing, kubernetes: { ...existing.kubernetes, kubeconfig: '' } }),
    code: 'no-kubeconfig',
  },
  {
    title: 'no database password',
    plan: planOf({ ...made, database: { ...database, credential: '' } }),
    code: 'no-password',
  },
])('refuses the migration: $title', ({ plan, code }) => {
  expect(prepare(plan)).toMatchObject({ runbook: null, refused: { code } });
});

test('refuses the migration before the cluster is installed', () => {
  expect(prepare(planOf(made), {}, false).refused?.code).toBe('no-cluster');
});

test('in an existing cluster, a planned Rainbond console blocks migration only once installed', () => {
  const plan = planOf({ ...existing, rainbond: { kind: '5.17' } });
  expect(prepare(plan, {}, false).refused).toBeNull();
  expect(prepare(plan, {}, true).refused?.code).toBe('console-there');
});

test('rolling back a Rainbond console migration requires no database', () => {
  expect(prepare(planOf({ ...made, database: undefined }), { to: 'back' }).refused).toBeNull();
});

test('refuses a rollback after an install has taken over the console', () => {
  expect(prepare(planOf({ ...made, rainbond: { kind: '5.17' } }), { to: 'back' }).refused?.code).toBe('console-there');
});
