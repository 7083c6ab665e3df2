import { expect, test } from 'vitest';
import { internalAddressOf, type PlanHost } from '@/lib/plan/schema';
import { goldenInput } from '@/lib/runbook/testing';
import { compileRestore } from './compile';

const { plan } = goldenInput('three-hosts-debian');
const snapshot = { id: 's', artifact: 'p/s.sealed', sha256: 'a'.repeat(64), bytes: 1 };
const { steps } = compileRestore(plan, plan.hosts, snapshot);
const of = (action: string) => steps.filter((step) => step.action === action);

test('each stage finishes on all hosts before the next starts', () => {
  const order = ['prepare', 'stop', 'data', 'start'].map((part) => `restore-etcd-${part}`);
  for (const [index, action] of order.entries()) {
    expect(of(action)).toHaveLength(plan.hosts.length);
    const before = order[index - 1];
    for (const step of of(action)) expect(step.needs).toEqual(before ? of(before).map(({ id }) => id) : []);
  }
  expect(of('restore-etcd-proof')[0]?.needs).toEqual(of('restore-etcd-start').map(({ id }) => id));
});

test('records the Kubernetes version when the API server starts, because later steps may fail', () => {
  expect(of('restore-etcd-start').flatMap(({ outputs }) => outputs.map(({ id }) => id))).toEqual(['restored-on']);
});

test('restores all members with the same member list and token, and a bumped revision', () => {
  const members = plan.hosts.map((host) => `${host.name}=https://${internalAddressOf(host)}:2380`).join(',');
  for (const { act, files } of of('restore-etcd-prepare')) {
    expect(act).toContain(`members=${members}\n`);
    expect(act).toContain('--bump-revision 1000000000 --mark-compacted');
    expect(files.map(({ content }) => content)).toEqual([
      '@{secret:snapshot-password}\n',
      '@{secret:etcd-cluster-token}\n',
    ]);
  }
});

test('the surviving host becomes the first control plane if the original is lost', () => {
  const [first, , last] = plan.hosts as [PlanHost, PlanHost, PlanHost];
  const alone = compileRestore(plan, [last], snapshot);
  expect(alone.begins).toBe(last.name);
  expect(alone.steps.at(-1)).toMatchObject({
    id: `remove-first/${last.name}`,
    needs: [`restore-etcd-proof/${last.name}`],
  });
  expect(alone.steps.at(-2)?.act).toContain(`lost='${plan.hosts[0]?.name} ${plan.hosts[1]?.name}'`);
  expect(compileRestore(plan, [first], snapshot).begins).toBeUndefined();
  expect(compileRestore(plan, plan.hosts, snapshot).begins).toBeUndefined();
});

test('a restore on the only surviving host creates one member and checks that the others are off', () => {
  const [left, ...others] = plan.hosts as [PlanHost, ...PlanHost[]];
  const { steps: alone, hosts } = compileRestore(plan, [left], snapshot);
  expect(hosts.map(({ name }) => name)).toEqual([left.name]);
  expect(alone).toHaveLength(5);
  expect(alone[0]?.act).toContain(`others='${others.map(internalAddressOf).join(' ')}'`);
  expect(alone[0]?.act).toContain(`members=${left.name}=https://${internalAddressOf(left)}:2380\n`);
});

test('with Longhorn, each member copies its replica records in turn before any API server starts', () => {
  const { plan: template } = goldenInput('first-template');
  const all = compileRestore(template, template.hosts, snapshot).steps;
  const copies = all.filter(({ action }) => action === 'restore-etcd-replicas');
  const starts = all.filter(({ action }) => action === 'restore-etcd-start');
  expect(copies).toHaveLength(3);
  for (const [index, { needs }] of [...copies, ...starts].entries())
    expect(needs).toEqual(expect.arrayContaining(copies.slice(0, index).map(({ id }) => id)));
});
