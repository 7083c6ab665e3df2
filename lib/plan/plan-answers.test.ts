import { expect, test } from 'vitest';
import { headlineOf } from './availability/headline';
import { modelOf } from './availability/model';
import { analyzeFaultTolerance } from './availability/survives';
import { blocking, findingsOf } from './findings';
import { shortage } from './hosts/headroom';
import { minimumHost } from './hosts/host-needs';
import { newPlan } from './new-plan';
import { answerProblems, planAnswersSchema, withAnswers } from './plan-answers';
import { sampleFactsOf } from './samples';
import type { Plan } from './schema';

const answers = {
  hosts: ['10.0.0.11', ' 10.0.0.12', '10.0.0.13'],
  ssh: { user: 'ops', credential: 'key' },
  api: '10.0.0.100',
  application: '10.0.0.101',
};
const of = (change: Partial<typeof answers> = {}): Plan =>
  withAnswers(
    newPlan('prod', 'rainbond-three-hosts', () => 0.2),
    planAnswersSchema.parse({ ...answers, ...change }),
  );
/** The blocking findings for identical hosts of this size. */
const blocks = (plan: Plan, cpus: number, memoryGib: number, diskGib: number) => {
  const facts = sampleFactsOf(plan, (host) => {
    host.cpus = cpus;
    host.memoryBytes = memoryGib * 2 ** 30;
    for (const each of host.filesystems) {
      each.sizeBytes = diskGib * 2 ** 30;
      each.availableBytes = diskGib * 0.8 * 2 ** 30;
    }
  });
  return blocking(findingsOf({ plan, facts, bundle: null }));
};

test('creates a highly available Rainbond plan from three hosts, an SSH login and two virtual IPs', () => {
  const plan = of();
  expect(plan.hosts.map(({ address, ssh }) => `${ssh.user}@${address}:${ssh.port} ${ssh.credential}`)).toEqual([
    'ops@10.0.0.11:22 key',
    'ops@10.0.0.12:22 key',
    'ops@10.0.0.13:22 key',
  ]);
  expect(blocks(plan, 4, 8, 100)).toEqual([]);
  const model = modelOf(plan);
  expect(headlineOf(model, analyzeFaultTolerance(model)).tolerates).toBe(1);
});

test('the two virtual IPs never share a router id', () => {
  for (const random of [0, 0.5, 0.999999]) {
    const { api, application } = newPlan('x', 'rainbond-three-hosts', () => random).entry;
    const ids = [api, application].map((entry) => entry.kind === 'keepalived' && entry.virtualRouterId);
    expect(ids.every((id) => typeof id === 'number' && id >= 52 && id <= 255)).toBe(true);
    expect(ids[0]).not.toBe(ids[1]);
  }
});

test('rejects undersized hosts and accepts the minimum host size', () => {
  const plan = of();
  const said = (found: ReturnType<typeof blocks>) =>
    found.map(({ id, values }) => `${id} ${values.problem ?? ''} ${values.found}`);
  expect(said(blocks(plan, 4, 2, 100))).toContain('plan.hosts.requests memory 4.21');
  expect(said(blocks(plan, 1, 8, 100))).toContain('plan.hosts.requests cpu 2.64');
  expect(said(blocks(plan, 4, 8, 20))).toContain('plan.storage.room size 20.0');
  const { cpus, memoryGib, diskGib } = minimumHost;
  const ids = blocks(plan, cpus, memoryGib, diskGib).map(({ id }) => id);
  expect(ids).not.toContain('plan.hosts.requests');
  expect(ids).not.toContain('plan.storage.room');
  const short = (cpus: number, gib: number) =>
    shortage(
      plan,
      sampleFactsOf(plan, (facts) => Object.assign(facts, { cpus, memoryBytes: gib * 2 ** 30 })),
    )?.problem;
  expect([short(cpus, memoryGib * 0.9), short(2, 8), short(4, 5.5)]).toEqual([undefined, 'surge', 'lost']);
});

test('reports invalid addresses by field and allows empty ones', () => {
  expect(answerProblems(of({ hosts: ['', '', ''], api: '', application: '' })).size).toBe(0);
  expect(answerProblems(of()).size).toBe(0);
  const wrong = answerProblems(
    of({ hosts: ['10.0.0.11', '10.0.0.11', '10.0.0.300'], api: '10.0.0.11', application: 'x y' }),
  );
  expect([...wrong].map(([path, { id }]) => `${path} ${id}`).sort()).toEqual([
    'entry.api.address plan.vip.host',
    'entry.application.address plan.vip.valid',
    'hosts.1.address plan.address.unique',
    'hosts.2.address plan.address.valid',
  ]);
});

test('ignores input that doesn’t apply to the template', () => {
  const one = withAnswers(newPlan('x', 'one-host'), planAnswersSchema.parse(answers));
  expect(one.hosts.map(({ address }) => address)).toEqual(['10.0.0.11']);
  expect(one.entry).toEqual({ api: { kind: 'host' }, application: { kind: 'none' } });
});

test('a cloud plan uses a load balancer’s DNS name instead of virtual IPs', () => {
  const cloud = { ...answers, network: 'cloud', api: 'ignored', application: 'lb.corp.example' };
  const plan = withAnswers(newPlan('prod', 'rainbond-three-hosts'), planAnswersSchema.parse(cloud));
  expect(plan.entry).toMatchObject({
    api: { kind: 'node-balancer' },
    application: { kind: 'load-balancer', address: 'lb.corp.example' },
  });
  expect(answerProblems(plan).size).toBe(0);
  // Slipway can't restrict access to the admin ports through an external load balancer.
  expect(blocks(plan, 8, 16, 200)).toMatchObject([{ id: 'plan.admin.unenforced', risk: true }]);
});
