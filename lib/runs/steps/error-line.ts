/** Matches the timeout message of `wait_for`, which contains the awaited condition and the last observed state. */
const waitedInVain = /^Waited \d+ s for .+/;

/** Matches usage hints that programs print after an error. */
const hint = /^(To see the stack trace of this error|(Try|See|Run|Use) ['"`].+--help)/;

/** Matches follow-on errors: broken pipes and tar's final error summary. */
const consequence = /: Broken pipe\s*$|^tar: (-: Wrote only|Error is not recoverable|Exiting with failure status)/;

/**
 * Returns the output line that best explains a step's failure, or '' if there is no output. Prefers a `wait_for`
 * timeout, which scripts follow with details, and then the last line that isn't a hint or follow-on error.
 */
export function extractErrorLine(output: string): string {
  const lines = output.split('\n').filter((line) => line.trim() !== '');
  return (
    lines.findLast((line) => waitedInVain.test(line)) ??
    lines.findLast((line) => !hint.test(line) && !consequence.test(line)) ??
    lines.at(-1) ??
    ''
  ).trim();
}
