import { expect, test } from 'vitest';
import { Ledger } from './ledger';

const clean = { lost: [], notRolledBack: [] };
const backup = { began: 2, ended: 3 };
function restored(): Ledger {
  const ledger = new Ledger([1, 2, 3, 4, 5, 6, 7, 8, 9]);
  ledger.restore(backup, { began: 6, ended: 8 });
  return ledger;
}

test('reports missing writes, but not unacknowledged ones or those after the read began', () => {
  const ledger = new Ledger([2, 1]);
  expect(ledger.last).toBe(2);
  for (const id of [5, 6]) ledger.acknowledge(id);
  expect(ledger.reconcile([2, 3], 5)).toEqual({ ...clean, lost: [1, 5] });
});

test.each([
  ['may lose writes from during the backup and the restore', [1, 2, 9], {}],
  ['may keep those writes', [1, 2, 3, 4, 7, 8, 9], {}],
  ['must keep writes from before the backup', [1, 9], { lost: [2] }],
  ['must keep later writes', [1, 2], { lost: [9] }],
  ['must discard the writes in between', [1, 2, 5, 6, 9], { notRolledBack: [5, 6] }],
])('a restore %s', (_title, stored, expected) => {
  expect(restored().reconcile(stored, 9)).toEqual({ ...clean, ...expected });
});

test('what a restore kept or discarded must stay that way', () => {
  const ledger = restored();
  ledger.reconcile([1, 2, 3, 9], 9);
  expect(ledger.reconcile([1, 2, 7, 9], 9)).toEqual({ lost: [3], notRolledBack: [7] });
});

test.each([
  ['the same backup', backup, [1, 2, 3]],
  ['a newer backup', { began: 9, ended: 9 }, [1, 2, 3, 9]],
])('a second restore from %s expects only its contents', (_title, second, stored) => {
  const ledger = restored();
  ledger.reconcile([1, 2, 3, 9], 9);
  ledger.acknowledge(12);
  ledger.restore(second, { began: 12, ended: 12 });
  expect(ledger.reconcile(stored, 12)).toEqual(clean);
  expect(ledger.reconcile([...stored, 12], 12).notRolledBack).toEqual([12]);
});
