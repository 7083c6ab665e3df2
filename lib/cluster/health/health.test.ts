import { createTranslator } from 'next-intl';
import { describe, expect, it } from 'vitest';
import { languages } from '@/lib/i18n/languages';
import { textsOf } from '@/lib/i18n/messages';
import { operationLink } from '@/lib/operations/link';
import { samplePlan } from '@/lib/plan/samples';
import { planSchema } from '@/lib/plan/schema';
import { emptyReading, failedReading, successfulReading } from '../reading';
import type { StorageReading } from '../readings';
import { describeNextFailure, describeProblem, type Translator } from './describe';
import { healthOf } from './health';
import { isUndecided } from './problem';
import { dayMs, disk, mysqlGroupSamplePlan, type Situation, sampleClusterView } from './testing';

const healthIn = (situation: Situation = {}) =>
  healthOf({
    planId: 'p',
    plan: situation.plan ?? mysqlGroupSamplePlan,
    view: sampleClusterView(situation),
    now: 0,
    operationLink,
  });
const idsIn = (situation: Situation) => healthIn(situation).problems.map(({ id }) => id);
const nfsDown = { nfs: successfulReading({ address: 'nfs', state: 'down' as const, ms: null, found: '' }, 0) };
const withDisks = (...disks: ReturnType<typeof disk>[]) => ({ readings: { filesystems: successfulReading(disks, 0) } });
const expiring = (days: number) => ({
  readings: { certificates: successfulReading([{ kind: 'api' as const, host: 'node-1', endsAt: days * dayMs }], 0) },
});

it('a fully working cluster is healthy and survives the loss of any host', () => {
  expect(healthIn()).toMatchObject({ state: 'healthy', whole: true, problems: [], undecided: [], next: [] });
  expect(healthIn({ plan: samplePlan() }).state).toBe('healthy');
});

describe('with one host off', () => {
  const health = healthIn({ off: ['node-2'] });

  it('lists the failed host first with a replacement link while all capabilities work', () => {
    expect(health).toMatchObject({ state: 'degraded', whole: false, hostsDown: ['node-2'] });
    expect(health.working).toHaveLength(9);
    expect(health.problems[0]?.action.href).toBe('/plans/p/operations/remove-host?host=node-2&gone=yes');
  });

  it.each(languages)('reports a stuck StatefulSet pod with a link to release it (%s)', (locale) => {
    const view = sampleClusterView({ off: ['node-2'] });
    for (const node of view.nodes) if (node.ready === 'unknown') node.stuckPods = ['shop/db-0'];
    const [problem] = healthOf({ planId: 'p', plan: mysqlGroupSamplePlan, view, now: 0, operationLink }).problems;
    const t = createTranslator({ locale, messages: textsOf(locale) }) as Translator;
    expect(problem && describeProblem(t, problem)).toMatchObject({
      cause: expect.stringContaining('shop/db-0'),
      action: { href: '/plans/p/operations/confirm-host-off?host=node-2' },
    });
  });

  it('losing either remaining host would take down the API and the database', () => {
    expect(health.next).toEqual([
      { hosts: ['node-1', 'node-3'], stops: expect.arrayContaining(['kubernetes-api', 'etcd-quorum', 'database']) },
    ]);
    expect(health.next?.[0]?.stops).not.toContain('storage-io');
  });

  it('detects the host failure before Kubernetes does', () => {
    expect(healthIn({ off: ['node-2'], noticed: false }).hostsDown).toEqual(['node-2']);
  });

  it('loss of database quorum is one problem that lists dependents and a recovery link', () => {
    const { state, problems, working } = healthIn({ off: ['node-2'], mysql: 0 });
    expect(state).toBe('down');
    expect(working).not.toContain('rainbond-console');
    expect(problems.filter(({ kind }) => kind === 'capability-down')).toMatchObject([
      {
        capability: { id: 'database', dependents: ['builds', 'rainbond-console'] },
        action: { href: '/plans/p/operations/recover-mysql' },
      },
    ]);
  });
});

it('reports lost database redundancy when a MySQL member crashes on a running host', () => {
  const { next, hostsDown } = healthIn({ mysql: 2 });
  expect(hostsDown).toEqual([]);
  expect(next).toEqual([{ hosts: ['node-1', 'node-2', 'node-3'], stops: ['builds', 'database', 'rainbond-console'] }]);
});

it('reports both failed hosts, with etcd as the root cause, when two hosts are down', () => {
  const { state, problems } = healthIn({ off: ['node-1', 'node-2'] });
  expect(state).toBe('down');
  expect(problems.map(({ id }) => id)).toEqual(['host/node-1', 'host/node-2', 'down/etcd-quorum']);
  expect(problems[2]?.capability?.dependents).toEqual(['kubernetes-api', 'scheduling', 'builds', 'rainbond-console']);
});

it('reports the Rainbond console as down during a storage outage even if its pods are ready', () => {
  const found = sampleClusterView({ readings: nfsDown }).capabilities.find(({ id }) => id === 'rainbond-console');
  expect(found).toMatchObject({ state: 'down', because: 'storage-io' });
});

it('reports an unreachable cluster as one problem without resolving other problems', () => {
  const { state, problems, undecided, next } = healthIn({ blind: true });
  expect([state, problems.map(({ id }) => id), next]).toEqual(['unknown', ['unreachable'], null]);
  for (const id of ['host/node-2', 'down/database', 'degraded/etcd-quorum', 'disk/node-1/%2F', 'volume/a'])
    expect(isUndecided(id, undecided), id).toBe(true);
});

it('missing data is never reported as healthy', () => {
  expect(healthIn({ readings: { etcd: emptyReading } })).toMatchObject({
    state: 'unknown',
    whole: false,
    problems: [],
  });
  expect(idsIn({ readings: { etcd: failedReading(emptyReading, 'no curl', 0) } })).toEqual(['unknown/etcd-quorum']);
});

it.each([
  [disk('node-1', 69), undefined],
  [disk('node-1', 70, { name: '/opt/rainbond' }), 'warning'],
  [disk('node-1', 85), 'critical'],
  [disk('node-1', 5, { inodes: 0.99 }), 'critical'],
  [disk('node-1', 79, { kind: 'volume', name: 'shop/data' }), undefined],
  [disk('node-1', 96, { kind: 'volume', name: 'shop/data' }), 'critical'],
])('disk severity depends on byte and inode usage: %#', (one, severity) => {
  const { problems, whole } = healthIn(withDisks(one));
  expect([problems[0]?.severity, whole]).toEqual([severity, true]);
});

it('a disk problem stays open while usage is just below the threshold', () => {
  const undecidedAt = (percent: number) => healthIn(withDisks(disk('node-1', percent))).undecided;
  expect(undecidedAt(68)).toContain('disk/node-1/%2F');
  expect(undecidedAt(66)).not.toContain('disk/node-1/%2F');
});

it.each([
  [61, undefined],
  [60, 'warning'],
  [14, 'critical'],
  [-3, 'critical'],
])('a cluster certificate that expires in %i days is reported as %s', (days, severity) => {
  expect(healthIn(expiring(days)).problems[0]?.severity).toBe(severity);
});

it.each(languages)('every problem has a title, a cause and an action in %s', (locale) => {
  const onError = (error: Error) => {
    throw error;
  };
  const t = createTranslator({ locale, messages: textsOf(locale), onError }) as Translator;
  const situations: Situation[] = [
    { off: ['node-2'], mysql: 0 },
    { off: ['node-1', 'node-2'] },
    { blind: true },
    { readings: { ...nfsDown, etcd: failedReading(emptyReading, 'no curl', 0) } },
    { readings: { etcdSpace: successfulReading({ bytes: 90, used: 9, of: 99, full: false }, 0) } },
    withDisks(disk('node-1', 91), disk('node-2', 5, { inodes: 0.9 })),
    expiring(3),
  ];
  for (const { problems, next } of situations.map((situation) => healthIn(situation))) {
    expect(problems).not.toEqual([]);
    const described = problems.map((problem) => describeProblem(t, problem));
    const texts = described.flatMap(({ title, cause, action }) => [title, cause, action.label]);
    for (const text of [...texts, ...describeNextFailure(t, next)]) expect(text).toMatch(/^[^{}]{4,}$/);
  }
});

it.each([
  [0, 'rbd-mq isn’t ready.'],
  [1, '0 of 3 rbd-chaos pods ready.'],
])('with no ready builder and %i ready message queues, the build outage’s cause is: %s', (queues, cause) => {
  const components = Object.entries({ 'rbd-chaos': 0, 'rbd-mq': queues, 'rbd-app-ui': 3 }).map(([name, ready]) => ({
    name,
    ready,
    wanted: 3,
    pods: [],
    image: '',
  }));
  const rainbond = successfulReading({ conditions: [], components, causes: [], version: '', suffix: '' }, 0);
  const t = createTranslator({ locale: 'en', messages: textsOf('en') }) as Translator;
  expect(healthIn({ readings: { rainbond } }).problems.map((problem) => describeProblem(t, problem))).toMatchObject([
    { title: 'Builds are down', cause },
  ]);
});

const entryWith = (consolePort: { open: boolean; serving?: true }) => {
  const ports = [
    { port: 80, open: true },
    { port: 7070, ...consolePort },
  ].map((each) => ({ ...each, ms: 1, found: '' }));
  return successfulReading({ address: 'entry', from: '', ports }, 0);
};

it('a console that answers is neither listed as down nor a second problem', () => {
  const health = healthIn({ readings: { ...nfsDown, entry: entryWith({ open: true, serving: true }) } });
  expect(health.problems.map(({ id }) => id)).toEqual(['down/storage-io']);
  expect(health.problems[0]?.capability?.dependents).not.toContain('rainbond-console');
  expect(isUndecided('down/rainbond-console', health.undecided)).toBe(false);
});

it('a closed console port is one problem', () => {
  expect(idsIn({ readings: { entry: entryWith({ open: false }) } })).toEqual(['down/rainbond-console']);
});

describe('on Longhorn', () => {
  const plan = planSchema.parse({ ...mysqlGroupSamplePlan, storage: { kind: 'longhorn' } });
  const t = createTranslator({ locale: 'en', messages: textsOf('en') }) as Translator;
  const described = (storage: StorageReading, ...disks: ReturnType<typeof disk>[]) =>
    healthIn({
      plan,
      readings: { ...withDisks(...disks).readings, storage: successfulReading(storage, 0) },
    }).problems.map((problem) => describeProblem(t, problem));

  it('faulted volumes are one problem with a way out', () => {
    const faulted = ['rbd-system/minio-data-minio-0', 'shop/db'];
    expect(described({ state: 'down', found: faulted.join(), faulted })).toMatchObject([
      {
        title: 'Some volumes are unavailable',
        cause: expect.not.stringContaining('as a result'),
        action: { label: 'See how to recover volumes' },
      },
    ]);
  });

  it('a full disk is one problem, unless another disk of the host is full too', () => {
    const full = disk('node-1', 81);
    const storage: StorageReading = { state: 'up', found: '', disks: { 'node-1': full }, limitPercent: 90 };
    expect(described(storage, full)).toMatchObject([
      { title: '/ on node-1 is 81 % full', cause: expect.stringContaining('From 90 %, Longhorn') },
    ]);
    expect(described(storage, { ...full, name: '/boot', used: 9, of: 10 })).toHaveLength(2);
  });
});
