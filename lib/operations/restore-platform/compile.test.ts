import { expect, test } from 'vitest';
import { compile } from '@/lib/runbook/compile';
import { goldenBundle, goldenInput } from '@/lib/runbook/testing';
import { compilePlatformRestore } from './compile';
import { sampleSource, savedClaim, savedObject } from './testing/samples';
import { unloadedVolumes } from './unloaded';

const { plan, facts } = goldenInput('rainbond-three-hosts');
const install = compile(plan, facts, goldenBundle('rainbond-three-hosts'));
const { steps } = compilePlatformRestore(plan, install, sampleSource(plan));
const ids = steps.map(({ id }) => id);

function before(id: string): string[] {
  const found = new Set([id]);
  for (const each of found) for (const need of steps[ids.indexOf(each)]?.needs ?? []) found.add(need);
  return [...found];
}

test('all step dependencies exist in the runbook', () => {
  expect(steps.flatMap(({ needs }) => needs).filter((id) => !ids.includes(id))).toEqual([]);
});

test.each([
  'restore-definitions/node-1',
  'restore-databases/node-1',
  'restore-volume-data/volume-1',
  'restore-build-folder/node-1',
])('the step %s runs while Rainbond is stopped', (id) => {
  expect(before(id)).toContain('restore-stop-rainbond/node-1');
  expect(before('restore-start-rainbond/node-1')).toContain(id);
});

test('deploys the test application once after the restore, without delaying other applications', () => {
  const id = 'rainbond-test-application/restored';
  expect(ids.filter((each) => each.startsWith('rainbond-test-application/'))).toEqual([id]);
  expect(before(id)).toContain('restore-applications/node-1');
  expect(before('restore-await-applications/node-1')).not.toContain(id);
});

test('a skipped volume is blocked before Rainbond or any application starts', () => {
  const [volume, block] = ['restore-volume-data/volume-1', 'restore-block-pending/node-1'];
  const skippable = [volume, block, 'restore-databases/node-1'].map((id) => steps[ids.indexOf(id)]?.skippable);
  expect(skippable).toEqual([true, undefined, undefined]);
  expect(before(block)).toContain(volume);
  expect(before('restore-start-rainbond/node-1')).toContain(block);
  expect(before('restore-applications/node-1')).toContain(block);
});

test('only a rehearsal creates its workloads without their network volumes', () => {
  const rehearsal = compilePlatformRestore(plan, install, { ...sampleSource(plan), rehearsal: true });
  const index = ids.indexOf('restore-applications/node-1');
  expect(rehearsal.steps[index]).toHaveProperty('transfer.objects.rehearsal', true);
  expect(steps[index]).not.toHaveProperty('transfer.objects.rehearsal');
});

test('the result lists each volume that was not loaded once, with its reason', () => {
  const source = structuredClone(sampleSource(plan));
  source.objects.push(
    savedClaim('shop/excluded'),
    savedClaim('shop/unbound', { volumeName: undefined }),
    savedClaim('shop/share'),
    savedObject('PersistentVolume', 'pv-share', { spec: { nfs: { server: 'nas' } } }),
    savedObject('PersistentVolume', 'pv-manual7', { spec: { hostPath: { path: '/srv/a' } } }),
  );
  source.backup.volumes.push({ namespace: 'shop', claim: 'gone', use: 'idle' });
  source.backup.missing.push({ what: 'volume', name: 'shop/late', why: 'new', detail: '' });
  const restore = compilePlatformRestore(plan, install, source);
  const listed = (...failed: string[]) =>
    unloadedVolumes(
      restore.steps.map((each) => (failed.includes(each.action) ? { ...each, skipped: true as const } : each)),
    ).map(({ volume, why }) => `${volume} ${why}`);
  const planned = ['shop/excluded missing', 'shop/late missing', 'shop/share external', 'shop/gone deleted'];
  expect(unloadedVolumes(steps)).toEqual([]);
  expect(listed()).toEqual(planned);
  expect(listed('restore-static-loaded')).toEqual(['shop/manual7 existing-files', ...planned]);
  expect(listed('restore-static-loaded', 'restore-volume-data')).toEqual([
    'shop/manual7 skipped',
    'rbd-system/rbd-hub skipped',
    ...planned,
  ]);
});
