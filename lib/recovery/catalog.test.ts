import { randomUUID } from 'node:crypto';
import { glob, mkdtemp, readdir, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { deleteBackups, listBackups, writeManifest } from './catalog';
import { resticFolder } from './program';
import { Repository } from './repository';
import { speedUpKeys } from './testing/fast-keys';
import { provideRestic } from './testing/restic';
import { realRestic } from './testing/servers';
import { saveSmallBackup } from './testing/small-backup';

const planId = randomUUID();
let repository: Repository;

beforeAll(async () => {
  await provideRestic();
  const target = { kind: 'folder' as const, path: await mkdtemp(path.join(tmpdir(), 'catalog-')) };
  repository = new Repository({ program: await realRestic(), target, key: 'key', secret: null, patient: true });
  await repository.createIfMissing();
  speedUpKeys(repository.location, repository.access.key);
}, 300_000);
afterAll(() => rm(repository.location, { recursive: true }));

describe('with real restic', { timeout: 300_000 }, () => {
  test('a retry that completes a partial backup replaces its manifest', async () => {
    const missing = [{ what: 'mysql', name: '', why: 'failed', detail: '' } as const];
    const partial = await saveSmallBackup(repository, { planId, missing }, { 'objects.json': Buffer.from('{}') });
    await writeManifest(repository, { ...partial, missing: [] });
    expect((await listBackups(repository)).backups).toMatchObject([{ id: partial.id, missing: [] }]);
  });

  test('the parts of a manifest that restic does not list are not deleted as leftovers', async () => {
    const folder = `${repository.location}/snapshots`;
    const [manifest] = await repository.snapshots();
    await rm(`${folder}/${manifest?.id}`);
    await writeFile(`${folder}/${manifest?.id}`, Buffer.alloc(300));
    for await (const cached of glob(`${resticFolder()}/cache/*/snapshots/*/${manifest?.id}`)) await rm(cached);
    const listing = await listBackups(repository);
    expect(listing).toMatchObject({ backups: [], broken: [] });
    await deleteBackups(repository, listing, { ids: [], leftoversOf: planId }, async () => {});
    expect(await readdir(folder)).toHaveLength(2);
  });
});
