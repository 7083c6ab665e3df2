import { describe, expect, test } from 'vitest';
import type { Plan } from '@/lib/plan/schema';
import { runWith } from '@/lib/runbook/kubernetes/testing/host';
import { goldenInput } from '@/lib/runbook/testing';
import { compileRemoval, type Removal } from './compile';

function removal(golden: string, name: string, change: Partial<Removal> = {}) {
  const { plan, facts } = goldenInput(golden);
  const host = plan.hosts.find((each) => each.name === name);
  const runner = plan.hosts.find((each) => each.name !== name && each.roles.includes('control-plane'));
  if (!host || !runner) throw new Error(`${golden} has no ${name}`);
  const none = { away: [], alone: [], forced: [], volumes: [] };
  return compileRemoval({ plan, facts, host, runner, gone: false, ...none, ...change });
}
const idsOf = (...input: Parameters<typeof removal>) => removal(...input).steps.map(({ id }) => id);

test('removing a worker has no etcd or virtual IP steps', () => {
  expect(idsOf('six-hosts-openeuler', 'node-6')).toEqual([
    ...['remove-cordon/node-1', 'remove-drain/node-1', 'remove-clean/node-6', 'remove-node/node-1'],
    ...[1, 2, 3, 4, 5].map((number) => `remove-names/node-${number}`),
    'remove-verify/node-1',
  ]);
});

describe('removing a MySQL group member', () => {
  const leaving = (gone: boolean) =>
    removal('rainbond-three-hosts', 'node-3', { gone }).steps.find(({ action }) => action === 'remove-from-group');
  /** @param members the member states that kubectl reports until the label is removed. */
  const act = (members: string) =>
    runWith(
      {
        sleep: 'true',
        kubectl: `case $1 in label) echo "$*"; touch "$0.left" ;; *) [ -e "$0.left" ] || echo ' ${members} ' ;; esac`,
      },
      leaving(false)?.act.replaceAll('wait_for 120', 'wait_for 1') ?? '',
    );

  test.each([true, false])('removes the MySQL member from the member list (host lost: %s)', (gone) => {
    const { steps } = removal('rainbond-three-hosts', 'node-3', { gone });
    const keepers = steps.find(({ action }) => action === 'mysql-keepers');
    expect(keepers?.files[0]?.content).toContain('members: 10.0.0.11 10.0.0.12\n');
    expect(keepers?.needs).toEqual([expect.stringMatching(/^remove-node/)]);
  });

  test('stops the MySQL member gracefully unless its host is lost', () => {
    const { exitCode, said } = act('node-1=True node-2=True node-3=True');
    expect(exitCode).toBe(0);
    expect(said).toContain('label node node-3 slipway.io/mysql-');
    expect(leaving(true)).toBeUndefined();
  });

  test('keeps the MySQL member if another member has left the group since the review', () => {
    const { exitCode, said } = act('node-1=True node-2=False node-3=True');
    expect(exitCode).toBe(1);
    expect(said).toContain('MySQL on node-2 is not a ready group member');
    expect(said).not.toContain('label');
  });
});

test('stops the builder, which keeps a volume mounted, before the host leaves MySQL and etcd', () => {
  const { steps } = removal('rainbond-three-hosts', 'node-3');
  const stop = steps[steps.findIndex(({ action }) => action === 'remove-drain') + 1] ?? expect.fail();
  expect(runWith({ kubectl: 'echo "$*"' }, stop.act).said).toContain(
    '{"spec":{"nodesForChaos":[{"name":"node-1"},{"name":"node-2"}]}}',
  );
  const answers = ['true', 'echo pod/rbd-chaos-a', 'exit 1'];
  expect(answers.map((kubectl) => runWith({ kubectl }, stop.observe).exitCode)).toEqual([0, 1, 3]);
  expect(idsOf('rainbond-three-hosts', 'node-3', { gone: true })).not.toContain(stop.id);
});

test('runs no steps on a lost host or other unreachable hosts', () => {
  const { steps, hosts, removes } = removal('remove-host', 'node-3', { gone: true, away: ['node-2'] });
  expect(new Set(steps.map(({ host }) => host))).toEqual(new Set(['node-1']));
  expect(hosts.map(({ name }) => name)).toEqual(['node-1']);
  expect(removes).toEqual(['node-3']);
  expect(steps.map(({ action }) => action)).toContain('remove-member');
  expect(steps.map(({ action }) => action)).not.toContain('remove-drain');
});

test('takes an etcd snapshot before removing a control plane, even a lost one', () => {
  for (const gone of [false, true]) {
    const [first, second] = removal('remove-host', 'node-3', { gone }).steps;
    expect(first).toMatchObject({ id: 'back-up-etcd/node-1', keeps: { newest: null } });
    expect(second?.needs).toEqual([first?.id]);
  }
});

test('removing the first control plane writes the kubeadm-init markers on the next one', () => {
  expect(idsOf('remove-host', 'node-1')).toContain('remove-first/node-2');
  expect(idsOf('remove-host', 'node-3').filter((id) => id.startsWith('remove-first'))).toEqual([]);
});

test('accepted pod deletions are part of the runbook, so a new pod requires accepting again', () => {
  const cordon = (alone: string[]) =>
    removal('remove-host', 'node-1', { alone }).steps.find(({ action }) => action === 'remove-cordon')?.act;
  expect(cordon(['default/a'])).toContain('pod default/a will be deleted');
  expect(cordon(['default/a'])).not.toBe(cordon(['default/a', 'default/b']));
});

test('goodrain.me resolves to the next gateway, or to the shared gateway address', () => {
  const { plan } = goldenInput('remove-host');
  const patch = (change: Partial<Plan['entry']>) =>
    removal('remove-host', 'node-1', { plan: { ...plan, entry: { ...plan.entry, ...change } } }).steps.find(
      ({ action }) => action === 'remove-from-rainbond',
    )?.act;
  expect(patch({})).toContain('{"name":"node-2","internalIP":"10.0.0.101"');
  const balancer = { kind: 'load-balancer', address: '10.0.0.102', declared: '' } as const;
  expect(patch({ application: balancer })).toContain('{"name":"node-2","internalIP":"10.0.0.12"');
});

test('in an existing cluster, changes only hosts that Slipway has SSH access to', () => {
  const { plan } = goldenInput('remove-host');
  const existing: Plan = {
    ...plan,
    kubernetes: { ...plan.kubernetes, distribution: 'existing', runner: 'node-2' },
    entry: {
      api: { kind: 'load-balancer', address: 'k8s.corp.example', port: 6443, declared: '' },
      application: { kind: 'none' },
    },
    hosts: plan.hosts.map((host) => ({
      ...host,
      ssh: { ...host.ssh, credential: host.name === 'node-4' ? '' : 'key' },
    })),
  };
  const foreign = { endpoint: 'k8s.corp.example', etcdData: '/data/etcd' };
  const { steps } = removal('remove-host', 'node-1', { plan: existing, foreign });
  const actions = steps.map(({ action }) => action);
  expect(actions.slice(0, 3)).toEqual(['back-up-etcd', 'remove-addresses', 'remove-cordon']);
  expect(steps[1]?.act).toContain('getent ahostsv4 k8s.corp.example');
  expect(steps.find(({ action }) => action === 'remove-clean')?.act).toContain('data=/data/etcd');
  expect(actions).not.toContain('remove-first');
  expect(steps.filter(({ action }) => action === 'remove-names').map(({ host }) => host)).not.toContain('node-4');
});
