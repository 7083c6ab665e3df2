import { expect, test, vi } from 'vitest';
import { htmlOf } from '@/components/ui/testing';
import type { ListedBackup } from '@/lib/operations/snapshots/backup-list';
import { BackupList } from './backup-list';

vi.mock('next/navigation', () => ({ useRouter: () => ({}) }));
const refused = async () => ({ ok: false as const, error: { code: 'unexpected' } });
const actions = {
  removeSnapshot: refused,
  fetchSnapshot: refused,
  deleteClusterBackup: refused,
  retrieveFromBackup: refused,
  refreshBackupList: refused,
};
const partial: ListedBackup = {
  ...{
    id: 'b',
    at: 0,
    kind: 'platform',
    origin: 'other-cluster',
    cluster: 'prod (3fa91c07)',
    places: ['target'],
    bytes: 1,
    snapshots: [],
  },
  missing: [{ what: 'volume', name: 'shop/db', why: 'unreachable', detail: 'node-2' }],
  volumes: [{ name: 'shop/uploads', bytes: 1, method: 'live' }],
};
const single = (id: string, of: 'etcd' | 'mysql', place: 'server' | 'copy'): ListedBackup => ({
  ...{ ...partial, id, kind: of, origin: 'schedule', cluster: '', places: [place], missing: [], volumes: [] },
  snapshots: [{ id, of, at: 0, bytes: 1, about: {}, places: [place] }],
});
const backups = [partial, single('e', 'etcd', 'server'), single('m', 'mysql', 'server'), single('c', 'etcd', 'copy')];
const owner = { start: true, check: true, kubeconfig: true, admin: true, remove: true };
const render = (rights = owner, language: 'en' | 'zh' = 'en', listed = backups) =>
  htmlOf(
    <BackupList planId="p" hasTarget restorable={['etcd', 'volume']} backups={listed} {...{ rights, actions }} />,
    language,
  );

test('a partial backup shows its origin and what is missing', async () => {
  expect(await render()).toMatch(
    /1 volume, 1 copied live.*prod \(3fa91c07\).*Backup target.*Partial.*shop\/db.*node-2/,
  );
  expect(await render(owner, 'zh')).toMatch(/1 个存储卷.*备份目标.*不完整.*shop\/db/);
});

test('shows only the backup actions that the user is authorized for', async () => {
  const all = [
    'Delete the backup',
    '/snapshots/e"',
    '/snapshots/m"',
    '>Retrieve',
    'restore-volume?backup=b',
    'Delete the snapshot',
  ];
  const offered = (html: string) => all.filter((each) => html.includes(each));
  const operator = { ...owner, admin: false, remove: false };
  expect(offered(await render())).toEqual(all);
  expect(offered(await render(operator))).toEqual(all.slice(2));
  expect(offered(await render({ ...operator, start: false, kubeconfig: false }))).toEqual([]);
});

test('offers a volume restore if the backup has any volume, including Rainbond’s own', async () => {
  const withVolumes = (volumes: ListedBackup['volumes']) => render(owner, 'en', [{ ...partial, volumes }]);
  const link = 'restore-volume?backup=b';
  expect(await withVolumes([{ name: 'rbd-system/rbd-hub', bytes: 1, method: 'live' }])).toContain(link);
  expect(await withVolumes([])).not.toContain(link);
});
