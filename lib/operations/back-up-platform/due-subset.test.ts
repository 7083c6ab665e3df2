import { expect, test } from 'vitest';
import { dueSubset } from './due-subset';

test.each([
  ['day', { every: 'day', keep: 7 }, 7],
  ['day', { every: 'day', keep: 2 }, 2],
  ['day', { every: 'week', keep: 8 }, 7],
  ['week', { every: 'day', keep: 1 }, 1],
  ['week', { every: 'day', keep: 7 }, 1],
  ['week', { every: 'day', keep: 20 }, 2],
  ['week', undefined, 4],
])('checks every %s of the backups %j read all data in %i turns', (every, backups, turns) => {
  const periodMs = (every === 'day' ? 1 : 7) * 86_400_000;
  const subsets = Array.from({ length: turns }, (_, turn) => dueSubset(every, backups, 1.8e12 + turn * periodMs));
  expect(subsets.sort()).toEqual(Array.from({ length: turns }, (_, index) => `${index + 1}/${turns}`));
});
