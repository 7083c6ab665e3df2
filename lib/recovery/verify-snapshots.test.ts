import { globSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import type { SavedPart } from './manifest';
import { targetSchema } from './target';
import { folderTarget } from './testing/folder-target';
import { startRecordingProxy } from './testing/recording-proxy';
import { startTargetServer } from './testing/servers';
import { verifySnapshots } from './verify-snapshots';

const server = await startTargetServer('s3');
const { home, repository, host, bash } = await folderTarget(`${server.folder}/backups`);
afterAll(() => server.close().then(() => rmSync(home, { recursive: true })));

const stored = (pattern: string) => globSync(`${repository.volumes.location}/${pattern}`);
const flipped = (bytes: Buffer) =>
  Buffer.from(bytes).fill(bytes.readUInt8(bytes.length >> 1) ^ 1, bytes.length >> 1, (bytes.length >> 1) + 1);

/** Changes or deletes a file until the end of the test. */
function damage(file: string, change: ((bytes: Buffer) => Buffer) | null) {
  const bytes = readFileSync(file);
  onTestFinished(() => writeFileSync(file, bytes));
  if (change) writeFileSync(file, change(bytes));
  else rmSync(file);
}

/** Saves the volume after a change, and returns the files that this adds. */
async function backUp(change: string) {
  const before = stored('**');
  const part: SavedPart = await host().save(`${change}; save_folder data volume idle`);
  const added = (pattern: string) => stored(pattern).filter((file) => !before.includes(file));
  const [trees = '', data = ''] = added('data/*/*').sort((a, b) => statSync(a).size - statSync(b).size);
  return { part, trees, data, index: added('index/*').join(), snapshot: added('snapshots/*').join() };
}

describe('with real restic', { timeout: 300_000 }, () => {
  let first: Awaited<ReturnType<typeof backUp>>;
  let second: typeof first;
  let third: typeof first;
  beforeAll(async () => {
    first = await backUp(
      'mkdir -p volume/{1..100}; for each in volume/*; do head -c 5K /dev/urandom | split -b 1K - $each/; done',
    );
    second = await backUp(
      'rm -r volume/{2..100}; echo small > volume/0-small; head -c 200K /dev/urandom > volume/0-large',
    );
    third = await backUp('rm -r volume/1 volume/0-large');
    bash('mkdir existing; echo kept > existing/file');
  }, 300_000);

  test('the check before a restore makes no request per file or folder, and reads no other backup’s packs', async () => {
    const { url, requests, close } = await startRecordingProxy(server.port);
    onTestFinished(close);
    const target = targetSchema.parse({
      kind: 's3',
      endpoint: url,
      bucket: 'backups',
      accessKey: server.user,
      credential: 'c',
    });
    bash('rm -r restic/cache');
    await host({ target, secret: { kind: 'password', password: server.password } }).load(
      'check_saved_folder',
      first.part,
    );
    expect(requests.length).toBeLessThan(80);
    expect(requests.filter((each) => !/^(GET|HEAD)/.test(each))).toEqual([]);
    expect([first, second].map(({ data }) => requests.filter((each) => each.endsWith(data.slice(-64))).length)).toEqual(
      [1, 0],
    );
  });

  test.each([
    ['data', 'changed', flipped],
    ['data', 'truncated', (bytes: Buffer) => bytes.subarray(0, 1000)],
    ['data', 'missing', null],
    ['trees', 'changed', flipped],
    ['index', 'changed', flipped],
    ['index', 'missing', null],
    ['snapshot', 'changed', flipped],
  ] as const)(
    'existing data survives if the backup’s %s file is %s, even with a cached copy',
    async (file, _, change) => {
      damage(second[file], change);
      await expect(verifySnapshots(repository.volumes.access, [second.part.snapshot])).rejects.toThrow(
        'backup-damaged',
      );
      await expect(host().load('check_saved_folder; load_folder existing', second.part)).rejects.toThrow(
        'backup-damaged',
      );
      expect(bash('cat existing/*')).toBe('kept\n');
    },
  );

  test('a backup stays restorable if the damaged bytes of its pack belong to another one', async () => {
    damage(second.data, flipped);
    expect(await host().load('check_saved_folder', third.part)).toMatch(/may be damaged.*are readable/s);
  });

  test('packs that an older snapshot shares can be skipped', async () => {
    const except = { snapshots: [first.part.snapshot], sample: 0 };
    const verify = () => verifySnapshots(repository.volumes.access, [second.part.snapshot], { except });
    damage(first.data, flipped);
    await verify();
    damage(second.data, flipped);
    await expect(verify()).rejects.toThrow(`${second.data.slice(-64)} has a wrong checksum`);
  });
});
