import { randomBytes } from 'node:crypto';
import type { Readable, Writable } from 'node:stream';
import type { Client, ClientChannel } from 'ssh2';
import { MarkerStreamFilter } from './after-mark';
import { consume } from './consume';
import { discardOnClose } from './discard-on-close';
import { HostError, type HostErrorValues } from './error';
import { loaderReadyMarker, type Privilege, remoteCommand, scriptHeader } from './loader';

export type ScriptOptions = {
  /** The script's standard input, closed when the stream ends. Default: empty. */
  stdin?: string | Buffer | Readable;
  /** Timeout in milliseconds; 0 disables it. The host sends SIGTERM, then SIGKILL after 5 s. */
  deadlineMs: number;
  onStdout?: (chunk: Buffer) => void | Promise<void>;
  onStderr?: (chunk: Buffer) => void | Promise<void>;
  /** Alternative to `stdin`, called when the script is ready for input. The caller must end the stream. */
  onStarted?: (stdin: Writable) => void;
  signal?: AbortSignal;
};

export type ScriptEnd = { exitCode: number | null; signal: string | null };

type Context = {
  client: Client;
  privilege: Privilege | 'none';
  password: string;
  values: HostErrorValues;
  /** Called when sshd has opened the session. */
  onOpen?: () => void;
};

/** How long after the script's deadline Slipway still waits for its exit status. */
const graceMs = 8_000;

type Opened = {
  channel: ClientChannel;
  /** Null until the command exits. */
  exit: ScriptEnd | null;
  closed: Promise<void>;
};

function openChannel(context: Context, command: string): Promise<Opened> {
  return new Promise((resolve, reject) => {
    const failed = (error: Error) => {
      // A numeric reason means that sshd refused the channel (RFC 4254, 5.1); the connection is still healthy.
      const refused = 'reason' in error && typeof error.reason === 'number';
      const code = refused ? 'sessions-refused' : 'connection-lost';
      reject(new HostError(code, { ...context.values, found: error.message }, { cause: error }));
    };
    try {
      context.client.exec(command, (error, channel) => {
        if (error) return failed(error);
        context.onOpen?.();
        // Attach listeners synchronously: a command such as nologin can report its exit in the same packet.
        const closed = new Promise<void>((done) => channel.on('close', () => done()));
        const opened: Opened = { channel: discardOnClose(channel), exit: null, closed };
        channel.on('exit', (exitCode: number | null, signal?: string) => {
          opened.exit = { exitCode, signal: signal?.replace(/^SIG/, '') ?? null };
        });
        resolve(opened);
      });
    } catch (error) {
      failed(error instanceof Error ? error : new Error(String(error)));
    }
  });
}

/** Writes the source to the channel with backpressure. Stops without an error if the channel closes. */
async function feed(channel: ClientChannel, source: Readable): Promise<void> {
  for await (const chunk of source) {
    if (!channel.writable) break;
    if (channel.write(chunk)) continue;
    await new Promise<void>((resolve) => {
      const go = () => {
        channel.off('drain', go);
        channel.off('close', go);
        resolve();
      };
      channel.once('drain', go);
      channel.once('close', go);
    });
  }
}

/** Runs a script through the loader (loader.ts). Resolves after the script exits and all output is delivered. */
export async function runScript(context: Context, script: string, options: ScriptOptions): Promise<ScriptEnd> {
  options.signal?.throwIfAborted();
  const nonce = randomBytes(16).toString('hex');
  const started = performance.now();
  const command = remoteCommand(context.privilege, nonce, options.deadlineMs / 1000);
  const opened = await openChannel(context, command);
  const { channel, closed } = opened;
  const out = new MarkerStreamFilter(loaderReadyMarker(nonce));
  const err = new MarkerStreamFilter(loaderReadyMarker(nonce));
  let timer: NodeJS.Timeout | undefined;
  let abort: (() => void) | undefined;
  try {
    return await new Promise<ScriptEnd>((resolve, reject) => {
      const fail = (error: unknown) => {
        channel.close();
        reject(error);
      };
      const header = () => {
        channel.write(scriptHeader(nonce, script));
        if (options.onStarted) options.onStarted(channel);
        else if (options.stdin === undefined) channel.end();
        else if (typeof options.stdin === 'string' || Buffer.isBuffer(options.stdin)) channel.end(options.stdin);
        else feed(channel, options.stdin).then(() => channel.end(), fail);
      };
      const deadline = () => new HostError('deadline', { ...context.values, needed: options.deadlineMs / 1000 });
      channel.on('error', fail);
      channel.stdin.on('error', fail);
      if (options.deadlineMs > 0) timer = setTimeout(() => fail(deadline()), options.deadlineMs + graceMs);
      abort = () => fail(new HostError('cancelled', context.values));
      options.signal?.addEventListener('abort', abort, { once: true });
      // Cancelled while the channel was opening.
      if (options.signal?.aborted) return abort();

      // Send the script only after sudo has read the password; any extra input that sudo reads is lost.
      let sent = context.privilege !== 'sudo-password';
      if (sent) header();
      else channel.write(`${context.password}\n`);
      const stdout = consume(channel, (chunk) => {
        const rest = out.push(chunk);
        if (out.seen && !sent) {
          sent = true;
          header();
        }
        return rest.length > 0 ? options.onStdout?.(rest) : undefined;
      });
      const stderr = consume(channel.stderr, (chunk) => {
        const rest = err.push(chunk);
        return rest.length > 0 ? options.onStderr?.(rest) : undefined;
      });
      Promise.all([stdout, stderr, closed]).then(() => {
        const { exit } = opened;
        if (exit === null) reject(new HostError('connection-lost', context.values));
        else if (!out.seen)
          reject(
            new HostError(
              'command-failed',
              { ...context.values, exitCode: exit.exitCode ?? -1 },
              { stdout: out.before.toString(), stderr: err.before.toString() },
            ),
          );
        else if (isDeadline(exit, options.deadlineMs, performance.now() - started)) reject(deadline());
        else resolve(exit);
      }, fail);
    });
  } finally {
    clearTimeout(timer);
    if (abort) options.signal?.removeEventListener('abort', abort);
  }
}

/** timeout(1) exits with 124 or 137. A script can too, so also check the elapsed time. */
function isDeadline(end: ScriptEnd, deadlineMs: number, tookMs: number): boolean {
  return (
    deadlineMs > 0 && tookMs >= deadlineMs && (end.exitCode === 124 || end.exitCode === 137 || end.signal !== null)
  );
}
