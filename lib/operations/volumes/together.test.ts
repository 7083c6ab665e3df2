import { expect, test } from 'vitest';
import { samplePodWithClaims } from '@/lib/transfers/volumes/testing/fake-cluster';
import { claimConsistencyGroups } from './together';

test.each([
  ['data and log of one pod', 'ReadWriteMany', ['a b', 'c'], ['a b']],
  ['a pod’s claims even if another pod mounts only one of them', 'ReadWriteOnce', ['a b', 'a'], ['a b']],
  ['claims that a third one connects', 'ReadWriteOnce', ['a c', 'b c'], ['a b c']],
  ['no applications that only share a folder', 'ReadWriteMany', ['a c', 'b c'], []],
  ['no unused claims', 'ReadWriteOnce', [], []],
])('a consistency group includes %s', (_title, mode, mounts, sets) => {
  const claims = ['a', 'b', 'c'].map((name) => ({
    metadata: { namespace: 'shop', name },
    spec: { accessModes: [mode] },
  }));
  const pods = mounts.map((names) => samplePodWithClaims(names, names.split(' ')));
  expect(claimConsistencyGroups(claims, pods).map((set) => set.join(' ').replaceAll('shop/', ''))).toEqual(sets);
});
