import { execFileSync } from 'node:child_process';
import { mkdtemp } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { Repository } from '../repository';
import type { Access } from '../restic';
import { withStorage } from '../storage/with-storage';
import { createVolumesRepository } from '../volumes/access';
import { speedUpKeys } from './fast-keys';
import { folderTransfers } from './folders';
import { localHost } from './local-host';
import { provideRestic } from './restic';
import { realRestic } from './servers';

/** Creates both repositories, by default in `home`/target, with this machine as the host. The caller deletes `home`. */
export async function folderTarget(folder?: string) {
  await provideRestic();
  const home = await mkdtemp(path.join(tmpdir(), 'slipway-target-'));
  const target = { kind: 'folder' as const, path: folder ?? `${home}/target` };
  const access: Access = { program: await realRestic(), target, key: 'key', secret: null, patient: true };
  const repository = new Repository(access);
  await repository.createIfMissing();
  await withStorage(repository.volumes.access, (storage) => createVolumesRepository(access, storage));
  speedUpKeys(target.path, access.key);
  return {
    ...{ home, access, repository },
    host: (more: Partial<Access> = {}) => folderTransfers({ ...access, ...more }, localHost(home), home),
    bash: (script: string) => execFileSync('bash', ['-ec', script], { cwd: home, encoding: 'utf8' }),
  };
}
