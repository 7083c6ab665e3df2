import type { PoolClient } from 'pg';
import { writeOutput } from '../logs/write-output';
import { certificateEnd } from './run-values';
import type { StepContext } from './step-context';
import { StepFailure } from './step-failure';

/** Timeout for reading one output. Some make several API calls, possibly on an overloaded host. */
const deadlineMs = 120_000;
/** Far larger than any valid output: an admin kubeconfig is 6 KiB. */
const largestOutput = 256 * 1024;

/**
 * Reads a step's outputs. Call `store` in the transaction that finishes the step, then `publish` to expose them to
 * later steps.
 */
export async function readOutputs(context: StepContext) {
  const { drive, step } = context;
  const read: { id: string; value: string; secret: boolean }[] = [];
  for (const output of step.outputs) {
    const predicted = output.predicts && (await drive.engine.predict?.(drive.planId, output.predicts));
    if (predicted) {
      read.push({ id: output.id, value: predicted, secret: false });
      continue;
    }
    const end = await context.patiently(() =>
      drive.hosts.script(step.host, output.read, { deadlineMs, signal: context.signal }),
    );
    if (end.kind === 'deadline') throw new StepFailure('output', 'deadline', { command: output.id });
    const value = end.stdout.replace(/\n$/, '');
    if (end.exitCode !== 0 || value === '' || value.length > largestOutput) {
      await writeOutput(context, end.stderr);
      const code = end.exitCode !== 0 ? 'exit' : value === '' ? 'empty' : 'too-long';
      throw new StepFailure('output', code, { command: output.id, exitCode: end.exitCode });
    }
    // Register the secret for redaction before any later script can print it.
    if (output.secret) drive.redactor.add(value);
    read.push({ id: output.id, value, secret: output.secret });
  }
  return {
    /** The non-secret outputs. */
    shown: Object.fromEntries(read.flatMap(({ id, value, secret }) => (secret ? [] : [[id, value]]))),
    store: async (client: PoolClient) => {
      for (const { id, value, secret } of read)
        await client.query(
          `INSERT INTO run_value (run_id, key, sealed, secret, certificate_end) VALUES ($1, $2, $3, $4, $5)
           ON CONFLICT (run_id, key) DO UPDATE
             SET sealed = excluded.sealed, secret = excluded.secret, certificate_end = excluded.certificate_end`,
          [drive.held.runId, `output:${id}`, drive.engine.seal(value), secret, secret ? certificateEnd(value) : 0],
        );
    },
    publish: () => {
      for (const { id, value } of read) drive.values.outputs[id] = value;
    },
  };
}
