import type { StepError } from '../view';

/** A stage of a step has failed. `message` and `seq` are filled in from the log when the attempt is closed. */
export class StepFailure extends Error {
  override readonly name = 'StepFailure';
  readonly error: Omit<StepError, 'message' | 'seq'>;

  constructor(
    part: StepError['part'],
    code: string,
    more: Partial<Pick<StepError, 'exitCode' | 'command' | 'line' | 'sources'>> = {},
    cause?: unknown,
  ) {
    super(`${part}: ${code}`, { cause });
    this.error = { part, code, exitCode: null, command: '', line: 0, ...more };
  }
}
