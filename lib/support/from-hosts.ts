import { forEachWithConcurrency } from '@/lib/concurrency';
import { connect } from '@/lib/hosts/connect';
import type { HostConnection } from '@/lib/hosts/connection';
import { HostError } from '@/lib/hosts/error';
import type { HostTarget } from '@/lib/hosts/target';
import { quote } from '@/lib/text/quote';
import { type Collection, fileName } from './collection';
import type { Commands } from './host-commands';
import { isSystemPod } from './system-pods';

export type HostLimits = {
  /** Maximum bytes retained from the end of each command's output. */
  fileBytes: number;
  commandMs: number;
  signal: AbortSignal;
};

const connectMs = 10_000;
const podLogs = '/var/log/pods';
/** Collect only this many of a host's newest logs. They include logs of previous container instances. */
const mostLogs = 150;

/** Runs the commands on one host, then reads the logs of its system pods from disk, which needs neither the API nor containerd. */
export async function collectHost(
  collection: Collection,
  folder: string,
  { target, commands }: { target: HostTarget; commands: Commands },
  limits: HostLimits,
): Promise<void> {
  const { signal, commandMs } = limits;
  const connection = await connect(target, { timeoutMs: connectMs, patienceMs: connectMs, signal });
  const run = (all: Commands, fileBytes: number) =>
    forEachWithConcurrency(Object.entries(all), 4, ([file, command]) => {
      const path = `${folder}/${file}`;
      return collection.attempt(path, () =>
        keepOutput(collection, path, connection, command, { ...limits, fileBytes }),
      );
    });
  try {
    await run(commands, limits.fileBytes);
    await collection.attempt(`${folder}/pods`, async () => {
      const listing = `[ ! -d ${podLogs} ] || find -L ${podLogs} -mindepth 3 -maxdepth 3 -name '*.log' -printf '%T@ %P\\n' | sort -rn | cut -d ' ' -f 2-`;
      const found = logCommands(await connection.must(listing, { deadlineMs: commandMs, signal }), limits.fileBytes);
      if (found.length > mostLogs)
        collection.gaps.set(`${folder}/pods`, `only the newest ${mostLogs} of ${found.length} logs`);
      // The limit is smaller than tail's output, so that the partial first line is dropped.
      await run(Object.fromEntries(found.slice(0, mostLogs)), limits.fileBytes / 4);
    });
  } finally {
    connection.close();
  }
}

/** @param listing a line for each log: `NAMESPACE_POD_UID/CONTAINER/RESTARTS.log` */
function logCommands(listing: string, bytes: number): [file: string, command: string][] {
  return listing.split('\n').flatMap((line): [string, string][] => {
    const [, namespace = '', pod = '', uid = '', container = '', file = ''] =
      /^([^_/]+)_([^_/]+)_([^/]+)\/([^/]+)\/(\d+\.log)$/.exec(line) ?? [];
    if (!isSystemPod(namespace, pod)) return [];
    const name = `${fileName(pod, 50)}.${fileName(uid, 5)}.${fileName(container, 30)}.${file}`;
    return [[`pods/${fileName(namespace, 30)}/${name}`, `tail -c ${bytes} ${quote(`${podLogs}/${line}`)}`]];
  });
}

async function keepOutput(
  collection: Collection,
  path: string,
  connection: HostConnection,
  command: string,
  { fileBytes, commandMs, signal }: HostLimits,
): Promise<void> {
  signal.throwIfAborted();
  const script = `export LC_ALL=C PATH=$PATH:/usr/local/bin:/usr/sbin:/sbin\nexec 2>&1\n${command}`;
  // Drop the partial first line, because redaction can't recognize a truncated secret.
  const fromLineStart = (text: string) => text.replace(/^.*\n?/, '');
  try {
    const { stdout, exitCode, truncated } = await connection.run(script, {
      deadlineMs: commandMs,
      maxBytes: fileBytes,
      signal,
    });
    if (exitCode === 127) collection.gaps.set(path, 'the program isn’t installed');
    else if (exitCode !== 0) collection.gaps.set(path, `the command ended with exit code ${exitCode}`);
    collection.add(path, truncated ? `[earlier lines were left out]\n${fromLineStart(stdout)}` : stdout);
  } catch (error) {
    if (!(error instanceof HostError) || error.code !== 'deadline') throw error;
    collection.gaps.set(path, `the command didn’t finish in ${commandMs / 1000} s`);
    const printed = Buffer.byteLength(error.stdout) < fileBytes - 4 ? error.stdout : fromLineStart(error.stdout);
    collection.add(path, printed.slice(0, printed.lastIndexOf('\n') + 1));
  }
}
