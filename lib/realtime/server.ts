import type { Server as HttpServer, IncomingMessage } from 'node:http';
import { type DefaultEventsMap, Server, type Socket } from 'socket.io';
import { z } from 'zod';
import { events } from '@/lib/auth/access';
import { allowed, type Requirement, type SessionUser } from '@/lib/auth/permissions';
import { isSameOriginRequest } from '@/lib/auth/public-origin';
import { userOfHeaders } from '@/lib/auth/session';
import type { Report } from '@/lib/preflight/result';
import { latestReport, preflightChannel } from '@/lib/preflight/store';
import { linesAfter, runView } from '@/lib/runs/runs';
import type { RunView } from '@/lib/runs/view';
import { runChannel } from '@/lib/runs/worker/fence';
import { databaseUrl } from '@/lib/store/database-url';
import { type ClusterReaderFactory, ClusterSource } from './cluster-source';
import { LogStreamer } from './line-pump';
import { LiveFeed, type Source } from './live-feed';
import { Notifications } from './notifications';
import { preflightSource } from './preflight-source';
import {
  type ClientEvents,
  type LogLine,
  type ServerEvents,
  type SubscribeResponse,
  type Topic,
  topics,
} from './protocol';

/** A client that doesn't acknowledge a batch within this time is disconnected. */
const acknowledgeMs = 60_000;
/** How often to check that a client's session is still valid. */
const sessionCheckMs = 5_000;

const requestSchema = z.object({ id: z.string().max(64), after: z.int32().min(0).default(0) });

type SocketData = { headers: Headers };
/** A feed of any topic. Each topic has its own message type and event. */
type AnyFeed = Pick<LiveFeed<unknown, unknown>, 'add' | 'remove' | 'changed' | 'close'>;
type LiveSocket = Socket<ClientEvents, ServerEvents, DefaultEventsMap, SocketData>;

const clusterReader = () => import('@/lib/cluster/open-reader');

export type RealtimeOptions = {
  url: string;
  userOf: (headers: Headers) => Promise<SessionUser | null>;
  lines: (runId: string, after: number, limit: number) => Promise<LogLine[]>;
  view: (runId: string) => Promise<RunView | null>;
  report: (planId: string) => Promise<Report | null>;
  cluster: ClusterReaderFactory;
  sessionCheckMs: number;
};

export type Realtime = { close: () => Promise<void> };

/** Streams runs, preflights and clusters to signed-in pages over socket.io, on the server's own port below /api/socket. */
export async function attachRealtime(server: HttpServer, options: Partial<RealtimeOptions> = {}): Promise<Realtime> {
  const rooms = new Rooms({
    url: databaseUrl(),
    userOf: userOfHeaders,
    lines: linesAfter,
    view: runView,
    report: latestReport,
    // Loaded lazily, because the Kubernetes client uses 80 MB of memory.
    cluster: {
      open: async (planId, changed) => (await clusterReader()).openReader(planId, changed),
      madeBy: async (planId) => (await clusterReader()).madeBy(planId),
    },
    sessionCheckMs,
    ...options,
  });
  await rooms.open();
  const io = new Server<ClientEvents, ServerEvents, DefaultEventsMap, SocketData>(server, {
    path: '/api/socket',
    serveClient: false,
    // Clients send only small requests.
    maxHttpBufferSize: 64 * 1024,
    allowRequest: (request, decide) => decide(null, mayKnock(request)),
  });
  io.use((socket, next) => {
    const headers = headersOf(socket.request);
    socket.data.headers = headers;
    rooms.userOf(headers).then(
      (user) => next(user ? undefined : new Error('unauthenticated')),
      // A failed lookup doesn't mean the session is invalid, so let the client retry.
      () => next(new Error('unavailable')),
    );
  });
  io.on('connection', (socket) => rooms.welcome(socket));
  return {
    close: async () => {
      io.disconnectSockets(true);
      io.engine.close();
      await rooms.close();
    },
  };
}

/** Rejects cross-origin requests. These always send Origin, while same-origin polling GETs omit it. */
function mayKnock(request: IncomingMessage): boolean {
  const headers = headersOf(request);
  if (headers.get('origin') !== null) return isSameOriginRequest(headers);
  const site = headers.get('sec-fetch-site');
  return request.method === 'GET' && (site === null || site === 'same-origin');
}

function headersOf(request: IncomingMessage): Headers {
  const headers = new Headers();
  for (const [name, value] of Object.entries(request.headers))
    if (value !== undefined) headers.set(name, Array.isArray(value) ? value.join(', ') : value);
  return headers;
}

class Rooms {
  readonly #options: RealtimeOptions;
  readonly #notifications: Notifications[];
  /** Keyed by topic and ID, and created on demand. */
  readonly #feeds = new Map<string, AnyFeed>();
  readonly #pumps = new Map<string, Set<LogStreamer>>();

  constructor(options: RealtimeOptions) {
    this.#options = options;
    this.#notifications = [
      new Notifications(options.url, runChannel, (id) => this.#changed('run', id)),
      new Notifications(options.url, preflightChannel, (id) => this.#changed('preflight', id)),
    ];
  }

  async open(): Promise<void> {
    for (const each of this.#notifications) await each.open();
  }

  async close(): Promise<void> {
    for (const each of this.#notifications) await each.close();
    await Promise.all([...this.#feeds.values()].map((feed) => feed.close()));
  }
  userOf = (headers: Headers) => this.#options.userOf(headers);

  welcome(socket: LiveSocket): void {
    /** Unsubscribe functions, keyed by topic and ID. */
    const subscriptions = new Map<string, () => void>();
    const checking = setInterval(() => {
      // A failed session lookup must not disconnect the client.
      this.#mayNow(socket, 'signed-in').then(
        (answer) => answer === 'unauthenticated' && socket.disconnect(true),
        () => {},
      );
    }, this.#options.sessionCheckMs);
    socket.on('disconnect', () => {
      clearInterval(checking);
      for (const end of subscriptions.values()) end();
    });
    for (const topic of topics) {
      socket.on(`${topic}:subscribe`, async (request, answer) => {
        if (typeof answer !== 'function') return;
        const asked = requestSchema.safeParse(request);
        if (!asked.success) return answer({ ok: false, error: 'not-found' });
        // If the database is unavailable, no reply would be accurate. Disconnect so that the client retries.
        await this.#subscribe(socket, topic, asked.data, subscriptions).then(answer, () => socket.disconnect(true));
      });
      socket.on(`${topic}:unsubscribe`, async (request) => {
        const asked = requestSchema.safeParse(request);
        const may = asked.success && this.#mayNow(socket, events[`${topic}:unsubscribe`]);
        if (!may || (await may.catch(() => null)) !== 'yes') return;
        const name = `${topic} ${asked.data.id}`;
        subscriptions.get(name)?.();
        subscriptions.delete(name);
      });
    }
  }

  async #subscribe(
    socket: LiveSocket,
    topic: Topic,
    { id, after }: z.infer<typeof requestSchema>,
    subscriptions: Map<string, () => void>,
  ): Promise<SubscribeResponse> {
    const may = await this.#mayNow(socket, events[`${topic}:subscribe`]);
    if (may !== 'yes') return { ok: false, error: may };
    if (topic === 'run' && !(await this.#options.view(id))) return { ok: false, error: 'not-found' };
    if (!socket.connected) return { ok: false, error: 'unauthenticated' };
    const name = `${topic} ${id}`;
    const feed = this.#feeds.get(name) ?? this.#newFeed(topic, id);
    const send = (message: unknown) => socket.timeout(acknowledgeMs).emitWithAck(`${topic}:view`, message as never);
    const endLines = topic === 'run' ? this.#sendLines(socket, id, after) : () => {};
    // Add before removing this client's previous subscription, so the source stays open.
    feed.add(send);
    subscriptions.get(name)?.();
    subscriptions.set(name, () => {
      endLines();
      feed.remove(send);
    });
    return { ok: true };
  }

  #newFeed(topic: Topic, id: string): AnyFeed {
    const { view, report, cluster } = this.#options;
    const ended = () => this.#feeds.get(`${topic} ${id}`) === feed && this.#feeds.delete(`${topic} ${id}`);
    const feed: AnyFeed =
      topic === 'run'
        ? new LiveFeed(
            runSource(() => view(id)),
            ended,
          )
        : topic === 'preflight'
          ? new LiveFeed(
              preflightSource(id, () => report(id)),
              ended,
            )
          : new LiveFeed(new ClusterSource(id, cluster), ended);
    this.#feeds.set(`${topic} ${id}`, feed);
    return feed;
  }

  #sendLines(socket: LiveSocket, runId: string, after: number): () => void {
    const pump = new LogStreamer({
      runId,
      after,
      read: this.#options.lines,
      send: async (batch) => {
        await socket.timeout(acknowledgeMs).emitWithAck('run:lines', batch);
      },
      // The client reconnects and requests the missing lines.
      onEnd: () => socket.disconnect(true),
    });
    const pumps = this.#pumps.get(runId) ?? new Set();
    this.#pumps.set(runId, pumps.add(pump));
    return () => {
      pump.end();
      pumps.delete(pump);
      if (pumps.size === 0) this.#pumps.delete(runId);
    };
  }

  async #mayNow(socket: LiveSocket, needed: Requirement): Promise<'yes' | 'unauthenticated' | 'forbidden'> {
    const user = await this.#options.userOf(socket.data.headers);
    if (!user) return 'unauthenticated';
    return allowed(user, needed) ? 'yes' : 'forbidden';
  }

  /** A null `id` means notifications were interrupted, so anything may have changed. */
  #changed(topic: Topic, id: string | null): void {
    const named = (name: string) => (id === null ? name.startsWith(`${topic} `) : name === `${topic} ${id}`);
    for (const [name, feed] of this.#feeds) if (named(name)) feed.changed();
    for (const [runId, pumps] of this.#pumps) if (named(`run ${runId}`)) for (const pump of pumps) pump.wake();
  }
}

/** Sends the full view at most twice per second; more would add cost with no visible benefit. */
const runSource = (read: () => Promise<RunView | null>): Source<RunView, RunView> => ({
  everyMs: 500,
  read: async () => (await read()) ?? undefined,
  messageFor: (shown, view) => (shown && shown.version >= view.version ? null : view),
});
