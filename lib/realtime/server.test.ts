import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { io, type Socket } from 'socket.io-client';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import type { SessionUser } from '@/lib/auth/permissions';
import type { OpenReader } from '@/lib/cluster/open-reader';
import type { Report } from '@/lib/preflight/result';
import { insertReport, writeReport } from '@/lib/preflight/store';
import { sampleReport } from '@/lib/preflight/testing';
import { LogWriter } from '@/lib/runs/logs/log-writer';
import { Redactor } from '@/lib/runs/logs/redact';
import { TestRun } from '@/lib/runs/testing';
import { fakeRunbook } from '@/lib/runs/testing/fake-runbook';
import type { RunView } from '@/lib/runs/view';
import { takeOver } from '@/lib/runs/worker/fence';
import { type TestDatabase, testDatabase } from '@/lib/store/testing';
import type {
  ClientEvents,
  ClusterMessage,
  LogBatch,
  LogLine,
  PreflightView,
  ServerEvents,
  SubscribeResponse,
} from './protocol';
import { attachRealtime, type Realtime } from './server';

let database: TestDatabase;
let server: Server;
let realtime: Realtime;
let address: string;
let user: SessionUser | null;
let away: boolean;
const pages: Socket[] = [];
/** Plans whose cluster is currently being read. */
const asked = new Set<string>();
const cluster = {
  open: async (planId: string, changed: () => void) => {
    asked.add(planId);
    const stop = async () => void asked.delete(planId);
    changed();
    return { madeBy: 'a run', reader: { view: () => ({ planId }), stop } } as unknown as OpenReader;
  },
  madeBy: async () => 'a run',
};
const userOf = async () => {
  if (away) throw new Error('the database is away');
  return user;
};
const viewer: SessionUser = { id: 'v', name: 'V', email: 'v@example.com', role: 'viewer' };

beforeAll(async () => {
  database = await testDatabase();
  server = createServer().listen(0, '127.0.0.1');
  await new Promise((resolve) => server.once('listening', resolve));
  address = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  realtime = await attachRealtime(server, { url: database.url, userOf, cluster, sessionCheckMs: 100 });
}, 120_000);
afterAll(async () => {
  await realtime.close();
  server.close();
  await database.close();
});
beforeEach(() => {
  user = viewer;
  away = false;
});
afterEach(() => {
  for (const page of pages.splice(0)) page.close();
});

function open(headers: Record<string, string> = { origin: address }): Socket<ServerEvents, ClientEvents> {
  const page: Socket<ServerEvents, ClientEvents> = io(address, {
    path: '/api/socket',
    transports: ['websocket'],
    extraHeaders: headers,
    reconnection: false,
    forceNew: true,
  });
  pages.push(page);
  return page;
}

async function newRun() {
  const run = await new TestRun(database.pool).create(fakeRunbook([{ id: 'a' }]));
  const held = { pool: database.pool, runId: run.runId, fence: (await takeOver(database.pool, run.runId)) ?? 0 };
  const writer = new LogWriter(held, new Redactor(), () => {});
  const write = async (from: number, to: number) => {
    const lines = Array.from({ length: to - from + 1 }, (_, index) => `line ${from + index}`);
    await writer.write(
      lines.map((text) => ({ host: 'n1', step: 'a', attempt: 1, stream: 'out', text, at: Date.now() })),
    );
    await writer.flush();
  };
  return { run, write };
}

const subscribe = (page: Socket<ServerEvents, ClientEvents>, runId: string, after: number) =>
  new Promise<SubscribeResponse>((resolve) => page.emit('run:subscribe', { id: runId, after }, resolve));

/** Collects and acknowledges all batches. `until` resolves when a given line has arrived. */
function collect(page: Socket<ServerEvents, ClientEvents>) {
  const lines: LogLine[] = [];
  const waiting: { seq: number; resolve: () => void }[] = [];
  page.on('run:lines', (batch, received) => {
    lines.push(...batch.lines);
    received();
    for (const { seq, resolve } of waiting) if (batch.to >= seq) resolve();
  });
  const until = (seq: number) =>
    (lines.at(-1)?.seq ?? 0) >= seq
      ? Promise.resolve()
      : new Promise<void>((resolve) => waiting.push({ seq, resolve }));
  return { lines, until };
}

describe('run stream', () => {
  it('sends all old and new lines after the client’s last one, without gaps', async () => {
    const { run, write } = await newRun();
    await write(1, 5_000);
    const page = open();
    const { lines, until } = collect(page);
    expect(await subscribe(page, run.runId, 1_200)).toEqual({ ok: true });
    await write(5_001, 5_010);
    await until(5_010);
    expect(lines.map((line) => line.seq)).toEqual(Array.from({ length: 3_810 }, (_, index) => 1_201 + index));
    expect(lines.at(-1)).toMatchObject({ text: 'line 5010', host: 'n1', step: 'a', attempt: 1, stream: 'out' });
  });

  it('waits for an acknowledgement before sending the next batch', async () => {
    const { run, write } = await newRun();
    await write(1, 5_000);
    const page = open();
    const batches: LogBatch[] = [];
    const take: (() => void)[] = [];
    const came = () => new Promise<void>((resolve) => page.once('run:lines', () => resolve()));
    page.on('run:lines', (batch, received) => {
      batches.push(batch);
      take.push(received);
    });
    const first = came();
    await subscribe(page, run.runId, 0);
    await first;
    // Wait long enough to detect an unexpected second batch.
    await new Promise((resolve) => setTimeout(resolve, 200));
    expect(batches.map(({ from, to }) => [from, to])).toEqual([[1, 2_000]]);
    const second = came();
    take[0]?.();
    await second;
    expect(batches[1]).toMatchObject({ from: 2_001, to: 4_000 });
  });

  it('resumes from the requested line when a client resubscribes', async () => {
    const { run, write } = await newRun();
    await write(1, 10);
    const page = open();
    const { lines, until } = collect(page);
    await subscribe(page, run.runId, 0);
    await until(10);
    await subscribe(page, run.runId, 7);
    await write(11, 11);
    await until(11);
    expect(lines.map((line) => line.seq)).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 8, 9, 10, 11]);
  });

  it('sends the updated run state after every change', async () => {
    const { run, write } = await newRun();
    const page = open();
    const views: RunView[] = [];
    const seen = new Promise<void>((resolve) => {
      page.on('run:view', (view, received) => {
        received();
        views.push(view);
        if (view.lastSeq === 3) resolve();
      });
    });
    collect(page);
    await subscribe(page, run.runId, 0);
    for (const seq of [1, 2, 3]) await write(seq, seq);
    await seen;
    const versions = views.map((view) => view.version);
    expect(versions).toEqual([...new Set(versions)].toSorted((a, b) => a - b));
    expect(views.at(-1)).toMatchObject({ id: run.runId, state: 'running', lastSeq: 3 });
  });

  it('streams a log line shortly after it is stored', async () => {
    const { run, write } = await newRun();
    const page = open();
    const { until } = collect(page);
    await subscribe(page, run.runId, 0);
    const delays: number[] = [];
    for (let seq = 1; seq <= 20; seq += 1) {
      const began = performance.now();
      await write(seq, seq);
      await until(seq);
      delays.push(performance.now() - began);
    }
    console.log(`write to page: median ${delays.toSorted((a, b) => a - b)[10]?.toFixed(1)} ms`);
    expect(delays).toHaveLength(20);
  });
});

describe('access control', () => {
  const refusal = (page: Socket) =>
    new Promise<string>((resolve) => {
      page.once('connect_error', (error) => resolve(error.message));
      page.once('connect', () => resolve('let in'));
    });

  it('accepts only signed-in clients', async () => {
    expect(await refusal(open())).toBe('let in');
    user = null;
    expect(await refusal(open())).toBe('unauthenticated');
  });

  it('treats a failed session lookup as unavailable rather than unauthenticated', async () => {
    const { run } = await newRun();
    const page = open();
    await new Promise<void>((resolve) => page.once('connect', () => resolve()));
    away = true;
    expect(await refusal(open())).toBe('unavailable');
    const ended = new Promise<string>((resolve) => page.once('disconnect', resolve));
    page.emit('run:subscribe', { id: run.runId, after: 0 }, () => {});
    expect(await ended).toBe('io server disconnect');
  });

  it('rejects cross-origin connections', async () => {
    expect(await refusal(open({ origin: 'https://evil.example' }))).not.toBe('let in');
  });

  it('returns not-found for an unknown run', async () => {
    expect(await subscribe(open(), 'no-such-run', 0)).toEqual({ ok: false, error: 'not-found' });
  });

  it('checks the session on every event', async () => {
    const { run } = await newRun();
    const page = open();
    await new Promise<void>((resolve) => page.once('connect', () => resolve()));
    user = null;
    expect(await subscribe(page, run.runId, 0)).toEqual({ ok: false, error: 'unauthenticated' });
  });

  it('disconnects a client whose session has ended', async () => {
    const page = open();
    await new Promise<void>((resolve) => page.once('connect', () => resolve()));
    const shut = new Promise<string>((resolve) => page.once('disconnect', resolve));
    user = null;
    expect(await shut).toBe('io server disconnect');
  });
});

describe('preflight stream', () => {
  const reported = async () => {
    const { id: planId } = await database.db.plan.create({ data: { name: 'p', updatedBy: 'u' } });
    const report = sampleReport(['a'], ['swap.off'], { planId, id: `r ${planId}` });
    await insertReport(report, async () => {});
    return report;
  };
  const follow = (page: Socket<ServerEvents, ClientEvents>, planId: string) => {
    const views: PreflightView[] = [];
    page.on('preflight:view', (view, received) => {
      views.push(view);
      received();
    });
    const answer = new Promise<SubscribeResponse>((resolve) =>
      page.emit('preflight:subscribe', { id: planId }, resolve),
    );
    return { views, answer };
  };

  it('sends the full report, then later changes', async () => {
    const report = await reported();
    const { views, answer } = follow(open(), report.planId);
    expect(await answer).toEqual({ ok: true });
    await expect.poll(() => views).toEqual([{ planId: report.planId, kind: 'report', report }]);
    const results: Report['results'] = [
      { check: 'swap.off', host: 'a', state: 'passed', values: {}, at: 1, tookMs: 1 },
    ];
    await writeReport({ ...report, version: 2, results });
    // After 5 s, the server would reread the report even without a notification.
    await expect.poll(() => views.length, { timeout: 4_000 }).toBe(2);
    expect(views[1]).toMatchObject({ kind: 'changes', changes: { from: 1, head: { version: 2 }, results } });
  });

  it('resends the full report when a client resubscribes', async () => {
    const report = await reported();
    const page = open();
    const { views, answer } = follow(page, report.planId);
    await answer;
    await expect.poll(() => views.length).toBe(1);
    await new Promise((resolve) => page.emit('preflight:subscribe', { id: report.planId }, resolve));
    await expect.poll(() => views.map(({ kind }) => kind)).toEqual(['report', 'report']);
  });

  it('subscribing to a preflight requires a session', async () => {
    const report = await reported();
    const page = open();
    await new Promise<void>((resolve) => page.on('connect', () => resolve()));
    user = null;
    const { answer, views } = follow(page, report.planId);
    expect(
      await Promise.race([answer, new Promise((resolve) => page.on('disconnect', () => resolve('ended')))]),
    ).not.toEqual({
      ok: true,
    });
    expect(views).toEqual([]);
  });

  it('rejects an invalid plan ID', async () => {
    const page = open();
    const answer = await new Promise((resolve) => page.emit('preflight:subscribe', { id: 7 as never }, resolve));
    expect(answer).toEqual({ ok: false, error: 'not-found' });
  });
});

describe('cluster stream', () => {
  const follow = (page: Socket<ServerEvents, ClientEvents>, planId: string) => {
    const messages: ClusterMessage[] = [];
    page.on('cluster:view', (message, received) => {
      messages.push(message);
      received();
    });
    const answer = new Promise<SubscribeResponse>((resolve) => page.emit('cluster:subscribe', { id: planId }, resolve));
    return { messages, answer };
  };

  it('shares one cluster reader among clients, and stops it when they leave', async () => {
    const [one, two] = [follow(open(), 'p1'), follow(open(), 'p1')];
    expect(await Promise.all([one.answer, two.answer])).toEqual([{ ok: true }, { ok: true }]);
    await expect.poll(() => [one.messages.length, two.messages.length]).toEqual([1, 1]);
    expect(one.messages[0]).toMatchObject({ planId: 'p1', view: { planId: 'p1' } });
    expect([...asked]).toEqual(['p1']);
    for (const page of pages.splice(0)) page.close();
    await expect.poll(() => asked.size, { timeout: 10_000 }).toBe(0);
  });

  it('subscribing to a cluster requires a session and a valid plan ID', async () => {
    const page = open();
    await new Promise<void>((resolve) => page.on('connect', () => resolve()));
    expect(await new Promise((resolve) => page.emit('cluster:subscribe', { id: 7 as never }, resolve))).toEqual({
      ok: false,
      error: 'not-found',
    });
    user = null;
    const { answer, messages } = follow(page, 'p2');
    const ended = new Promise((resolve) => page.on('disconnect', () => resolve('ended')));
    expect(await Promise.race([answer, ended])).not.toEqual({ ok: true });
    expect(messages).toEqual([]);
    expect(asked.has('p2')).toBe(false);
  });
});
