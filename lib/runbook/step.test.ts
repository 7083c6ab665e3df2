import { expect, test } from 'vitest';
import { runWith } from './kubernetes/testing/host';
import { stillHolds } from './step';

/** A check that fails so many times, then says that all is well. */
const verify = (failures: number, seconds: number) =>
  runWith(
    { kubectl: 'true' },
    `asked=$(mktemp); trap 'rm $asked' EXIT
check() { echo >> "$asked"; [ "$(wc -l < "$asked")" -gt ${failures} ] && echo 'all is well' || { echo 'one pod is replaced'; return 1; }; }
${stillHolds('check', seconds)}`,
  );

test('what still holds is said once', () => {
  expect(verify(0, 60)).toEqual({ exitCode: 0, said: 'all is well\n' });
});

test('what the cluster undoes for a moment is waited for again', () => {
  expect(verify(2, 60)).toEqual({ exitCode: 0, said: 'Waiting for the check to pass again: one pod is replaced\n' });
});

test('what stays undone fails, with what was seen last', () => {
  expect(verify(9, 0)).toEqual({ exitCode: 1, said: expect.stringContaining('last seen: one pod is replaced') });
});
