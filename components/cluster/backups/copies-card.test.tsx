import { expect, test, vi } from 'vitest';
import { htmlOf } from '@/components/ui/testing';
import type { Copies } from '@/lib/operations/snapshots/copies/schedule';
import { SnapshotCopiesCard } from './copies-card';

vi.mock('next/navigation', () => ({ useRouter: () => ({ refresh: () => {} }) }));
const refused = async () => ({ ok: false as const, error: { code: 'unexpected' } });
const textOf = async (copies: Partial<Copies>, count: number, mayChange = true, language: 'en' | 'zh' = 'en') => {
  const html = await htmlOf(
    <SnapshotCopiesCard
      {...{ planId: 'p', count, mayChange, credentials: [], createCredential: null }}
      copies={{ place: { kind: 'folder', path: '/mnt/backups' }, last: null, trouble: null, ...copies }}
      actions={{ saveCopies: refused, tryCopies: refused, copyNow: refused }}
    />,
    language,
  );
  return html.replace(/<style[^>]*>.*?<\/style>/g, '').replace(/<[^>]+>/g, ' ');
};

test('shows how many snapshots were copied and why a copy failed', async () => {
  expect(await textOf({ last: { at: 0, copied: ['a', 'c'], onlyThere: [] } }, 2)).toContain(
    'All 2 snapshots are copied',
  );
  expect(await textOf({ last: { at: 0, copied: ['a'], onlyThere: [] } }, 2)).toContain('1 snapshot is not copied yet');
  const problem = { code: 'copies-full', values: { place: '/mnt/backups' } };
  const failed = await textOf({ last: { at: 0, copied: ['a'], onlyThere: [] }, trouble: { at: 0, problem } }, 2);
  for (const text of ['1 snapshot could not be copied', '/mnt/backups is full']) expect(failed).toContain(text);
  expect(await textOf({ trouble: { at: 0, problem } }, 2, true, 'zh')).toContain('2 个快照未能复制');
});

test('hides the snapshot copy form from read-only users', async () => {
  expect(await textOf({}, 0)).toContain('Test destination');
  expect(await textOf({}, 0, false)).not.toContain('Test destination');
});
