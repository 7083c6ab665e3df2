import { Readable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Repository } from '@/lib/recovery/repository';
import { writeOutput } from '@/lib/runs/logs/write-output';
import { withStrictMode } from '@/lib/runs/ports/hosts-port';
import type { StepContext } from '@/lib/runs/steps/step-context';
import { StepFailure } from '@/lib/runs/steps/step-failure';
import { recordPart } from '../backup-parts';
import { saveFolders } from '../folder-transfer';
import { type ClaimsTransfer, saveClaims } from './save-claims';
import { type CommandOptions, VolumeFailure, type VolumeHosts, volumeFailure } from './volume-hosts';

/** Runs a `save-claims` transfer on the run's hosts. */
export async function transferClaims(
  context: StepContext,
  repository: Repository,
  transfer: ClaimsTransfer,
): Promise<void> {
  try {
    await context.patiently(() => saveClaims(hostsOf(context, repository, transfer), transfer));
  } catch (error) {
    await writeOutput(context, volumeFailure(error).message);
    throw new StepFailure('transfer', 'exit', { exitCode: 1 });
  }
}

const failureOf = (stderr: string) =>
  new VolumeFailure(stderr.trim().split('\n').slice(-3).join(' ').slice(-1000) || 'A command failed without a message');

function hostsOf(context: StepContext, repository: Repository, { locate, script }: ClaimsTransfer): VolumeHosts {
  const { drive } = context;
  const orCancel = (signal?: AbortSignal) => (signal ? AbortSignal.any([context.signal, signal]) : context.signal);
  // Output isn't logged: pods' definitions contain passwords.
  const run = async (
    host: string,
    text: string,
    { seconds = 180, input, cleanup, signal: stop }: CommandOptions = {},
  ) => {
    const signal = cleanup ? drive.shutdown : orCancel(stop);
    signal.throwIfAborted();
    const chunks: Buffer[] = [];
    const end = await drive.hosts.read(host, withStrictMode(text), {
      signal,
      deadlineMs: seconds * 1000,
      onData: async (chunk) => void chunks.push(chunk),
      stdin: input === undefined ? undefined : Readable.from(Buffer.from(input)),
    });
    if (end.kind === 'deadline') throw new VolumeFailure(`A command on ${host} did not finish within ${seconds} s`);
    if (end.exitCode !== 0) throw failureOf(end.stderr);
    return Buffer.concat(chunks).toString();
  };
  return {
    cluster: (command, options) => run(context.step.host, `${locate}\n${command}`, options),
    node(host, command, options) {
      const work = () => run(host, `${script}\n${command}`, options);
      return options?.once || options?.cleanup ? work() : context.patiently(work, context.signal, host);
    },
    async save(host, part, command, { parent, incremental, signal }) {
      const parents = incremental ? undefined : { [part]: parent };
      const order = { host, script: `${script}\n${command}`, parts: [part], parents, signal };
      const { [part]: saved } = await context
        .patiently(() => saveFolders(context, repository, order), orCancel(signal), host)
        .catch((error) => {
          throw error instanceof StepFailure ? failureOf(String(error.cause ?? error.message)) : error;
        });
      if (!saved) throw new VolumeFailure('restic saved no snapshot');
      return saved;
    },
    record: (part, saved) => recordPart(context, part, saved),
    say: (text) => context.say(text),
    sleep: (seconds, signal) => sleep(seconds * 1000, undefined, { signal: orCancel(signal) }),
  };
}
