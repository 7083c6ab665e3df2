import { fenced } from '../worker/fence';
import type { StepContext } from './step-context';

/** Minimum interval between progress updates. */
const everyMs = 500;

/** Records an attempt's transferred bytes for the UI, throttled to limit database writes. */
export function trackTransferProgress(context: StepContext): {
  note: (bytes: number) => void;
  end: (bytes: number) => Promise<void>;
} {
  let noted = Date.now();
  let noting = Promise.resolve();
  const write = (bytes: number) => {
    noting = noting.then(() => store(context, bytes));
    noting.catch(() => {});
  };
  return {
    note: (bytes) => {
      if (Date.now() - noted < everyMs) return;
      noted = Date.now();
      write(bytes);
    },
    end: (bytes) => {
      write(bytes);
      return noting;
    },
  };
}

async function store({ drive, step, attempt }: StepContext, bytes: number): Promise<void> {
  await fenced(drive.held, (client) =>
    client.query('UPDATE attempt SET uploaded_bytes = $4 WHERE run_id = $1 AND step_id = $2 AND number = $3', [
      drive.held.runId,
      step.id,
      attempt.number,
      bytes,
    ]),
  );
}
