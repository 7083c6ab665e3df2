import { setTimeout as sleep } from 'node:timers/promises';
import { isFetch } from '@/lib/runbook/console-steps';
import { outputSink } from '../logs/write-output';
import { HostFailure } from '../ports/hosts-port';
import type { StepError } from '../view';
import { addAttempt, automaticRetryReason, pauseBeforeRetry } from '../worker/automatic-retry';
import { FencedError } from '../worker/fence';
import { isFinal } from '../worker/transition';
import { actStep } from './act-step';
import { fetchStep } from './fetch-step';
import { storeStepSnapshot } from './keep-snapshot';
import { observeStep } from './observe-step';
import { readOutputs } from './outputs';
import type { StepContext } from './step-context';
import { StepFailure } from './step-failure';
import { runTransferCleanup } from './transfer-cleanup';
import { uploadStep } from './upload-step';

/** Lines of output that an error quotes. */
const quoted = 20;

/**
 * Advances an attempt from its current state to a final one. Returns without writing if the driver shuts down, and
 * throws FencedError if the driver was replaced.
 */
export async function executeStep(context: StepContext): Promise<void> {
  try {
    if (context.state === 'waiting') {
      await context.move('observing');
      await pauseBeforeRetry(context);
    }
    const { transfer } = context.step;
    // The driver that started the transfer stopped before running the cleanup script.
    if (context.state === 'verifying' && context.cancel.aborted && transfer && 'release' in transfer)
      await runTransferCleanup(context, transfer.release);
    while (!isFinal(context.state)) await nextPart(context);
  } catch (error) {
    if (isFence(error)) throw new FencedError(context.drive.held.runId, context.drive.held.fence);
    if (context.drive.shutdown.aborted) return;
    if (context.cancel.aborted) return close(context, null);
    await close(context, failureOf(error));
  }
}

function nextPart(context: StepContext): Promise<void> {
  if (context.state !== 'acting') context.cancel.throwIfAborted();
  if (isFetch(context.step)) return fetchStep(context);
  switch (context.state) {
    case 'observing':
      return observeStep(context);
    case 'uploading':
      return uploadStep(context);
    case 'acting':
      return actStep(context);
    case 'verifying':
      return verifyStep(context);
    default:
      throw new Error(`nothing to do for an attempt in state ${context.state}`);
  }
}

// A host that has seen a newer fencing token also proves that this driver was replaced.
const isFence = (error: unknown) =>
  error instanceof FencedError || (error instanceof HostFailure && error.code === 'fenced');

function failureOf(error: unknown): Omit<StepError, 'message' | 'seq'> & { found: string } {
  if (error instanceof StepFailure)
    return { ...error.error, found: error.cause instanceof Error ? error.cause.message : '' };
  const found = error instanceof Error ? error.message : String(error);
  const code = error instanceof HostFailure ? error.code : 'internal';
  const part = error instanceof HostFailure ? 'connection' : 'engine';
  const host = error instanceof HostFailure && error.host;
  return { part, code, exitCode: null, command: '', line: 0, found, ...(host && { host }) };
}

/**
 * Writes the final log line and state (`cancelled` if `failure` is null). The error quotes the stored log, so it is
 * redacted.
 */
async function close(context: StepContext, failure: ReturnType<typeof failureOf> | null) {
  const { log } = context.drive;
  if (failure === null) {
    await context.say('cancelled');
    await log.flush();
    return context.move('cancelled');
  }
  await context.say(sentence(failure));
  await log.flush();
  const { found, ...error } = failure;
  const lines = await lastLines(context);
  const { redactor } = context.drive;
  const message = lines.text || redactor.line(found);
  const stored = { ...error, command: redactor.line(error.command), message, seq: lines.seq };
  const retried = await automaticRetryReason(context, stored);
  if (!retried) return context.move('failed', stored);
  await context.move('failed', { ...stored, retried }, (client) => addAttempt(client, context));
}

function sentence({ part, code, exitCode, command, line, found }: ReturnType<typeof failureOf>): string {
  const where = [command && `at "${command}"`, line > 0 && `line ${line}`].filter(Boolean).join(', ');
  const what = exitCode === null ? code : `${code} ${exitCode}`;
  return [`${part} failed: ${what}`, where, found].filter(Boolean).join('; ');
}

async function lastLines({ drive, step, attempt, partSeq }: StepContext): Promise<{ text: string; seq: number }> {
  const key = [drive.held.runId, step.id, attempt.number];
  const { rows } = await drive.held.pool.query<{ seq: number; text: string }>(
    `SELECT seq, text FROM log_line WHERE run_id = $1 AND step = $2 AND attempt = $3 AND stream = 'out' AND seq > $4
     ORDER BY seq DESC LIMIT ${quoted}`,
    [...key, partSeq],
  );
  const { rows: first } = await drive.held.pool.query<{ seq: number | null }>(
    'SELECT min(seq) AS seq FROM log_line WHERE run_id = $1 AND step = $2 AND attempt = $3 AND seq > $4',
    [...key, partSeq],
  );
  const text = rows
    .map((row) => row.text)
    .reverse()
    .join('\n');
  return { text, seq: first[0]?.seq ?? 0 };
}

async function runVerify(context: StepContext): Promise<void> {
  const { drive, step } = context;
  const end = await context.patiently(async () => {
    const sink = outputSink(context);
    const ended = await drive.hosts.script(step.host, step.verify, {
      strict: true,
      deadlineMs: step.deadlineSeconds.verify * 1000,
      signal: context.signal,
      onOutput: sink.chunk,
    });
    await sink.end();
    return ended;
  });
  if (end.kind === 'deadline') throw new StepFailure('verify', 'deadline');
  if (end.exitCode !== 0) throw new StepFailure('verify', 'exit', { exitCode: end.exitCode });
}

/** A host that shuts down kills scripts, and one that boots refuses logins, so no failure is final before the deadline. */
async function verifyAcrossReboot(context: StepContext): Promise<void> {
  const deadline = Date.now() + context.step.deadlineSeconds.verify * 1000;
  for (;;) {
    try {
      return await runVerify(context);
    } catch (error) {
      const expected = error instanceof StepFailure || error instanceof HostFailure;
      if (!expected || isFence(error) || Date.now() >= deadline) throw error;
    }
    await sleep(context.drive.engine.limits.retryMs.longest, undefined, { signal: context.signal });
  }
}

/** Verifies the step's result, reads its outputs, and finishes the attempt. */
async function verifyStep(context: StepContext): Promise<void> {
  const { drive, step } = context;
  if (step.transfer) await drive.engine.transfer(context);
  await (step.reboots ? verifyAcrossReboot(context) : runVerify(context));
  const outputs = await readOutputs(context);
  await storeStepSnapshot(context, outputs.shown);
  await drive.log.flush();
  await context.move('succeeded', null, outputs.store);
  outputs.publish();
}
