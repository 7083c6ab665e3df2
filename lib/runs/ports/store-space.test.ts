import { mkdir, readdir, utimes, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { afterAll, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { listArtifacts } from '@/lib/artifacts/list-artifacts';
import { resolutionCachePath } from '@/lib/artifacts/resolve/find-artifacts';
import { emptyFolder } from '@/lib/artifacts/testing';
import { samplePlan } from '@/lib/plan/samples';
import { upstreamSources } from '@/lib/plan/sources/sources';
import { createPlan } from '@/lib/store/plans';
import { type TestDatabase, testDatabase } from '@/lib/store/testing';
import { TestRun } from '../testing';
import { fakeRunbook } from '../testing/fake-runbook';
import { artifactCacheUsage, artifactRetentionDays, pruneArtifactCache } from './store-space';

let database: TestDatabase;
beforeAll(async () => {
  database = await testDatabase();
  await database.db.user.create({ data: { id: 'u1', name: 'Wei', email: 'wei@example.com' } });
}, 120_000);
afterAll(() => database.close());
beforeEach(() => database.db.plan.deleteMany());

const sumOf = (digit: string) => digit.repeat(64);
const daysAgo = (days: number) => new Date(Date.now() - days * 86_400_000);

/** Creates an artifact cache with a 10-byte file for each key. The values are file ages in days. */
async function storeWith(files: Record<string, number>) {
  const data = await emptyFolder();
  vi.stubEnv('SLIPWAY_DATA', data);
  const store = path.join(data, 'artifacts');
  await mkdir(path.join(store, 'sha256'), { recursive: true });
  await mkdir(path.join(store, 'found'));
  await mkdir(path.join(store, 'bundles'));
  for (const [digit, days] of Object.entries(files)) {
    const file = path.join(store, 'sha256', sumOf(digit));
    await writeFile(file, '0123456789');
    await utimes(file, daysAgo(days), daysAgo(days));
  }
  const there = async () => (await readdir(path.join(store, 'sha256'))).map((name) => name[0]).join('');
  return { store, there };
}

/** Writes a cached lookup result that is `days` old and refers to one file. */
async function found(file: string, digit: string, days: number) {
  const download = { path: digit, url: 'https://dl.k8s.io/x', sha256: sumOf(digit), sizeBytes: 10 };
  await writeFile(file, JSON.stringify({ downloads: [download], index: { files: [] } }));
  await utimes(file, daysAgo(days), daysAgo(days));
}

async function runWith(digit: string, state: string, days: number) {
  const upload = { artifact: digit, path: '/tmp/a', sha256: sumOf(digit), sizeBytes: 10, decompress: false };
  const run = await new TestRun(database.pool).create(fakeRunbook([{ id: 'a', uploads: [upload] }]));
  await database.db.run.update({ where: { id: run.runId }, data: { state, finishedAt: daysAgo(days) } });
}

test('keeps files needed by a plan, its bundle, a recent lookup or a run', async () => {
  const { store, there } = await storeWith({ 1: 90, 2: 90, 3: 90, 4: 90, 5: 90, 6: 90, 7: 90, 8: 0 });
  const document = samplePlan();
  const { planId } = await createPlan({ document, userId: 'u1' });
  await found(resolutionCachePath(store, listArtifacts(document, {}), upstreamSources), '1', 90);
  await found(path.join(store, 'found', 'today.json'), '2', 0);
  await found(path.join(store, 'found', 'old.json'), '3', 90);
  await writeFile(
    path.join(store, 'bundles', `${planId}.json`),
    JSON.stringify({ parts: { downloads: [{ sha256: sumOf('4') }] } }),
  );
  await runWith('5', 'running', 90);
  await runWith('6', 'failed', 20);
  await runWith('7', 'succeeded', 20);

  expect(await artifactCacheUsage(database.pool)).toEqual({ bytes: 80, unusedBytes: 20 });
  expect(await pruneArtifactCache(database.pool)).toBe(20);
  expect(await there()).toBe('124568');
  expect(await readdir(path.join(store, 'found'))).not.toContain('old.json');
});

test('automatic cleanup deletes only files unused for a month', async () => {
  const { there } = await storeWith({ 1: 29, 2: 31, 3: 90, 4: 90 });
  await runWith('3', 'succeeded', 20);
  await runWith('4', 'succeeded', 40);
  expect(await pruneArtifactCache(database.pool, artifactRetentionDays)).toBe(20);
  expect(await there()).toBe('13');
});

test('an empty cache has nothing to delete', async () => {
  vi.stubEnv('SLIPWAY_DATA', await emptyFolder());
  expect(await artifactCacheUsage(database.pool)).toEqual({ bytes: 0, unusedBytes: 0 });
  expect(await pruneArtifactCache(database.pool)).toBe(0);
});
