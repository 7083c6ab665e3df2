import { DamagedSnapshot, dropOldSnapshots, newSnapshot, snapshotsFolder } from '@/lib/store/snapshots';
import { writeOutput } from '../logs/write-output';
import type { StepContext } from './step-context';
import { StepFailure } from './step-failure';

const full = new Set(['ENOSPC', 'EDQUOT']);

/** Stores the step's snapshot in Slipway, if it takes one. @param about cluster metadata that the step read. */
export async function storeStepSnapshot(context: StepContext, about: Record<string, string>): Promise<void> {
  const { drive, step } = context;
  const { keeps } = step;
  if (!keeps) return;
  const { of = 'etcd' } = keeps;
  const kept = await context.patiently(async () => {
    const snapshot = await newSnapshot(drive.planId, of);
    try {
      const end = await drive.hosts.read(step.host, keeps.read, {
        deadlineMs: keeps.deadlineSeconds * 1000,
        signal: context.signal,
        onData: snapshot.write,
      });
      if (end.kind === 'deadline') throw new StepFailure('output', 'deadline', { command: 'snapshot' });
      if (end.exitCode !== 0) {
        await writeOutput(context, end.stderr);
        throw new StepFailure('output', 'exit', { command: 'snapshot', exitCode: end.exitCode });
      }
      return await snapshot.end({ scheduled: keeps.newest !== null, about });
    } catch (error) {
      await snapshot.drop();
      const { code = '' } = error as NodeJS.ErrnoException;
      if (full.has(code)) throw new StepFailure('output', 'no-space', { command: snapshotsFolder() }, error);
      if (error instanceof DamagedSnapshot) throw new StepFailure('output', 'damaged', { command: 'snapshot' }, error);
      throw error;
    }
  });
  const size = `${(kept.bytes / 1_000_000).toFixed(1)} MB`;
  await context.say(`Slipway stored the encrypted snapshot (${size}) and verified its checksum`);
  if (keeps.newest !== null) await dropOldSnapshots(drive.planId, of, keeps.newest);
}
