import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdir, writeFile } from 'node:fs/promises';
import path from 'node:path';
import type { Duplex, Readable, Writable } from 'node:stream';
import { text as readText } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import type { HopTarget } from '@/lib/hosts/target';
import { environmentProxy } from '@/lib/s3/route';
import { certificatesPem } from '@/lib/text/pem';
import { BackupFailure, resticFailure } from './failure';
import { resticFolder } from './program';
import { openSftp, sftpCommand } from './sftp';
import { locationOf, type Target } from './target';

/** Settings for opening a repository. Contains secrets. */
export type Access = {
  program: string;
  target: Target;
  key: string;
  /** The target's credential; null for a folder target. */
  secret: HopTarget['secret'] | null;
  /** The proxy for an S3 target, or '' for none. Defaults to the environment's. */
  proxy?: string;
  /** Wait for locks and retry through short outages, for background work. Interactive requests fail immediately. */
  patient: boolean;
  signal?: AbortSignal;
  /** A missing repository counts as an empty one. */
  optional?: boolean;
  /** Refuses everything that writes to the target, even a lock. */
  readOnly?: boolean;
  /** Reports waiting for locks. */
  log?: (text: string) => Promise<void>;
};

/** restic itself retries for 15 minutes, doubling its pause. A pause of 20 s follows about a minute of failures. */
const longestPauseSeconds = 20;
const pageDeadlineMs = 120_000;

const onlyReads = ([verb = '', ...options]: string[]) =>
  (['cat', 'check', 'dump', 'list', 'snapshots'].includes(verb) ||
    (verb === 'forget' && options.includes('--dry-run'))) &&
  options.includes('--no-lock');

/** Returns what restic prints. @throws BackupFailure */
export const runRestic = (access: Access, command: string[], input = ''): Promise<string> =>
  withRestic(access, command, ({ stdin, stdout }) => {
    stdin.end(input);
    return readText(stdout);
  });

/**
 * Runs restic while `use` feeds or reads it. If `use` throws, restic is interrupted before its input ends, so it saves nothing.
 *
 * @throws BackupFailure when restic failed first; otherwise what `use` throws, or the signal's reason
 */
export async function withRestic<T>(
  access: Access,
  command: string[],
  use: (pipes: { stdin: Writable; stdout: Readable }) => Promise<T>,
): Promise<T> {
  const { program, target, secret, patient, signal = new AbortController().signal } = access;
  signal.throwIfAborted();
  const location = locationOf(target);
  if (access.readOnly && !onlyReads(command)) throw new BackupFailure('backup-read-only', location);
  const options = [...(await optionsOf(access)), ...command];
  const sftp = target.kind === 'sftp' && secret ? await openSftp(target, secret, signal) : null;
  const child = spawn(program, options, { env: environmentOf(access), stdio: ['pipe', 'pipe', 'pipe', 'pipe'] });
  const bridge = child.stdio[3] as Duplex;
  for (const stream of [child.stdin, bridge, sftp?.channel]) stream?.on('error', () => {});
  sftp?.channel.pipe(bridge).pipe(sftp.channel);

  let stderr = '';
  let stopped: { why: unknown } | null = null;
  const running = () => child.exitCode === null && child.signalCode === null;
  const stop = (why: unknown) => {
    if (stopped || !running()) return;
    stopped = { why };
    // SIGINT lets restic remove its lock before exiting.
    child.kill('SIGINT');
    setTimeout(() => child.stdin.destroy(), 500).unref();
    setTimeout(() => child.kill('SIGKILL'), 5000).unref();
  };
  child.stderr.setEncoding('utf8').on('data', (text: string) => {
    stderr = (stderr + text).slice(-16_384);
    const [retrying, minutes, seconds] = /retrying after (?:(\d+)m(?!s))?(?:([\d.]+)s)?/.exec(text) ?? [];
    if (retrying && (!patient || minutes || Number(seconds) > longestPauseSeconds))
      stop(resticFailure(location, null, stderr));
  });
  // Stop when the channel closes, because restic can't open a second SFTP session.
  sftp?.channel.once('close', () => {
    setTimeout(() => stop(new BackupFailure('backup-unreachable', location, 'connection lost')), 1000).unref();
  });
  const abort = () => stop(signal.reason);
  signal.addEventListener('abort', abort);
  const late = () =>
    stop(new BackupFailure('backup-unreachable', location, `no response within ${pageDeadlineMs / 1000} s`));
  // No deadline for `init`: the target has already responded, and it creates 256 folders, one round trip each.
  const deadline = patient || command[0] === 'init' ? undefined : setTimeout(late, pageDeadlineMs);

  const exited = new Promise<void>((resolve) => {
    child.once('error', (error) => {
      stopped ??= { why: new BackupFailure('backup-no-restic', program, error.message) };
      resolve();
    });
    child.once('exit', () => resolve());
  }).then(() => {
    // Ends the bridge's `cat`.
    bridge.destroy();
    sftp?.close();
  });
  const complained = new Promise((resolve) => child.stderr.once('close', resolve));
  const [used] = await Promise.allSettled([
    use(child).catch(async (error: unknown) => {
      // A broken pipe may only be the first sign of restic's own failure.
      await Promise.race([exited, sleep(500)]);
      stop(error);
      child.stdout.destroy();
      throw error;
    }),
  ]);
  await Promise.all([exited, complained]);
  clearTimeout(deadline);
  signal.removeEventListener('abort', abort);
  if (stopped) throw (stopped as { why: unknown }).why;
  if (child.exitCode !== 0) throw resticFailure(location, child.exitCode, stderr);
  if (used.status === 'rejected') throw used.reason;
  return used.value;
}

async function optionsOf({ target }: Access): Promise<string[]> {
  const options = [
    '--repo',
    locationOf(target),
    '--cache-dir',
    path.join(/* turbopackIgnore: true */ resticFolder(), 'cache'),
  ];
  if (target.kind === 'sftp') options.push('-o', `sftp.command=${sftpCommand}`);
  if (target.kind !== 's3') return options;
  options.push('-o', `s3.region=${target.region}`, '-o', `s3.bucket-lookup=${target.pathStyle ? 'path' : 'dns'}`);
  if (target.ca === '') return options;
  const ca = certificatesPem(target.ca).trim();
  const file = path.join(resticFolder(), `${createHash('sha256').update(ca).digest('hex')}.pem`);
  await mkdir(resticFolder(), { recursive: true, mode: 0o700 });
  await writeFile(file, `${ca}\n`, { flag: 'wx' }).catch(({ code }) => code === 'EEXIST' || Promise.reject(code));
  return [...options, '--cacert', file];
}

/**
 * Passes only selected variables: Slipway's environment may contain the master key, or AWS variables that would
 * override the target's.
 */
function environmentOf({ target, key, secret, proxy }: Access): NodeJS.ProcessEnv {
  const proxyUrl = target.kind === 's3' ? (proxy ?? environmentProxy(target)) : '';
  const passed = Object.entries(process.env).filter(([name]) => /^(PATH|TMPDIR|SSL_CERT_(FILE|DIR))$/.test(name));
  return {
    ...(Object.fromEntries(passed) as NodeJS.ProcessEnv),
    RESTIC_PASSWORD: key,
    HTTP_PROXY: proxyUrl,
    HTTPS_PROXY: proxyUrl,
    ...(target.kind === 's3' &&
      secret?.kind === 'password' && { AWS_ACCESS_KEY_ID: target.accessKey, AWS_SECRET_ACCESS_KEY: secret.password }),
  };
}
