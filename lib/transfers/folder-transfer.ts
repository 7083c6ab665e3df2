import { tagsOf } from '@/lib/recovery/catalog';
import type { SavedPart } from '@/lib/recovery/manifest';
import type { Repository } from '@/lib/recovery/repository';
import { backupSettings } from '@/lib/recovery/settings';
import type { HostShellResult } from '@/lib/recovery/volumes/host';
import { reusableCopy } from '@/lib/recovery/volumes/parent';
import { type FolderTransfer, loadOnHost, saveOnHost } from '@/lib/recovery/volumes/transfer';
import { writeOutput } from '@/lib/runs/logs/write-output';
import { type RunHosts, withStrictMode } from '@/lib/runs/ports/hosts-port';
import type { StepContext } from '@/lib/runs/steps/step-context';
import { StepFailure } from '@/lib/runs/steps/step-failure';
import { Semaphore } from '@/lib/runs/worker/semaphore';
import { getPlan } from '@/lib/store/plans';

export const transferDeadlineMs = 48 * 3600_000;
const progressMs = 30_000;

/** Each transfer needs two of a connection's eight SSH sessions, so eight concurrent transfers would deadlock. */
const transfersPerHost = 3;
const slots = new WeakMap<RunHosts, Map<string, Semaphore>>();

function slotsOf(hosts: RunHosts, host: string): Semaphore {
  const byHost = slots.get(hosts) ?? new Map<string, Semaphore>();
  const semaphore = byHost.get(host) ?? new Semaphore(transfersPerHost);
  slots.set(hosts, byHost.set(host, semaphore));
  return semaphore;
}

/** Aborting `signal` stops the transfer in the same way as cancelling the run. */
type Order = { host: string; script: string; signal?: AbortSignal };

/**
 * Runs a script that calls `save_folder` for each part. The caller records the result, and waits for an unreachable host.
 *
 * @param order `parents`: each part's snapshot to compare with, or undefined to read all its files. By default, a live copy uses the previous one
 * @throws StepFailure, BackupFailure, HostFailure
 */
export async function saveFolders(
  context: StepContext,
  repository: Repository,
  order: Order & { parts: string[]; parents?: Record<string, string | undefined> },
): Promise<Record<string, SavedPart>> {
  const { planId, held } = context.drive;
  const backups = (await backupSettings(planId))?.catalog.filter((backup) => backup.planId === planId) ?? [];
  const now = Date.now();
  const previous = (part: string) => reusableCopy(backups, part, now);
  const parts = order.parents ?? Object.fromEntries(order.parts.map((part) => [part, previous(part)?.snapshot]));
  const save = (transfer: FolderTransfer) => saveOnHost(transfer, { parts, tags: tagsOf({ planId, id: held.runId }) });
  const { saved } = await logged(context, repository, { ...order, part: order.parts.join(', ') }, save);
  for (const [part, each] of Object.entries(saved))
    if (!order.parents && each.method === 'live') each.fullReadAt = previous(part)?.fullReadAt ?? now;
  return saved;
}

/** Runs a script that calls `load_folder` or `check_saved_folder`. */
export async function loadFolder(
  context: StepContext,
  repository: Repository,
  order: Order & { part: string } & Pick<SavedPart, 'snapshot' | 'root'>,
): Promise<void> {
  await logged(context, repository, order, (transfer) => loadOnHost(transfer, order));
}

async function logged<End extends HostShellResult>(
  context: StepContext,
  { access }: Repository,
  { host, script, part, signal = context.signal }: Order & { part: string },
  work: (transfer: FolderTransfer) => Promise<End>,
): Promise<End> {
  const { hosts, planId } = context.drive;
  const { document: source } = await getPlan(planId);
  let bytes = 0;
  const report = () => context.say(`${part}: ${(bytes / 1_000_000).toFixed(1)} MB transferred`);
  const progress = setInterval(() => report().catch(() => {}), progressMs);
  const stop = AbortSignal.any([context.signal, signal]);
  const transfer: FolderTransfer = {
    access: { ...access, signal: stop },
    source,
    script: withStrictMode(script),
    onBytes: (more) => {
      bytes += more;
    },
    shell: async (text, options) => {
      const ended = await hosts.read(host, text, { ...options, deadlineMs: transferDeadlineMs });
      if (ended.kind === 'deadline') throw new StepFailure('transfer', 'deadline');
      return ended;
    },
  };
  const end = await slotsOf(hosts, host)
    .with(stop, 0, () => work(transfer))
    .finally(() => clearInterval(progress));
  await writeOutput(context, end.stderr);
  if (end.exitCode !== 0) throw new StepFailure('transfer', 'exit', { exitCode: end.exitCode }, end.stderr);
  await report();
  return end;
}
