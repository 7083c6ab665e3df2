import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import fc from 'fast-check';
import { SMTPServer } from 'smtp-server';
import { afterAll, beforeAll, beforeEach, expect, it, vi } from 'vitest';
import { channelSchema } from '@/lib/alerts/channel';
import { listChannels, openChannel, saveChannel } from '@/lib/alerts/channels';
import { deleteHeartbeat, readHeartbeat, saveHeartbeat, sendHeartbeat } from '@/lib/alerts/heartbeat';
import { allClusters, setMute } from '@/lib/alerts/mutes';
import { Outbox, retryNow, sendTest } from '@/lib/alerts/outbox';
import { type TestReceiver, testReceiver, type WebhookAlert } from '@/lib/alerts/testing';
import { componentsOf } from '@/lib/cluster/applications/components-of';
import { summaryOf } from '@/lib/cluster/applications/summary';
import { readingsOf } from '@/lib/cluster/applications/testing';
import { mysqlGroupSamplePlan, type Situation, sampleClusterView } from '@/lib/cluster/health/testing';
import type { Installed } from '@/lib/cluster/installed';
import { emptyReading, failedReading, successfulReading } from '@/lib/cluster/reading';
import { storeLiveDatabaseBackup } from '@/lib/operations/back-up-platform/testing/stored-backup';
import { stopQueue } from '@/lib/runs/worker/queue';
import { endPassiveMode, passiveRestriction } from '@/lib/store/passive';
import { createPlan } from '@/lib/store/plans';
import { type TestDatabase, testDatabase } from '@/lib/store/testing';
import { metricNames, metricsText } from './metrics';
import type { SlipwayHealth } from './own-health';
import { readReports } from './reports';
import { timelineOf } from './timeline';
import { Watch } from './watch';

/** Uses a real database and real receivers, with a simulated clock and simulated cluster readings. */
vi.setConfig({ testTimeout: 60_000 });
const folder = mkdtempSync(path.join(tmpdir(), 'slipway-watch-'));
let database: TestDatabase;
let receiver: TestReceiver;
let planId: string;
let channelId: string;
let now: number;
let situation: Situation | null;
let watch: Watch;
let outbox: Outbox;
let own: SlipwayHealth;
const fine = {
  disk: { available: 2 ** 36, size: 2 ** 37 },
  backups: { problem: null, succeededAt: 0, schedule: null },
};

function restart(): void {
  outbox = new Outbox();
  watch = new Watch(
    async () => {
      const certificates = successfulReading(
        [{ kind: 'api' as const, host: 'node-1', endsAt: now + 300 * 86_400_000 }],
        0,
      );
      const view = () => sampleClusterView({ ...situation, readings: { certificates, ...situation?.readings } });
      const installed = { planId, plan: mysqlGroupSamplePlan, finishedAt: now } as Installed;
      return situation && { installed, reader: { view, stop: async () => {} } };
    },
    async () => own,
  );
}

async function pass(seconds: number, next = situation, stepSeconds = 10): Promise<void> {
  situation = next;
  for (const end = now + seconds * 1000; now < end; now += stepSeconds * 1000) {
    await watch.round(now);
    await outbox.round(now);
    await outbox.settled();
  }
}

async function run(number: number, kind: string, state: string, finishedAt = now): Promise<void> {
  const data = { kind, state, finishedAt: state === 'running' ? null : new Date(finishedAt) };
  await database.db.run.upsert({
    where: { planId_number: { planId, number } },
    create: { planId, number, planRevision: 1, runbook: {}, runbookSha256: '', createdBy: 'u', ...data },
    update: data,
  });
}

async function attempt(stepId: string, finishedAt?: Date): Promise<void> {
  const { id: runId } = await database.db.run.findFirstOrThrow({ where: { state: 'running' } });
  await database.db.attempt.create({
    data: {
      runId,
      stepId,
      number: 1,
      state: finishedAt ? 'succeeded' : 'acting',
      actStartedAt: new Date(now),
      finishedAt,
    },
  });
}

const save = async (id: string | null, channel: object) =>
  (await saveChannel(id, channelSchema.parse({ kind: 'webhook', name: 'ops', ...channel }), 'http://slipway.test')).id;
const events = () => receiver.alerts().map(({ event }) => event);
const off = { off: ['node-2'] };

beforeAll(async () => {
  vi.stubEnv('SLIPWAY_DATA', folder).stubEnv('SLIPWAY_LOG_LEVEL', 'error').stubEnv('no_proxy', '127.0.0.1');
  database = await testDatabase();
  receiver = await testReceiver();
});
afterAll(async () => {
  receiver.close();
  await stopQueue();
  await database.close();
  vi.unstubAllEnvs();
  rmSync(folder, { recursive: true });
});
beforeEach(async () => {
  await database.pool.query(
    'DELETE FROM plan; DELETE FROM alert_channel; DELETE FROM alert_mute; DELETE FROM slipway_health',
  );
  own = fine;
  [now, situation, receiver.answer, receiver.received.length] = [Date.now(), {}, {}, 0];
  ({ planId } = await createPlan({ document: mysqlGroupSamplePlan, userId: 'u' }));
  await run(1, 'install', 'succeeded', now - 3_600_000);
  channelId = await save(null, { url: `${receiver.url}/hook/secret-token` });
  restart();
});

it('a host outage sends one alert and one recovery across a Slipway restart', async () => {
  await pass(40, off);
  restart();
  await pass(60);
  expect(await readReports(planId, now)).toMatchObject([{ state: 'degraded', hostsDown: ['node-2'] }]);
  await pass(50, {});
  expect(events()).toEqual(['opened', 'resolved']);
  expect(new Set(receiver.alerts().map(({ incident }) => incident)).size).toBe(1);

  const all = await timelineOf(planId);
  expect(all.filter(({ problem }) => problem.id === 'host/node-2').map(({ change }) => change)).toEqual([
    'ended',
    'began',
  ]);
  expect(await timelineOf(planId, { before: all[0]?.id, limit: 1 })).toEqual([all[1]]);
});

it('redelivers messages rejected in an HTTP 200 response in order after a restart', async () => {
  receiver.answer = { body: '{"errcode":-1}' };
  await pass(40, off);
  await pass(50, {});
  expect(new Set(events())).toEqual(new Set(['opened']));
  expect(await listChannels()).toMatchObject([{ pending: 2, failure: { code: 'refused' } }]);
  restart();
  [receiver.answer, receiver.received.length] = [{}, 0];
  await pass(120);
  expect(events()).toEqual(['opened', 'resolved']);
  expect(await listChannels()).toMatchObject([{ pending: 0, failure: null }]);
});

it.each([false, true])(
  'after the clock is set back, no retry, mute or finished run holds an alert (restart: %s)',
  async (restarts) => {
    receiver.answer = { status: 503 };
    await pass(30, { off: ['node-3'] });
    await run(2, 'restore-etcd', 'succeeded');
    await setMute(planId, new Date(now + 10_000));
    now -= 8 * 3_600_000;
    if (restarts) restart();
    [receiver.answer, receiver.received.length] = [{}, 0];
    await pass(50, off);
    expect(receiver.alerts().map(({ problems }) => problems[0]?.id)).toEqual(['host/node-3', 'host/node-2']);
    expect(await readReports(planId, now)).toMatchObject([{ hostsDown: ['node-2'] }]);
  },
);

it('setting the clock forward doesn’t expire a waiting message', async () => {
  receiver.answer = { status: 503 };
  await pass(30, off);
  const stepMs = 40 * 86_400_000;
  await watch.round(now + stepMs, stepMs);
  await outbox.round(now + stepMs, stepMs);
  await outbox.settled();
  expect(await database.db.alertDelivery.findFirst({ orderBy: { id: 'asc' } })).toMatchObject({
    state: 'pending',
    alert: { event: 'opened', topic: 'availability' },
  });
});

it('short outages add up across restarts, and the message gives their frequency', async () => {
  for (let count = 0; count < 4; count++) {
    await pass(20, { mysql: 0 }, 20);
    await pass(100, {}, 50);
    restart();
  }
  expect(receiver.alerts()).toMatchObject([
    { text: expect.stringContaining('Database is down (intermittent: 3 times in 4 min)') },
  ]);
});

it('stops retrying a message after a day', async () => {
  receiver.answer = { status: 503 };
  await pass(40, off);
  await pass(2 * 86_400, off, 86_400);
  expect(await database.db.alertDelivery.findFirst({ orderBy: { id: 'asc' } })).toMatchObject({ state: 'failed' });
});

it('a permanent delivery failure affects only its channel and is retried once the channel is corrected', async () => {
  const other = await testReceiver();
  await save(null, { url: other.url });
  receiver.answer = { status: 403 };
  await pass(120, off);
  other.close();
  expect([events(), other.received.length]).toEqual([['opened'], 1]);
  receiver.answer = {};
  expect(await sendTest(channelId)).toBeNull();
  await retryNow(channelId, now);
  await pass(20);
  expect(events()).toEqual(['opened', 'test', 'opened']);
});

it('an operation suppresses alerts for its host, but opens an incident if it fails', async () => {
  await run(2, 'restart-hosts', 'running');
  await attempt('reboot/node-2');
  await pass(120, off);
  expect((await metricsText(now)).text.match(/(?<=^slipway_host_planned.*host=).*/gm)).toEqual([
    '"node-1"} 0',
    '"node-2"} 1',
    '"node-3"} 0',
  ]);
  await pass(50, {});
  expect(events()).toEqual([]);
  await run(2, 'restart-hosts', 'failed');
  await pass(10);
  expect(receiver.alerts()).toMatchObject([{ topic: 'run', text: expect.stringContaining(`/plans/${planId}/runs/2`) }]);
  await run(2, 'restart-hosts', 'succeeded');
  await run(3, 'back-up-etcd', 'running');
  await pass(130);
  await pass(30, off);
  expect(receiver.alerts().map(({ event, topic }) => `${event} ${topic}`)).toEqual([
    'opened run',
    'resolved run',
    'opened availability',
  ]);
});

it('a failed backup opens an incident that the next successful backup resolves', async () => {
  await run(2, 'back-up-etcd', 'failed');
  await pass(10);
  await run(3, 'back-up-etcd', 'succeeded');
  await pass(50);
  expect(receiver.alerts().map(({ event, topic }) => `${event} ${topic}`)).toEqual([
    'opened backups',
    'resolved backups',
  ]);
});

it.each(['one', 'all'])('a mute with scope %s expires', async (scope) => {
  await setMute(scope === 'all' ? allClusters : planId, new Date(now + 100_000));
  await pass(100, off);
  expect(events()).toEqual([]);
  await pass(10);
  expect(events()).toEqual(['opened']);
});

it('the first channel receives alerts for existing problems', async () => {
  await database.db.alertChannel.deleteMany();
  await pass(60, off);
  await save(null, { url: receiver.url });
  await pass(10);
  expect(events()).toEqual(['opened']);
});

it('a stale report has the state unknown, and a reset cluster has no report', async () => {
  await pass(10);
  expect(await readReports(planId, now)).toMatchObject([{ state: 'healthy' }]);
  expect(await readReports(planId, now + 600_000)).toMatchObject([{ state: 'unknown', whole: false, next: null }]);
  await run(2, 'reset', 'succeeded');
  await pass(10, null);
  expect(await readReports()).toEqual([]);
});

it('sanitizes host output that PostgreSQL can’t store', async () => {
  await pass(10, { readings: { etcd: failedReading(emptyReading, 'a\0b\ud800', 0) } });
  expect(await readReports(planId, now)).toMatchObject([{ problems: [{ values: { found: 'ab\ufffd' } }] }]);
});

it('channel secrets aren’t exposed in the database, in listings or to a new destination', async () => {
  await save(channelId, { secret: 'signing-secret' });
  expect(await openChannel(channelId)).toMatchObject({
    url: expect.stringContaining('secret-token'),
    secret: 'signing-secret',
  });
  expect(JSON.stringify([await listChannels(), await database.db.alertChannel.findMany()])).not.toMatch(
    /secret-token|signing-secret/,
  );
  await save(channelId, { url: `${receiver.url}/other` });
  expect(await openChannel(channelId)).toMatchObject({ secret: '' });

  const smtp = { kind: 'smtp', host: '127.0.0.1', port: 25, user: 'ops', from: 'a@corp', to: ['b@corp'] };
  const id = await save(null, { ...smtp, secret: 'mail-password' });
  await save(id, { ...smtp, name: 'renamed' });
  expect(await openChannel(id)).toMatchObject({ secret: 'mail-password' });
  await expect(save(id, { ...smtp, host: 'localhost' })).rejects.toMatchObject({
    fields: { 'channel.secret': 'alert-password' },
  });
});

it('a host that fails after its rolling restart raises an alert that includes the run number', async () => {
  await run(2, 'restart-hosts', 'running');
  await attempt('reboot/node-2', new Date(now - 600_000));
  await attempt('upgrade-drain/node-3');
  await pass(30, off);
  expect(receiver.alerts()).toMatchObject([
    { run: { number: 2 }, text: expect.stringContaining('In progress: run 2') },
  ]);
});

it('removing a host raises no alert for that host', async () => {
  await run(2, 'remove-host', 'running');
  await database.db.run.updateMany({ where: { number: 2 }, data: { runbook: { removes: ['node-2'] } } });
  await pass(600, off, 100);
  expect(events()).toEqual([]);
});

it('a paused platform backup schedule opens an incident', async () => {
  await database.db.pausedSchedule.create({ data: { planId, name: 'platform-backups', settings: {} } });
  await pass(10);
  expect(receiver.alerts()).toMatchObject([{ topic: 'backups', text: expect.stringContaining('paused') }]);
});

it('the last delivered alert matches the current state after rejections, retries, mutes and restarts', async () => {
  const step = fc.record({
    next: fc.constantFrom<Situation>({}, off, { off: ['node-3'] }, { mysql: 0 }, { ...off, mysql: 0 }),
    status: fc.constantFrom(200, 200, 403, 429, 503),
    seconds: fc.constantFrom(60, 600, 100_000),
    act: fc.constantFrom<() => unknown>(
      restart,
      () => retryNow(channelId, now),
      () => setMute(planId, new Date(now + 900_000)),
    ),
  });
  let last: WebhookAlert | undefined;
  async function deliver(status: number, seconds: number, next: Situation | null, rounds: number) {
    [receiver.answer, receiver.received.length] = [{ status }, 0];
    await pass(seconds, next, seconds / rounds);
    if (status === 200) last = receiver.alerts().findLast(({ topic }) => topic === 'availability') ?? last;
  }
  for (const steps of fc.sample(fc.array(step, { minLength: 2, maxLength: 4 }), { seed: 53, numRuns: 12 })) {
    for (const { next, status, seconds, act } of steps) {
      await act();
      await deliver(status, seconds, next, 4);
    }
    // Saving a channel retries its permanently failed deliveries.
    await retryNow(channelId, now);
    await deliver(200, 12_000, situation, 12);
    const said = last?.event === 'resolved' ? [] : (last?.problems.map(({ id }) => id) ?? []);
    const outages = [
      ...(situation?.mysql === 0 ? ['down/database'] : []),
      ...(situation?.off ?? []).map((host) => `host/${host}`),
    ];
    expect(said.filter((id) => !id.startsWith('degraded/')).sort()).toEqual(outages);
  }
}, 300_000);

it('an expired recovery message is resent once the channel works again', async () => {
  await pass(30, off);
  receiver.answer = { status: 503 };
  await pass(50, {});
  await pass(2 * 86_400, {}, 86_400);
  [receiver.answer, receiver.received.length] = [{}, 0];
  await run(2, 'back-up-etcd', 'failed');
  await pass(40);
  expect(receiver.alerts().filter(({ topic }) => topic === 'availability')).toMatchObject([{ event: 'resolved' }]);
});

it('a temporarily rejected recipient later gets only the latest message, without delaying other recipients', async () => {
  const mails: string[] = [];
  let busy = true;
  const server = new SMTPServer({
    ...{ authOptional: true, disabledCommands: ['STARTTLS'], disableReverseLookup: true },
    onRcptTo: ({ address }, _session, done) =>
      done(busy && address === 'b@corp' ? Object.assign(new Error('later'), { responseCode: 451 }) : null),
    onData: async (stream, { envelope }, done) => {
      mails.push(`${envelope.rcptTo.map(({ address }) => address)} ${(await text(stream)).match(/\[(\w+)\]/)?.[1]}`);
      done();
    },
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.server.address() as AddressInfo;
  await save(null, {
    kind: 'smtp',
    host: '127.0.0.1',
    port,
    security: 'none',
    from: 's@corp',
    to: ['a@corp', 'b@corp'],
  });
  await pass(40, off);
  await pass(70, {});
  busy = false;
  await pass(400, {}, 100);
  server.close();
  expect(mails).toEqual(['a@corp Critical', 'a@corp Resolved', 'b@corp Resolved']);
});

it('incidents about Slipway’s own backup and disk persist across a restart', async () => {
  own = {
    disk: { ...fine.disk, available: 0 },
    backups: { ...fine.backups, problem: { code: 'no-folder', folder: '/mnt/nas', reason: '' } },
  };
  await pass(20);
  restart();
  await pass(20);
  own = fine;
  await pass(240, {}, 60);
  expect(events()).toEqual(['opened', 'opened', 'resolved', 'resolved']);
  expect(receiver.alerts()[1]?.text).toMatch(/own backup failed.*\/mnt\/nas doesn’t exist.*\/settings\/backups$/s);
});

it('sends the heartbeat without storing or showing its URL in plain text', async () => {
  await saveHeartbeat(`${receiver.url}/ping/hush`);
  await pass(30);
  await expect.poll(readHeartbeat, { timeout: 30_000 }).toMatchObject({ lastAt: now - 30_000, failure: null });
  expect(receiver.received.map(({ url }) => url.pathname)).toEqual(['/ping/hush']);
  receiver.answer = { status: 404, body: 'Cannot GET /ping/hush' };
  await sendHeartbeat();
  expect(await readHeartbeat()).toMatchObject({ failure: { code: 'status', found: '404' } });
  expect(JSON.stringify(await database.db.alertHeartbeat.findMany())).not.toContain('hush');
  await deleteHeartbeat();
  await sendHeartbeat();
  expect(receiver.received).toHaveLength(2);
});

it('sends an alert for a database that was copied live', async () => {
  await storeLiveDatabaseBackup(planId, mysqlGroupSamplePlan);
  restart();
  await pass(60);
  expect(JSON.stringify(receiver.alerts())).toContain('Redis in shop/data was copied while running');
});

it('a passive copy sends nothing, and after resuming skips the incidents that began and ended meanwhile', async () => {
  await pass(60, off);
  await database.db.restriction.create({ data: { name: passiveRestriction } });
  await saveHeartbeat(`${receiver.url}/ping`);
  await sendHeartbeat();
  for (const next of [{}, off, {}, { off: ['node-3'] }]) await pass(90, next, 30);
  expect(receiver.received).toHaveLength(1);
  await deleteHeartbeat();
  await endPassiveMode();
  await pass(30);
  expect(events()).toEqual(['opened', 'resolved', 'opened']);
});

const rules = 'public/prometheus-rules.yml';

it('exports every metric used by the example Prometheus rules', async () => {
  await database.db.plan.update({ where: { id: planId }, data: { name: 'a "b"\n' } });
  await storeLiveDatabaseBackup(planId, mysqlGroupSamplePlan);
  restart();
  const readings = readingsOf(mysqlGroupSamplePlan, [{ on: ['node-2'] }, { name: 'cart' }], { lost: off.off });
  await pass(10, { ...off, applications: summaryOf(componentsOf(mysqlGroupSamplePlan, readings)) });
  const { text } = await metricsText(now);
  const of = `{cluster="a \\"b\\"\\n",plan_id="${planId}"`;
  expect(text).toContain(`slipway_host_up${of},host="node-2"} 0\n`);
  expect(text).toContain(`slipway_application_components${of},state="down"} 1\n`);
  expect(text).toContain(`slipway_application_components_by_host_loss${of},outcome="needs-person"} 1\n`);
  expect(text).toContain('team="shop",application="",component="web",state="down"} 1\n');
  expect(text).toContain(`slipway_cluster_state${of},state="degraded"} 1\n`);
  expect(text).toContain(`slipway_cluster_survives_host_loss${of}} 0\n`);
  expect(text).toContain(
    `slipway_backup_volume_degraded${of},volume="shop/data",method="live",reason="live-database"} 1\n`,
  );
  expect([...text.matchAll(/^# TYPE (\w+)/gm)].map(([, name]) => name).sort()).toEqual(metricNames.toSorted());
  const used = readFileSync(rules, 'utf8').match(/(?<!:)\bslipway_\w+/g) ?? [];
  expect(used.length).toBeGreaterThan(10);
  expect(used.filter((name) => !metricNames.includes(name))).toEqual([]);
});

// promtool is in Debian's `prometheus` package.
it.runIf(spawnSync('promtool', ['--version']).status === 0)('promtool accepts the metrics and the rules', async () => {
  await pass(10, off);
  const promtool = (words: string[], input = '') => spawnSync('promtool', words, { input, encoding: 'utf8' });
  expect(promtool(['check', 'metrics'], (await metricsText(now)).text)).toMatchObject({ status: 0, stderr: '' });
  expect(promtool(['check', 'rules', rules])).toMatchObject({ status: 0, stdout: expect.stringContaining('SUCCESS') });
});
