import { execFileSync } from 'node:child_process';
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { buffer } from 'node:stream/consumers';
import { gunzipSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { objectsOfStage, oneTimeRequests } from '@/lib/recovery/objects';
import { repositoryOf } from '@/lib/recovery/plan-repository';
import type { Repository } from '@/lib/recovery/repository';
import { provideRestic } from '@/lib/recovery/testing/restic';
import { compile } from '@/lib/runbook/compile';
import type { Step } from '@/lib/runbook/runbook';
import { goldenBundle, goldenInput } from '@/lib/runbook/testing';
import { stopQueue } from '@/lib/runs/worker/queue';
import { getPlan } from '@/lib/store/plans';
import { unseal } from '@/lib/store/seal';
import { type TestDatabase, testDatabase } from '@/lib/store/testing';
import type { Source } from './claims';
import { compilePlatformRestore } from './compile';
import { planFromBackup } from './plan-from-backup';
import { savedObjects } from './saved-objects';
import { selfUpgradedRelease } from './saved-release';

/**
 * Slipway 96441b39 wrote this repository with its own engine and tar scripts, and restic 0.18.1. Its hosts were simulated, so the objects
 * and dumps are samples. Never regenerate it with later code.
 */
const fixture = path.join(import.meta.dirname, 'testing/backup-96441b39');
const key = 'TEST-TEST-TEST-TEST-TEST-TEST-TEST-TEST';

const root = mkdtempSync(path.join(tmpdir(), 'released-backup-'));
let database: TestDatabase;
let planId: string;
let repository: Repository;
let source: Source;
let steps: Step[];

beforeAll(async () => {
  [database] = await Promise.all([testDatabase(), provideRestic()]);
  const target = { kind: 'folder' as const, path: path.join(root, 'target') };
  cpSync(fixture, target.path, { recursive: true });
  ({ planId } = await planFromBackup({ target, key, source: '/none' }, { id: 'test' }));
  const opened = await repositoryOf(planId, { patient: false });
  repository = opened.repository;
  const { catalog } = opened.settings;
  const backup = catalog[0] ?? expect.fail('the backup is not listed');
  const objects = await savedObjects(planId, backup);
  if ('problem' in objects) throw new Error(objects.problem);
  source = { backup, catalog, objects, rehearsal: false };
  const { plan, facts } = goldenInput('rainbond-three-hosts');
  ({ steps } = compilePlatformRestore(plan, compile(plan, facts, goldenBundle('rainbond-three-hosts')), source));
}, 300_000);
afterAll(async () => {
  await stopQueue().then(database.close);
  rmSync(root, { recursive: true });
});

/** @param name of a step's action or volume */
function transferOf(name: string) {
  const transfer = steps.find(({ action, title }) => [action, title.values.volume].includes(name))?.transfer;
  return transfer?.kind === 'load' ? transfer : expect.fail(`no step loads ${name}`);
}

/** Runs a step's script with a temporary folder in place of the host's. */
async function load(name: string, folder: string, bytes?: number) {
  const { snapshot, part, script } = transferOf(name);
  const input = (await repository.read(snapshot, part, buffer)).subarray(0, bytes);
  const local = script.replace(/\/srv\/archive|\/opt\/rainbond\/grdata/g, folder);
  execFileSync('bash', ['--norc', '-Eeuo', 'pipefail', '-c', `located=${folder}\n${local}`], { input, stdio: 'pipe' });
}

function usedFolder(name: string): string {
  const folder = path.join(root, name);
  mkdirSync(folder);
  writeFileSync(path.join(folder, 'newer'), '');
  return folder;
}

describe('a backup of release 96441b39', { timeout: 300_000 }, () => {
  test('an older backup is listed as complete and contains the plan with its secrets', async () => {
    expect(source.catalog).toMatchObject([{ format: 1, missing: [], volumes: { length: 3 } }]);
    expect((await getPlan(planId)).document).toMatchObject({
      name: 'three-hosts-rainbond',
      storage: { kind: 'longhorn' },
    });
    expect((await database.db.planSecret.findMany()).map(({ sealed }) => unseal(sealed))).toEqual(['test-only-login']);
  });

  test('restores the Rainbond release that was running rather than the release in an older manifest', async () => {
    expect([source.backup.rainbond, selfUpgradedRelease(source.objects)]).toEqual(['6.9.3', '6.9.8']);
    expect((await getPlan(planId)).document.rainbond).toMatchObject({ installVersion: 'v6.9.8-release' });
  });

  test('restores an older backup’s dump and objects, except for a completed one-time request', async () => {
    const { snapshot, part } = transferOf('restore-databases');
    expect(gunzipSync(await repository.read(snapshot, part, buffer)).toString()).toContain('INSERT 1;');
    const names = ['definitions', 'applications', 'extensions'].map((name) => {
      const { stage, classes, storage } = transferOf(`restore-${name}`).objects ?? expect.fail('no objects');
      return (objectsOfStage(source.objects, stage, classes, storage) as Source['objects']).map(
        ({ metadata }) => metadata.name,
      );
    });
    expect(names).toEqual([
      ['opsrequests.operations.kubeblocks.io', 'pv-archive', 'manual7', 'archive', 'rbd-hub'],
      ['web'],
      [],
    ]);
    expect(oneTimeRequests(source.objects)).toEqual(['OpsRequest shop/db-stop']);
  });

  test('restoring an older backup replaces volume files and merges build folders', async () => {
    const [volume, builds] = [usedFolder('volume'), usedFolder('builds')];
    await load('shop/manual7', volume);
    await load('restore-build-folder', builds);
    expect([readdirSync(volume), readdirSync(builds)]).toEqual([
      ['file', 'link', '订单'],
      ['file', 'newer'],
    ]);
    expect(readFileSync(`${volume}/订单/order 1`, 'utf8')).toBe('42\n');
    expect([statSync(`${volume}/file`).mode & 0o777, readlinkSync(`${volume}/link`)]).toEqual([0o640, 'file']);
  });

  test('retries an interrupted static volume restore, but never overwrites pre-existing files', async () => {
    const folder = path.join(root, 'new/archive');
    await expect(load('shop/archive', folder, 100)).rejects.toThrow();
    writeFileSync(`${folder}/fragment`, '');
    await load('shop/archive', folder);
    expect(readdirSync(path.dirname(folder), { recursive: true })).toEqual(['archive', 'archive/file']);
    const surviving = usedFolder('surviving');
    await load('shop/archive', surviving);
    expect(readdirSync(surviving)).toEqual(['newer']);
  });
});
