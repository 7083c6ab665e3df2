import fc from 'fast-check';
import { expect, it } from 'vitest';
import type { IncidentAlert } from '@/lib/alerts/alert';
import type { ApplicationSummary } from '@/lib/cluster/applications/component';
import { healthOf } from '@/lib/cluster/health/health';
import { isUndecided, type Problem } from '@/lib/cluster/health/problem';
import { disk, mysqlGroupSamplePlan, type Situation, sampleClusterView } from '@/lib/cluster/health/testing';
import { emptyReading, successfulReading } from '@/lib/cluster/reading';
import { operationLink } from '@/lib/operations/link';
import { planSchema } from '@/lib/plan/schema';
import { type PlannedWork, plannedProblems } from './planned';
import { emptyTracking, track } from './track';

type Flags = {
  work?: PlannedWork;
  muted?: boolean;
  maintenance?: string[];
  /** The host of each stopped component. */
  stopped?: Record<string, string>;
  /** Whether the phase starts with state stored in an earlier release's format. */
  upgraded?: true;
  /** Hours by which the clock is set as the phase starts. Only a step forward is announced to `track`. */
  clockStep?: number;
};
type Phase = [seconds: number, situation?: Situation, flags?: Flags];

const during = (kind: string, ...hosts: string[]) => ({ work: { kind, hosts, recovering: hosts } });

function checkOf(situation?: Situation, { work, maintenance, stopped = {} }: Flags = {}) {
  const affected = Object.entries(stopped).map(([id, host]) => ({
    id,
    team: 'sales',
    application: '',
    component: id,
    state: 'down',
    hosts: [host],
    claims: [`sales/${id}`],
  }));
  const view = { ...sampleClusterView(situation), maintenance };
  if (view.api.state === 'answering') view.applications = { affected, total: affected.length } as ApplicationSummary;
  const health = healthOf({ planId: 'p', plan: mysqlGroupSamplePlan, view, now: 0, operationLink });
  return { health, planned: plannedProblems(mysqlGroupSamplePlan, view, health, work ?? null) };
}

/**
 * Simulates a health check every five seconds, and less often late in a long phase. The state passes through JSON in
 * each phase, as in a restart. Returns each alert as `second event first-problem`.
 */
function play(...phases: Phase[]) {
  let [tracking, now, offset] = [emptyTracking, 0, 0];
  const checks = new Map<Phase, ReturnType<typeof checkOf>>();
  const [alerts, timeline, sent]: [string[], string[], IncidentAlert[]] = [[], [], []];
  for (const phase of phases) {
    const [seconds, situation, flags] = phase;
    const { health, planned } = checks.get(phase) ?? checkOf(situation, flags);
    checks.set(phase, { health, planned });
    const stepMs = (flags?.clockStep ?? 0) * 3_600_000;
    offset += stepMs;
    const newer = [
      'last',
      'suppressed',
      'explainedAt',
      'explainedBy',
      'history',
      'checkedAt',
      'flapping',
      'returns',
      'returnedAt',
    ];
    if (flags?.upgraded)
      tracking = JSON.parse(JSON.stringify(tracking, (key, value) => (newer.includes(key) ? undefined : value)));
    const [start, end] = [now, now + seconds * 1000];
    for (; now < end; now = Math.min(end, now + (now - start < 600_000 ? 5_000 : 150_000))) {
      const step = track(tracking, health, {
        now: now + offset,
        clockStepMs: now === start ? Math.max(0, stepMs) : 0,
        planned,
        cluster: { id: 'p', name: 'prod' },
        muted: flags?.muted ?? false,
      });
      sent.push(...step.alerts);
      tracking = now === start || step.alerts.length > 0 ? JSON.parse(JSON.stringify(step.tracking)) : step.tracking;
      alerts.push(...step.alerts.map(({ event, problems }) => `${now / 1000} ${event} ${problems[0]?.id}`));
      timeline.push(
        ...step.changes.map(
          ({ at, change, problem, planned }) => `${at / 1000} ${change} ${problem.id}${planned ? ' planned' : ''}`,
        ),
      );
    }
  }
  return { alerts, timeline, tracking, sent };
}

const off = { off: ['node-2'] };
const full = (percent: number, host = 'node-1'): Situation => ({
  readings: {
    filesystems: successfulReading(
      mysqlGroupSamplePlan.hosts.map(({ name }) => disk(name, name === host ? percent : 40)),
      0,
    ),
  },
});

it('a one-hour host outage sends one alert and one recovery', () => {
  const { alerts, tracking } = play([50, { ...off, noticed: false }], [3600, off], [60, { mysql: 2 }], [6 * 3600]);
  expect(alerts).toEqual(['50 opened host/node-2', '3740 resolved host/node-2']);
  expect(tracking).toEqual(emptyTracking);
});

it('an expected database failover sends no second alert', () => {
  expect(play([60, off], [45, { ...off, mysql: 0 }], [300, off]).alerts).toEqual(['15 opened host/node-2']);
});

it('each new outage during an open incident raises an alert', () => {
  const outage = { ...off, mysql: 0 };
  expect(play([60, off], [300, outage], [300, off], [100, outage]).alerts).toEqual([
    '15 opened host/node-2',
    '115 worsened down/database',
    '435 improved host/node-2',
    '715 worsened down/database',
  ]);
});

it('a short outage appears in the timeline without an alert', () => {
  expect(play([20, { mysql: 0 }], [60])).toMatchObject({
    alerts: [],
    timeline: ['0 began down/database', '20 ended down/database'],
  });
});

it('a flapping host produces a single incident', () => {
  const flap: Phase[] = [[10, off], [20]];
  expect(play(...flap, ...flap, ...flap, ...flap, [60]).alerts).toEqual([
    '30 opened host/node-2',
    '130 resolved host/node-2',
  ]);
});

it('an unreachable cluster raises an alert and resolves no problems', () => {
  const { alerts } = play([60, { ...full(90), ...off }], [60, { ...full(90), ...off }], [900, { blind: true }]);
  expect(alerts).toEqual(['15 opened host/node-2', '60 opened disk/node-1/%2F', '165 worsened unreachable']);
});

it('missing data just after startup resolves no problems', () => {
  const readings = {
    objects: emptyReading,
    rainbond: emptyReading,
    api: emptyReading,
    etcd: emptyReading,
    filesystems: emptyReading,
  };
  expect(play([60, off], [120, { readings }], [60, off]).alerts).toEqual(['15 opened host/node-2']);
});

it('a host restart during an operation is marked as planned and raises no alert', () => {
  const { alerts, timeline } = play(
    [600, off, during('restart-hosts', 'node-2')],
    [120, {}, during('restart-hosts', 'node-2')],
    [60],
  );
  expect(alerts).toEqual([]);
  expect(timeline).toContain('0 began host/node-2 planned');
});

it('an operation suppresses neither disk alerts nor outages that outlast it', () => {
  const { alerts } = play([600, { ...full(95), ...off }, during('drill', 'node-2')], [10, { ...full(95), ...off }]);
  expect(alerts).toEqual(['60 opened disk/node-1/%2F', '600 opened host/node-2']);
});

it('muting defers alerts for ongoing problems without blocking recovery messages', () => {
  const muted = { muted: true };
  expect(play([600, off, muted], [5, off]).alerts).toEqual(['600 opened host/node-2']);
  expect(play([600, off, muted], [60, {}, muted], [60]).alerts).toEqual([]);
  expect(play([60, off], [60, {}, muted]).alerts).toEqual(['15 opened host/node-2', '90 resolved host/node-2']);
});

it('disk alerts escalate and resolve without flapping around the threshold', () => {
  const { alerts } = play(
    [600, full(70)],
    [600, full(69)],
    [600, full(71)],
    [60, full(86)],
    [60, full(84)],
    [60, full(86)],
    [60, full(50)],
  );
  expect(alerts.map((alert) => alert.split(' ', 2).join(' '))).toEqual([
    '300 opened',
    '1800 worsened',
    '2010 resolved',
  ]);
});

it('an ongoing disk alert doesn’t suppress a host’s alert or recovery', () => {
  const { alerts } = play([600, full(75)], [60, { ...full(75), ...off }], [60, full(75)]);
  expect(alerts).toEqual(['300 opened disk/node-1/%2F', '615 opened host/node-2', '690 resolved host/node-2']);
});

const eventsOf = (...phases: Phase[]) => play(...phases).alerts.map((alert) => alert.replace(/^\d+ /, ''));
const behind = {
  readings: { nfs: successfulReading({ address: 'there', state: 'limited' as const, ms: 1, found: '' }, 0) },
};
const day = 86_400;

it.each<[string, Phase[], string[]]>([
  [
    'a second loss of redundancy',
    [
      [600, behind],
      [600, { ...behind, mysql: 2 }],
    ],
    ['opened degraded/storage-io', 'worsened degraded/database'],
  ],
  [
    'lost redundancy that the lost host doesn’t explain',
    [
      [600, off],
      [600, { ...off, ...behind }],
    ],
    ['opened host/node-2', 'worsened host/node-2'],
  ],
  [
    'what remains after Slipway was cut off',
    [
      [300, { blind: true }],
      [600, { mysql: 2 }],
    ],
    ['opened unreachable', 'improved degraded/database'],
  ],
  [
    'a member that doesn’t rejoin with its host',
    [
      [600, off],
      [600, { mysql: 2 }],
    ],
    ['opened host/node-2', 'improved degraded/database', 'worsened degraded/database'],
  ],
  [
    'an open incident once a day',
    [[2.5 * day, off]],
    ['opened host/node-2', 'reminder host/node-2', 'reminder host/node-2'],
  ],
  ['an outage during a volume restore', [[600, { mysql: 0 }, during('restore-volume')]], ['opened down/database']],
  [
    'another host than the one being restarted',
    [[600, off, during('restart-hosts', 'node-1')]],
    ['opened host/node-2'],
  ],
  [
    'a failover that never ends during a drill',
    [[900, { ...off, mysql: 0 }, during('drill', 'node-2')]],
    ['opened down/database'],
  ],
  [
    'a lost host during a database restore',
    [[600, { ...off, mysql: 0 }, during('restore-mysql')]],
    ['opened host/node-2'],
  ],
  ['an outage during maintenance', [[600, { mysql: 0 }, { maintenance: ['node-2'] }]], ['opened down/database']],
  [
    'the return of a host that entered maintenance while down',
    [
      [600, off],
      [600, {}, { maintenance: ['node-2'] }],
    ],
    ['opened host/node-2', 'resolved host/node-2'],
  ],
  [
    'no recovery just because a repair has started',
    [
      [600, off],
      [600, off, during('restart-hosts', 'node-2')],
    ],
    ['opened host/node-2'],
  ],
])('sends a notification for %s', (_title, phases, expected) => {
  expect(eventsOf(...phases)).toEqual(expected);
});

it.each<[string, Situation, Flags]>([
  ['the database member on a drained host', { mysql: 2 }, during('remove-host', 'node-2')],
  ['a host that is off for maintenance', { off: ['node-2'] }, { maintenance: ['node-2'] }],
  ['the database during its restore', { mysql: 0 }, during('restore-mysql')],
  ['the cluster during an etcd restore', { blind: true }, during('restore-etcd')],
  ['an application’s own crash', {}, { stopped: { shop: 'node-1' } }],
])('sends no notification for %s', (_title, situation, flags) => {
  expect(eventsOf([3600, situation, flags])).toEqual([]);
});

it('alerts list only the failed host’s applications by name, until they recover', () => {
  const { sent } = play(
    [120, off, { stopped: { shop: 'node-2', orders: 'node-2', broken: 'node-1' } }],
    [300, off, { stopped: { orders: 'node-3', broken: 'node-1' } }],
    [80, {}, { stopped: { orders: 'node-3', broken: 'node-1' } }],
    [60, {}, { stopped: { broken: 'node-1' } }],
  );
  expect(
    sent.map(({ event, applications }) => [event, applications?.affected.map(({ id }) => id), applications?.others]),
  ).toEqual([
    ['opened', ['shop', 'orders'], 1],
    ['improved', ['orders'], 1],
    ['resolved', [], 1],
  ]);
});

it('the alert for a faulted volume names only the applications that use it', () => {
  const plan = planSchema.parse({ ...mysqlGroupSamplePlan, storage: { kind: 'longhorn' } });
  const storage = successfulReading({ state: 'down' as const, found: 'sales/db', faulted: ['sales/db'] }, 0);
  const { sent } = play([60, { plan, readings: { storage } }, { stopped: { db: 'node-1', broken: 'node-1' } }]);
  expect(sent).toMatchObject([{ applications: { affected: [{ id: 'db' }], others: 1 } }]);
});

const repeated = (times: number, ...cycle: Phase[]) => Array.from({ length: times }, () => cycle).flat();
const ports = [80, 443, 6060, 7070, 8443].map((port) => ({ port, open: false, ms: null, found: '' }));
const entryDown = { readings: { entry: successfulReading({ address: '10.0.0.101', from: '', ports }, 0) } };
const shopStopped = { stopped: { shop: 'node-2' } };

it.each<[string, Phase, Phase]>([
  ['a host is down 1 minute in 4', [60, off], [180]],
  ['a MySQL member is missing 2 minutes in 6', [120, { mysql: 2 }], [240]],
  ['Slipway’s link drops 1 minute in 10', [60, { blind: true }], [540]],
  ['the entry is down 35 s in 75', [35, entryDown], [40]],
  ['the entry is down 10 s in 30', [10, entryDown], [20]],
  ['the entry is down 10 s in 15 minutes', [10, entryDown], [890]],
  ['a host and its application are down 10 minutes in 45', [600, off, shopStopped], [2100]],
  ['a host and the database are down 3 minutes in 120', [180, { ...off, mysql: 0 }], [7020]],
  ['the database is down 5 minutes in 10 while a host is off', [300, { ...off, mysql: 0 }], [300, off]],
  ['a disk fills up every hour', [600, full(90)], [3000]],
])(
  'a day on which %s sends at most ten messages, with the frequency',
  (_title, bad, good) => {
    const times = day / (bad[0] + good[0]);
    const { sent, tracking } = play(...repeated(times, bad, good), [4 * 3600]);
    expect(sent.length).toBeLessThanOrEqual(10);
    expect(sent.slice(0, -1).some(({ problems }) => problems.some(({ flapping }) => flapping))).toBe(true);
    expect(sent.at(-1)?.problems.map(({ flapping }) => flapping?.count)).toContain(times);
    expect(tracking.incidents).toEqual([]);
  },
  120_000,
);

const flappingHost = repeated(5, [60, off], [180]);

it.each<[string, Phase[], string[]]>([
  ['a lasting outage and its end', [[900, off], [60]], ['1505 worsened host/node-2', '2130 resolved host/node-2']],
  [
    'another outage and its end',
    [[60, { mysql: 0 }], [300]],
    ['1240 worsened down/database', '1335 improved host/node-2'],
  ],
  [
    'a later single outage',
    [[3000], [60, off], [60]],
    ['2850 resolved host/node-2', '4215 opened host/node-2', '4290 resolved host/node-2'],
  ],
])('a flapping host doesn’t hide %s', (_title, phases, expected) => {
  expect(play(...flappingHost, ...phases).alerts.slice(4)).toEqual(['480 opened host/node-2', ...expected]);
});

it.each<[string, Phase[]]>([
  ['a host fails in bursts', repeated(4, ...repeated(3, [60, off], [120]), [6660])],
  ['an application keeps crashing after its host failed', repeated(80, [60, off, shopStopped], [200, off])],
  ['a disk hovers around the critical limit', repeated(36, [300, full(86)], [900, full(75)])],
])(
  'hours in which %s send at most ten messages',
  (_title, phases) => {
    const events = eventsOf(...phases, [4 * 3600]);
    expect(events.length).toBeLessThanOrEqual(10);
    expect(events.at(-1)).toMatch(/^resolved/);
  },
  120_000,
);

it('a flapping host that is shut down for maintenance isn’t reported as recovered', () => {
  const { alerts } = play(...flappingHost, [3000, off, { maintenance: ['node-2'] }], [3000]);
  expect(alerts.slice(5)).toEqual(['6000 resolved host/node-2']);
});

it('a failover that begins before its host’s failure is detected doesn’t count as flapping', () => {
  const { alerts } = play(...repeated(2, [60, { mysql: 2 }], [240]), [20, { mysql: 2 }], [280, off], [60]);
  expect(alerts.at(-1)).toMatch(/^930 resolved/);
});

it('an application’s recovery is sent promptly, also at the third host failure of an incident', () => {
  const failures = ['node-1', 'node-2', 'node-3'].flatMap((host): Phase[] => [
    [100, { ...behind, off: [host] }, { stopped: { shop: host } }],
    [300, { ...behind, off: [host] }],
    [200, behind],
  ]);
  const { sent } = play(...failures);
  const recoveries = sent.filter(
    ({ applications }, index) => !applications?.affected.length && sent[index - 1]?.applications?.affected.length,
  );
  expect(recoveries.map(({ at }) => (at / 1000) % 600 <= 100 + 90)).toEqual([true, true, true]);
});

it('planned restarts don’t count as flapping', () => {
  const restarts = repeated(4, [60, off, during('restart-hosts', 'node-2')], [60]);
  expect(play(...restarts, [60, off], [60]).alerts).toEqual(['495 opened host/node-2', '570 resolved host/node-2']);
});

it('the end of each outage is sent promptly, also at the third host failure of an incident', () => {
  const failures = ['node-1', 'node-2', 'node-3'].flatMap((host): Phase[] => [
    [40, { ...behind, off: [host], mysql: 0 }],
    [160, { ...behind, off: [host] }],
    [200, behind],
  ]);
  const { sent } = play(...failures);
  const endsOf = (prefix: string) =>
    sent.filter(({ ended }) => ended?.some(({ id }) => id.startsWith(prefix))).map(({ at }) => (at / 1000) % 400);
  expect(endsOf('down/database').map((second) => second <= 40 + 90)).toEqual([true, true, true]);
  expect(endsOf('host/').map((second) => second <= 200 + 90)).toEqual([true, true, true]);
});

it('a host’s return is sent while its application is still starting', () => {
  expect(play([60, off, shopStopped], [150, {}, shopStopped], [60]).sent).toMatchObject([
    { event: 'opened' },
    { event: 'improved', at: 150_000, ended: [{ id: 'host/node-2' }] },
    { event: 'resolved', applications: { affected: [] } },
  ]);
});

it.each([-8, 30])('setting the clock by %i hours at any moment changes no message', (clockStep) => {
  const phases: Phase[] = [[10, off], [50, off], [10], [100], ...flappingHost, [2400]];
  const expected = eventsOf(...phases);
  for (const [index, [seconds, situation]] of phases.entries())
    expect(eventsOf(...phases.with(index, [seconds, situation, { clockStep }]))).toEqual(expected);
});

it('resumes an incident stored by an earlier release', () => {
  const { sent } = play([600, { ...off, mysql: 0 }], [600, { ...off, mysql: 0 }, { upgraded: true }], [600, off], [60]);
  expect(sent.map(({ event }) => event)).toEqual(['opened', 'improved', 'resolved']);
  expect(new Set(sent.map(({ incident }) => incident)).size).toBe(1);
});

it('after any sequence of failures, mutes and operations, the last message describes the present state', () => {
  const situations = fc
    .tuple(
      fc.constantFrom<Situation>({}, {}, off, { off: ['node-3'] }, { off: ['node-1', 'node-2'] }, { blind: true }),
      fc.constantFrom(undefined, undefined, 2, 0),
      fc.constantFrom<Situation>({}, behind, full(75), full(95)),
    )
    .map(([hosts, mysql, rest]): Situation => ({ ...hosts, mysql, ...rest }));
  const stopped = fc.dictionary(fc.constantFrom('shop', 'orders'), fc.constantFrom('node-2', 'node-3'), { maxKeys: 2 });
  const flags = fc
    .tuple(
      stopped,
      fc.constantFrom<Flags>(
        {},
        {},
        { muted: true },
        { maintenance: ['node-2'] },
        { upgraded: true },
        during('drill', 'node-2'),
        during('restore-etcd'),
      ),
    )
    .map(([stopped, rest]): Flags => ({ stopped, ...rest }));
  const phases = fc.array(fc.tuple(fc.constantFrom(10, 45, 120, 400), situations, flags), { maxLength: 8 });
  const property = fc.property(phases, situations, stopped, (history, situation, stopped) => {
    const { sent } = play(...history, [2 * 3600, situation, { stopped }]);
    const { health } = checkOf(situation, { stopped });
    for (const topic of ['availability', 'disks']) {
      const messages = sent.filter((alert) => alert.topic === topic);
      expect(messages.map(({ event }) => `${event} `).join('')).toMatch(
        /^(opened (worsened |improved )*(resolved |$))*$/,
      );
      const last = messages.at(-1)?.event === 'resolved' ? undefined : messages.at(-1);
      const names = (problems: Problem[] = []) => problems.map(({ id, severity }) => `${severity} ${id}`);
      const present = health.problems.filter((problem) => problem.topic === topic);
      const claimed = last?.problems.filter(({ id }) => !isUndecided(id, health.undecided));
      expect(names(present)).toEqual(expect.arrayContaining(names(claimed)));
      expect(names(last?.problems)).toEqual(
        expect.arrayContaining(names(present.filter(({ explainedBy }) => !explainedBy?.length))),
      );
      if (topic === 'disks' || !health.applications) continue;
      const named = last?.applications?.affected.map(({ id }) => id) ?? [];
      const stranded = Object.entries(stopped).flatMap(([id, host]) => (situation.off?.includes(host) ? [id] : []));
      expect(named).toEqual(expect.arrayContaining(stranded));
      // An earlier release's state doesn't record which applications were named.
      if (!history.some(([, , { upgraded }]) => upgraded))
        expect(Object.keys(stopped)).toEqual(expect.arrayContaining(named));
    }
  });
  fc.assert(property, { seed: 53, numRuns: 150 });
}, 120_000);
