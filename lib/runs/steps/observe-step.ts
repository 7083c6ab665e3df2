import { setTimeout as sleep } from 'node:timers/promises';
import { writeOutput } from '../logs/write-output';
import { readOutputs } from './outputs';
import type { StepContext } from './step-context';
import { StepFailure } from './step-failure';

const tries = 3;

/** Checks whether the step is already up to date, and moves to the next state. */
export async function observeStep(context: StepContext): Promise<void> {
  const { step, attempt, drive } = context;
  const needless = step.precedes !== undefined && !(await drive.firstChange.awaited(context.signal));
  if (needless || (await ask(context))) {
    // A skipped `precedes` step has no outputs.
    const outputs = step.precedes ? null : await readOutputs(context);
    await context.say('up to date, nothing to do');
    await drive.log.flush();
    await context.move('satisfied', null, outputs?.store);
    outputs?.publish();
    return;
  }
  // The host lost the running `act` script, which may have been partly applied, so don't rerun it automatically.
  if (attempt.actStartedAt !== null) throw new StepFailure('act', 'vanished');
  await drive.firstChange.begin(step.id, context.signal);
  await context.move(step.uploads.length > 0 ? 'uploading' : 'acting');
}

async function ask(context: StepContext): Promise<boolean> {
  const { drive, step } = context;
  // Check ownership before `observe`: an up-to-date step on another cluster's host would read that cluster's secrets as
  // its outputs.
  const foreign = await context.patiently(() => drive.hosts.foreignOwner(step.host, context.signal));
  if (foreign !== null) {
    await writeOutput(context, foreign);
    throw new StepFailure('observe', 'foreign-host');
  }
  for (let tried = 1; ; tried += 1) {
    const end = await context.patiently(() =>
      drive.hosts.script(step.host, step.observe, {
        deadlineMs: step.deadlineSeconds.observe * 1000,
        signal: context.signal,
      }),
    );
    if (end.kind === 'exited' && (end.exitCode === 0 || end.exitCode === 1)) return end.exitCode === 0;
    const exitCode = end.kind === 'exited' ? end.exitCode : null;
    if (tried === tries) {
      if (end.kind === 'exited') await writeOutput(context, end.stdout + end.stderr);
      throw new StepFailure('observe', 'could-not-ask', { exitCode });
    }
    await sleep(drive.engine.limits.observeRetryMs, undefined, { signal: context.signal });
  }
}
