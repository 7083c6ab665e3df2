import { createHash } from 'node:crypto';
import {
  type IncomingHttpHeaders,
  type OutgoingHttpHeaders,
  performServerHandshake,
  type ServerHttp2Stream,
} from 'node:http2';
import type { Duplex } from 'node:stream';
import type { HostLocks } from '../locks';
import { isResticName, packFile, type Storage } from '../storage/storage';

const mib = 2 ** 20;
/** Packs have about 16 MiB, but the listing of a folder with millions of files is one blob. */
const largestFile = 512 * mib;
/** Upload buffer limit. Further uploads wait, which applies backpressure to restic. */
const bufferedBytes = 48 * mib;
const packBytes = 25 * mib;
const route = /^\/(?:config|(data|index|keys|locks|snapshots)\/([0-9a-f]{64})?)$/;

type Reply = { status: number; headers?: OutgoingHttpHeaders; body?: Buffer };
type Options = {
  storage: Storage;
  /** The only key file exposed to the host. Trying the other key would cost restic half a second. */
  keyFile: string;
  /** Null makes the endpoint read-only. */
  locks: Pick<HostLocks, 'add' | 'has' | 'delete'> | null;
  /** Called when the target fails, because restic on the host would otherwise retry for 15 minutes. */
  onFailure: (error: unknown) => void;
};

/** restic's REST protocol for one transfer. The host can read, add files, and delete the locks that it has added. */
export class Endpoint {
  /** IDs of the snapshots that the host has added. */
  readonly snapshots = new Set<string>();
  readonly #requests = new Set<Promise<void>>();
  readonly #uploads = new Map<Promise<unknown>, number>();
  /** A new buffer for each pack would cause a full garbage collection every few packs. */
  readonly #spareBuffers: Buffer[] = [];

  constructor(private readonly options: Options) {}

  /** Serves HTTP/2 until the connection is destroyed. */
  serve(connection: Duplex): void {
    const session = performServerHandshake(connection, {
      settings: { initialWindowSize: 2 * mib, maxFrameSize: mib, maxConcurrentStreams: 8 },
      // The limit is in MB and includes queued responses.
      maxSessionMemory: 1024,
    });
    session.setLocalWindowSize(16 * mib);
    // restic reports a broken connection itself.
    session.on('error', () => {});
    session.on('stream', (stream, headers) => {
      stream.on('error', () => {});
      const request = this.#answer(stream, headers)
        .then(({ status, headers: more, body }) => {
          if (stream.destroyed || stream.closed) return;
          stream.respond({ ':status': status, 'content-length': body?.length ?? 0, ...more });
          stream.resume().end(body);
        })
        .catch(this.options.onFailure)
        .finally(() => this.#requests.delete(request));
      this.#requests.add(request);
    });
  }

  /** Resolves when no request can change the target any more. */
  async idle(): Promise<void> {
    await Promise.all(this.#requests);
  }

  async #answer(stream: ServerHttp2Stream, headers: IncomingHttpHeaders): Promise<Reply> {
    const { storage, keyFile, locks } = this.options;
    const method = headers[':method'];
    const [matched, type, name] = route.exec(headers[':path'] ?? '') ?? [];
    if (!matched) return { status: 404 };
    if (type && !name) return method === 'GET' && type !== 'data' ? this.#list(type) : { status: 403 };
    const file = type === 'data' && name ? packFile(name) : matched.slice(1);
    if (type === 'keys' && name !== keyFile) return { status: 403 };
    if (method === 'GET') return this.#read(file, headers.range);
    if (method === 'HEAD') {
      const size = await storage.size(file);
      return size === null ? { status: 404 } : { status: 200, headers: { 'content-length': size } };
    }
    if (!locks || !name || type === 'keys') return { status: 403 };
    if (method === 'DELETE' && type === 'locks' && locks.has(name)) {
      await storage.remove(file);
      await locks.delete(name);
      return { status: 200 };
    }
    if (method !== 'POST') return { status: 403 };
    const length = Number(headers['content-length']);
    if (!(length <= largestFile)) return { status: 413 };
    return this.#withMemory(length, async () => {
      const isPack = length > 4 * mib && length <= packBytes;
      const buffer = isPack ? (this.#spareBuffers.pop() ?? Buffer.allocUnsafe(packBytes)) : Buffer.allocUnsafe(length);
      const content = buffer.subarray(0, length);
      const [intact, size] = await Promise.all([receive(stream, content, name), storage.size(file)]);
      if (!intact) return { status: 400 };
      if (size !== null) return { status: size === length ? 200 : 403 };
      if (type === 'locks') await locks.add(name);
      if (type === 'snapshots') this.snapshots.add(name);
      await storage.write(file, content);
      if (isPack) this.#spareBuffers.push(buffer);
      return { status: 200 };
    });
  }

  async #withMemory(bytes: number, work: () => Promise<Reply>): Promise<Reply> {
    const used = () => [...this.#uploads.values()].reduce((sum, each) => sum + each, 0);
    // Small uploads bypass the buffer limit, so that lock refreshes don't wait behind pack files.
    while (bytes > 4096 && used() >= bufferedBytes) await Promise.race(this.#uploads.keys()).catch(() => {});
    const upload: Promise<Reply> = work().finally(() => this.#uploads.delete(upload));
    this.#uploads.set(upload, bytes);
    return upload;
  }

  async #list(type: string): Promise<Reply> {
    const { storage, keyFile } = this.options;
    const files = (await storage.list(type)).filter(({ name }) =>
      type === 'keys' ? name === keyFile : isResticName(name),
    );
    const headers = { 'content-type': 'application/vnd.x.restic.rest.v2' };
    return { status: 200, headers, body: Buffer.from(JSON.stringify(files)) };
  }

  async #read(file: string, range = 'bytes=0-'): Promise<Reply> {
    const [, first, last] = /^bytes=(\d{1,12})-(\d{1,12})?$/.exec(range) ?? [];
    const start = Number(first);
    if (!first || Number(last) < start) return { status: 416 };
    const body = await this.options.storage.read(file, last ? { start, length: Number(last) - start + 1 } : undefined);
    return body ? { status: last || start ? 206 : 200, body: last ? body : body.subarray(start) } : { status: 404 };
  }
}

/** Fills `content`, and returns whether the whole body has arrived with this SHA-256. */
async function receive(stream: ServerHttp2Stream, content: Buffer, sha256: string): Promise<boolean> {
  const hash = createHash('sha256');
  let received = 0;
  if (stream.destroyed) return false;
  await new Promise((resolve) => {
    stream.once('end', resolve).once('close', () => resolve(null));
    stream.on('data', (chunk: Buffer) => {
      hash.update(chunk);
      received += chunk.copy(content, received);
    });
  });
  return received === content.length && hash.digest('hex') === sha256;
}
