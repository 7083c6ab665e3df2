import { expect, test } from 'vitest';
import type { Manifest, SavedPart } from './manifest';
import { successorsOf } from './verify-successors';

function backup(at: number, copy: Partial<SavedPart> | null = {}) {
  const parts: Manifest['parts'] = copy ? { volume_a_b: { snapshot: `${at}`, bytes: 1, files: true, ...copy } } : {};
  return { at, parts } as Manifest;
}

test.each([
  ['the next backup', [backup(5), backup(4), backup(1)], ['4']],
  ['the next backup that has the volume', [backup(5), backup(4, null)], ['5']],
  ['a live copy and the next consistent one', [backup(6), backup(5), backup(4, { method: 'live' })], ['4', '5']],
  ['an earlier backup after the clock was set back', [backup(1)], ['1']],
  ['nothing if the volume was deleted', [backup(4, null)], []],
])('expired copies are replaced by %s', (_, retained, snapshots) => {
  expect(successorsOf([backup(3), backup(2)], retained)).toMatchObject({
    replaced: [{ snapshot: '2' }],
    successors: snapshots.map((snapshot) => ({ snapshot })),
  });
});
