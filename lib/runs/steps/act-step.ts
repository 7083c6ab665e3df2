import { KeyBlocks } from '../logs/key-blocks';
import { LineSplitter, type OutputLine } from '../logs/line-splitter';
import type { ActScriptResult } from '../ports/hosts-port';
import { fenced } from '../worker/fence';
import type { StepContext } from './step-context';
import { StepFailure } from './step-failure';

/** How long to wait for a cancelled `act` script to stop. */
const stopPatienceMs = 30_000;

/** Starts the step's `act` script if necessary, streams its output until it exits, then moves to verification. */
export async function actStep(context: StepContext): Promise<void> {
  if (context.cancel.aborted) {
    // The script may already be running. Stopping a script that never started is harmless.
    await stopAct(context);
    throw context.cancel.reason;
  }
  if (context.attempt.actStartedAt === null)
    await startAct(context).catch(async (error: unknown) => {
      // Cancelled during the start request, so the script may be running on the host.
      if (context.cancel.aborted) await stopAct(context).catch(() => {});
      throw error;
    });
  const end = await followAct(context);
  context.cancel.throwIfAborted();
  switch (end.kind) {
    case 'exited':
      if (end.exitCode === 0) return context.move('verifying');
      throw new StepFailure('act', 'exit', {
        exitCode: end.exitCode,
        command: end.failed ? asWritten(context.step.act, end.failed) : '',
        line: end.failed?.line ?? 0,
      });
    case 'deadline':
      throw new StepFailure('act', 'deadline');
    case 'killed':
      throw new StepFailure('act', 'killed', { command: end.signal });
    case 'vanished':
      await context.say(`${context.step.host} was restarted and no longer runs this step; checking the current state`);
      return context.move('observing');
  }
}

/** Returns the whole line for a pipeline: bash reports only its last command, but an earlier one usually failed. */
function asWritten(script: string, { command, line }: { command: string; line: number }): string {
  const written = script.split('\n')[line - 1]?.trim() ?? '';
  return written.includes(`| ${command}`) ? written : command;
}

async function startAct(context: StepContext): Promise<void> {
  const { drive, step, attempt } = context;
  await context.patiently(() =>
    drive.hosts.startAct(
      step.host,
      context.ref,
      {
        fence: drive.held.fence,
        cluster: drive.planId,
        files: step.files,
        script: step.act,
        deadlineSeconds: step.deadlineSeconds.act,
      },
      context.signal,
    ),
  );
  await fenced(drive.held, (client) =>
    client.query(
      `UPDATE attempt SET act_started_at = now() AT TIME ZONE 'utc'
       WHERE run_id = $1 AND step_id = $2 AND number = $3 AND act_started_at IS NULL`,
      [drive.held.runId, step.id, attempt.number],
    ),
  );
  attempt.actStartedAt = Date.now();
}

async function followAct(context: StepContext): Promise<ActScriptResult> {
  const { drive, step, attempt } = context;
  const splitter = new LineSplitter(attempt.outputOffset);
  const blocks = new KeyBlocks();
  const write = (lines: OutputLine[]) =>
    drive.log.write(lines.flatMap((line) => blocks.push(line)).map(({ text, end }) => context.line('out', text, end)));

  // Cancelling stops the script, but output is still logged until it exits.
  const giveUp = new AbortController();
  const signal = AbortSignal.any([drive.shutdown, giveUp.signal]);
  const onCancel = () => {
    setTimeout(() => giveUp.abort(context.cancel.reason), stopPatienceMs).unref();
    stopAct(context).catch(() => giveUp.abort(context.cancel.reason));
  };
  context.cancel.addEventListener('abort', onCancel, { once: true });
  if (context.cancel.aborted) onCancel();
  try {
    const end = await context.patiently(
      () =>
        drive.hosts.followAct(step.host, context.ref, {
          // After a reconnect, resume from the last byte read.
          fromByte: splitter.offset,
          onData: (chunk) => write(splitter.push(chunk)),
          signal,
        }),
      signal,
    );
    const last = splitter.end();
    if (last) await write([last]);
    await drive.log.write(blocks.end().map(({ text, end: at }) => context.line('out', text, at)));
    await drive.log.flush();
    return end;
  } finally {
    context.cancel.removeEventListener('abort', onCancel);
  }
}

async function stopAct(context: StepContext): Promise<void> {
  const { drive, step } = context;
  const by = { fence: drive.held.fence, cluster: drive.planId };
  const signal = AbortSignal.any([drive.shutdown, AbortSignal.timeout(stopPatienceMs)]);
  await context.patiently(() => drive.hosts.stopAct(step.host, context.ref, by, signal), signal);
}
