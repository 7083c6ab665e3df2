import { Readable } from 'node:stream';
import { isFailure } from '@/lib/recovery/failure';
import { withoutNetworkVolumes } from '@/lib/recovery/network-volumes';
import { objectsOfStage, type SavedObject } from '@/lib/recovery/objects';
import { recordFailure, repositoryOf } from '@/lib/recovery/plan-repository';
import type { Repository } from '@/lib/recovery/repository';
import { backupSettings } from '@/lib/recovery/settings';
import { unlessTargetStalls } from '@/lib/recovery/stalled-target';
import type { Transfer } from '@/lib/runbook/transfer';
import { writeOutput } from '@/lib/runs/logs/write-output';
import { type ScriptEnd, withStrictMode } from '@/lib/runs/ports/hosts-port';
import type { StepContext } from '@/lib/runs/steps/step-context';
import { StepFailure } from '@/lib/runs/steps/step-failure';
import { runTransferCleanup } from '@/lib/runs/steps/transfer-cleanup';
import { quote } from '@/lib/text/quote';
import { beginBackup, commitBackup, recordPart, savePart } from './backup-parts';
import { loadFolder, saveFolders, transferDeadlineMs } from './folder-transfer';
import { transferClaims } from './volumes/claims-transfer';

type Stream = Extract<Transfer, { script: string }>;

const locateDeadlineMs = 20 * 60_000;
const progressMs = 30_000;

/** Moves the step's data between a host and the plan's backup repository. Safe to repeat after an interruption. */
export async function transferStep(context: StepContext): Promise<void> {
  const { transfer } = context.step;
  if (!transfer) return;
  try {
    if (transfer.kind === 'local') return await onHost(context, transfer, (run) => run(async () => {}));
    const { target } = (await backupSettings(context.drive.planId)) ?? {};
    await unlessTargetStalls(target, context.signal, (stalled) => withTarget(context.cancelledBy(stalled), transfer));
  } catch (error) {
    if (!isFailure(error)) throw error;
    await writeOutput(context, error.message);
    throw new StepFailure('transfer', error.code);
  }
}

async function withTarget(context: StepContext, transfer: Exclude<Transfer, { kind: 'local' }>): Promise<void> {
  const { repository, settings } = await repositoryOf(context.drive.planId, {
    patient: true,
    signal: context.signal,
    log: (text) => context.say(text),
  });
  try {
    if (transfer.kind === 'begin') return await beginBackup(context, repository, transfer);
    if (transfer.kind === 'commit') return await commitBackup(context, repository, settings, transfer);
    if (transfer.kind === 'save-claims') return await transferClaims(context, repository, transfer);
    if (transfer.kind === 'load-folder')
      return await onHost(context, transfer, (_run, place) =>
        loadFolder(context, repository, { ...transfer, ...place }),
      );
    if (transfer.kind === 'save-folders')
      return await onHost(context, transfer, async (_run, place) => {
        const saved = await saveFolders(context, repository, { ...place, parts: transfer.parts });
        for (const [part, each] of Object.entries(saved)) await recordPart(context, part, each);
      });
    await onHost(context, transfer, (run) => stream(context, repository, transfer, run));
  } catch (error) {
    // While saving, a share that was unmounted also looks like damage.
    if (isFailure(error) && (error.code === 'backup-full' || transfer.kind.startsWith('load')))
      await recordFailure(context.drive.planId, repository, error);
    throw error;
  }
}

/** Runs the transfer's script. @throws StepFailure */
type Run = (onData: (chunk: Buffer) => Promise<void>, stdin?: Readable) => Promise<void>;

async function onHost(
  context: StepContext,
  transfer: Stream,
  work: (run: Run, place: { host: string; script: string }) => Promise<void>,
): Promise<void> {
  const { drive, signal } = context;
  const find = () => context.patiently(() => locate(context, transfer));
  try {
    const first = await find();
    let attempts = 0;
    const attempt = async () => {
      // A host that has restarted no longer has the volume mounted.
      const { host, located } = attempts++ === 0 ? first : await find();
      const script = `located=${quote(located)}\n${transfer.script}`;
      const run: Run = async (onData, stdin) => {
        const options = { deadlineMs: transferDeadlineMs, signal, onData, stdin };
        await succeeded(context, await drive.hosts.read(host, withStrictMode(script), options));
      };
      await work(run, { host, script });
    };
    await context.patiently(attempt, signal, first.host);
  } finally {
    await runTransferCleanup(context, transfer.release);
  }
}

async function stream(
  context: StepContext,
  repository: Repository,
  transfer: Extract<Stream, { kind: 'save' | 'load' }>,
  run: Run,
): Promise<void> {
  let bytes = 0;
  const report = () => context.say(`${transfer.part}: ${(bytes / 1_000_000).toFixed(1)} MB`);
  const progress = setInterval(() => report().catch(() => {}), progressMs);
  try {
    if (transfer.kind === 'save') {
      await savePart(context, repository, transfer.part, async (write) => {
        await run((chunk) => {
          bytes += chunk.length;
          return write(chunk);
        });
      });
      return await report();
    }
    const send = async (content: AsyncIterable<Buffer> | Buffer[]) => {
      async function* counted() {
        for await (const chunk of content) {
          bytes += chunk.length;
          yield chunk;
        }
      }
      const printed: Buffer[] = [];
      await run(async (chunk) => void printed.push(chunk), Readable.from(counted(), { objectMode: false }));
      await writeOutput(context, Buffer.concat(printed).toString());
    };
    const { snapshot, part, objects } = transfer;
    if (objects) {
      const { items } = (await repository.readJson(snapshot, part)) as { items: SavedObject[] };
      const staged = objectsOfStage(items, objects.stage, objects.classes, objects.storage);
      const replacer = objects.rehearsal ? withoutNetworkVolumes : undefined;
      await send(staged.map((object) => Buffer.from(`${JSON.stringify(object, replacer)}\n`)));
    } else await repository.read(snapshot, part, send);
    await report();
  } finally {
    clearInterval(progress);
  }
}

async function locate(context: StepContext, transfer: Stream): Promise<{ host: string; located: string }> {
  const { drive, step, signal } = context;
  if (!transfer.locate) return { host: step.host, located: '' };
  const end = await drive.hosts.script(step.host, transfer.locate, {
    deadlineMs: locateDeadlineMs,
    signal,
    strict: true,
  });
  const [host = '', located = ''] = (await succeeded(context, end)).trim().split(' ');
  return { host, located };
}

/** Logs a script's stderr and returns its stdout. @throws StepFailure */
async function succeeded(context: StepContext, end: ScriptEnd): Promise<string> {
  if (end.kind === 'deadline') throw new StepFailure('transfer', 'deadline');
  await writeOutput(context, end.stderr);
  if (end.exitCode !== 0) throw new StepFailure('transfer', 'exit', { exitCode: end.exitCode });
  return end.stdout;
}
