import { execFileSync } from 'node:child_process';
import { getPriority, totalmem } from 'node:os';
import { expect, test } from 'vitest';
import { scriptFile } from '@/lib/text/script-file';

const mib = Math.max(1024, Math.floor(totalmem() / 2 ** 22));
const lowered = Math.min(19, getPriority() + 10);

test.each([
  ['snapshot', lowered, mib * 1024],
  ['paused', getPriority(), mib * 1024],
  ['', lowered, 'unlimited'],
])('restic gets its priority and memory limits for the method "%s"', (method, priority, hardLimit) => {
  const report = 'nice; ulimit -d; printenv GOMEMLIMIT; cat /proc/self/oom_score_adj';
  const script = `${scriptFile('lib/recovery/volumes/limits.sh')}\nrun_limited '${method}' bash -c '${report}'`;
  expect(execFileSync('bash', ['--norc', '-euc', script], { encoding: 'utf8' })).toBe(
    `${priority}\n${hardLimit}\n${mib >> 1}MiB\n1000\n`,
  );
});
