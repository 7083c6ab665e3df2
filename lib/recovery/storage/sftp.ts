import { randomUUID } from 'node:crypto';
import path from 'node:path';
import type { FileEntry, SFTPWrapper, Stats } from 'ssh2';
import type { HopTarget } from '@/lib/hosts/target';
import { BackupFailure } from '../failure';
import { signInToSftp } from '../sftp';
import { locationOf, type SftpTarget } from '../target';
import type { Storage } from './storage';

/** ssh2 splits larger writes and sends the remainders out of order, which servers that can't seek reject. */
const blockBytes = 28 * 1024;
const blocksAtOnce = 64;
const noSuchFile = 2;
const missing = (error: { code?: unknown }) => (error.code === noSuchFile ? null : Promise.reject(error));

type Call = <T = void>(
  request: (sftp: SFTPWrapper, done: (error?: Error | null, result?: T) => void) => void,
) => Promise<T>;

/** Connects on first use, and again after a lost connection. */
export function sftpStorage(target: SftpTarget, secret: HopTarget['secret'], signal: AbortSignal): Storage {
  const at = (file: string) => path.posix.join(target.path, file);
  let session: ReturnType<typeof openSession> | undefined;
  const connected = async (): Promise<Call> => {
    session ??= openSession(target, secret, signal, () => {
      session = undefined;
    }).catch((error: unknown) => {
      session = undefined;
      throw error;
    });
    return (await session).call;
  };
  const size: Storage['size'] = async (file) =>
    (await connected())<Stats>((sftp, done) => sftp.stat(at(file), done)).then((found) => found.size, missing);
  return {
    size,
    async list(folder) {
      const call = await connected();
      const entries = await call<FileEntry[]>((sftp, done) => sftp.readdir(at(folder), done)).catch(missing);
      return (entries ?? []).map(({ filename, attrs }) => ({ name: filename, size: attrs.size }));
    },
    async read(file, range) {
      const total = await size(file);
      if (total === null) return null;
      const { start, length } = range ?? { start: 0, length: total };
      return download(await connected(), at(file), start, Math.max(0, Math.min(length, total - start))).catch(missing);
    },
    async write(file, content) {
      const call = await connected();
      const unfinished = `${at(file)}-tmp-${randomUUID()}`;
      try {
        await upload(call, unfinished, content);
        await call((sftp, done) => sftp.rename(unfinished, at(file), done));
      } catch (error) {
        // OpenSSH reports a full disk only as "Failure".
        const space = await call<{ f_bavail: number; f_frsize: number }>((sftp, done) =>
          sftp.ext_openssh_statvfs(target.path, done),
        ).catch(() => null);
        await call((sftp, done) => sftp.unlink(unfinished, done)).catch(() => {});
        // An earlier attempt may have written the file even though its response was lost.
        if ((await size(file)) === content.length) return;
        if (!space || space.f_bavail * space.f_frsize >= content.length) throw error;
        throw new BackupFailure('backup-full', locationOf(target), 'no space left on device');
      }
    },
    async remove(file) {
      await (await connected())((sftp, done) => sftp.unlink(at(file), done)).catch(missing);
    },
    close: () => void session?.then(({ close }) => close()).catch(() => {}),
  };
}

async function openSession(target: SftpTarget, secret: HopTarget['secret'], signal: AbortSignal, onLost: () => void) {
  const client = await signInToSftp(target, secret, signal);
  const lost = new BackupFailure('backup-unreachable', locationOf(target), 'connection lost');
  const sftp = await new Promise<SFTPWrapper>((resolve, reject) =>
    client.sftp((error, opened) => {
      if (!error) return resolve(opened);
      client.end();
      reject(new BackupFailure('backup-denied', locationOf(target), error.message));
    }),
  );
  // Track pending requests, so that all fail as soon as the channel or the connection closes.
  const pending = new Set<(error: Error) => void>();
  let open = true;
  const close = () => {
    if (!open) return;
    open = false;
    onLost();
    for (const reject of pending) reject(lost);
    client.end();
  };
  for (const event of ['end', 'close', 'error']) sftp.on(event, close);
  client.on('error', close).on('close', close);
  const call: Call = (request) =>
    new Promise((resolve, reject) => {
      if (!open) return reject(lost);
      request(sftp, (error, result) => {
        pending.delete(reject);
        if (error) reject('code' in error ? error : lost);
        else resolve(result as never);
      });
      pending.add(reject);
    });
  return { call, close };
}

/** Transfers blocks concurrently, because one round trip per block would limit throughput. */
async function inBlocks(bytes: number, work: (from: number, to: number) => Promise<void>): Promise<void> {
  let next = 0;
  const lane = async () => {
    while (next < bytes) {
      next += blockBytes;
      await work(next - blockBytes, Math.min(next, bytes));
    }
  };
  const ends = await Promise.allSettled(Array.from({ length: blocksAtOnce }, lane));
  for (const end of ends) if (end.status === 'rejected') throw end.reason;
}

async function download(call: Call, file: string, start: number, length: number): Promise<Buffer> {
  const content = Buffer.alloc(length);
  const handle = await call<Buffer>((sftp, done) => sftp.open(file, 'r', done));
  await inBlocks(length, async (from, to) => {
    for (let at = from; at < to; ) {
      const bytes = await call<number>((sftp, done) => sftp.read(handle, content, at, to - at, start + at, done));
      if (!bytes) throw new Error(`${file} is too short`);
      at += bytes;
    }
  }).finally(() => call((sftp, done) => sftp.close(handle, done)));
  return content;
}

async function upload(call: Call, file: string, content: Buffer): Promise<void> {
  const create = () => call<Buffer>((sftp, done) => sftp.open(file, 'w', 0o600, done));
  let created = await create().catch(missing);
  if (!created) {
    // Copies of a repository often lack its empty folders.
    await call((sftp, done) => sftp.mkdir(path.posix.dirname(file), done)).catch(() => {});
    created = await create();
  }
  const handle = created;
  await inBlocks(content.length, (from, to) =>
    call((sftp, done) => sftp.write(handle, content, from, to - from, from, done)),
  ).finally(() => call((sftp, done) => sftp.close(handle, done)));
}
