import { Duplex, PassThrough } from 'node:stream';
import { scriptFile } from '@/lib/text/script-file';
import type { Endpoint } from './endpoint';
import { type HostShell, type HostShellResult, hostResticFolder } from './host';

const heartbeatMs = 10_000;
const longestMessage = 200_000;
/** Connection limit per session. Each concurrently read volume needs one connection. */
const mostConnections = 64;

export type Session = {
  shell: HostShell;
  /** Parameters of session.sh. */
  values: Record<'program' | 'script' | 'tags' | 'parents' | 'snapshot' | 'root', string>;
  password: string;
  endpoint: Endpoint;
  /** Aborting ends the session with the abort reason. */
  stop: AbortController;
  onMessage: (words: string[], reply: (word: string) => void) => void;
  /** Reports bytes transferred in either direction. */
  onBytes?: (bytes: number) => void;
};

/** Runs a transfer's script in one SSH channel, and connects each restic that it starts to the endpoint through another. */
export async function runSession(session: Session): Promise<HostShellResult> {
  const { shell, values, password, stop, onMessage } = session;
  const parameters = Object.entries({ ...values, home: hostResticFolder }).map(([name, value]) => [
    `transfer_${name}`,
    value,
  ]);
  const script = scriptFile('lib/recovery/volumes/session.sh', Object.fromEntries(parameters));
  const stdin = new PassThrough().on('error', () => {});
  stdin.write(`${password}\n`);
  const heartbeat = setInterval(() => stdin.write('\n'), heartbeatMs);
  let connections = 0;
  let unfinished = '';
  const onData = async (chunk: Buffer) => {
    const lines = (unfinished + chunk).split('\n');
    unfinished = (lines.pop() ?? '').slice(0, longestMessage);
    for (const line of lines) {
      const [, pid] = /^connect (\d+)$/.exec(line) ?? [];
      if (!pid) onMessage(line.split(' '), (word) => stdin.write(`${word}\n`));
      else if (++connections > mostConnections) stop.abort(new Error('the host started too many restic processes'));
      else
        relay(session, pid).then(
          () => connections--,
          (error: unknown) => stop.abort(error),
        );
    }
  };
  try {
    const end = await shell(script, { stdin, onData, signal: stop.signal });
    stop.signal.throwIfAborted();
    return end;
  } catch (error) {
    stop.signal.throwIfAborted();
    throw error;
  } finally {
    clearInterval(heartbeat);
    stdin.end();
    stop.abort();
  }
}

async function relay({ shell, endpoint, stop: { signal }, onBytes }: Session, pid: string): Promise<void> {
  const stdin = new PassThrough().on('error', () => {});
  let resume = () => {};
  const connection = new Duplex({
    read: () => resume(),
    write(chunk: Buffer, _encoding, done) {
      onBytes?.(chunk.length);
      stdin.write(chunk, done);
    },
  });
  connection
    .on('error', () => {})
    .once('close', () => {
      resume();
      stdin.end();
    });
  const onData = (chunk: Buffer) =>
    new Promise<void>((resolve) => {
      onBytes?.(chunk.length);
      resume = resolve;
      if (connection.destroyed || connection.push(chunk)) resolve();
    });
  try {
    endpoint.serve(connection);
    const end = await shell(scriptFile('lib/recovery/volumes/relay.sh', { pid }), { stdin, onData, signal });
    if (end.exitCode !== 0) throw new Error(`restic on the host could not be connected: ${end.stderr}`);
  } finally {
    connection.destroy();
  }
}
