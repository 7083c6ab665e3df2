import { afterAll, beforeAll, expect, it } from 'vitest';
import { type TestDatabase, testDatabase } from '@/lib/store/testing';
import { DownloadFailure, type SourceError } from '../ports/downloads-port';
import { TestRun } from '../testing';
import { FakeDownloads } from '../testing/fake-downloads';
import { FakeHosts } from '../testing/fake-hosts';
import { fakeRunbook } from '../testing/fake-runbook';
import { attemptsOf } from '../worker/attempt-row';

let database: TestDatabase;
beforeAll(async () => {
  database = await testDatabase();
}, 120_000);
afterAll(() => database.close());

const runc = { path: 'runc.amd64', url: 'https://github.com/runc.amd64', sha256: 'abc', sizeBytes: 4096 };
const runbook = () =>
  fakeRunbook([
    { id: 'fetch/runtime', host: '', downloads: [runc], observe: '', act: '', verify: '' },
    {
      id: 'runtime/n1',
      needs: ['fetch/runtime'],
      uploads: [{ artifact: runc.path, path: '/x/abc-runc.amd64', sha256: 'abc', sizeBytes: 4096, decompress: false }],
    },
  ]);
const newRun = async () => {
  const downloads = new FakeDownloads();
  return { downloads, run: await new TestRun(database.pool, new FakeHosts(), { downloads }).create(runbook()) };
};

it('downloads files to Slipway, then uploads them to the host', async () => {
  const { run, downloads } = await newRun();
  expect(await run.drive()).toEqual({ kind: 'finished', state: 'succeeded' });
  expect(downloads.fetched).toEqual(['runc.amd64']);
  expect(run.hosts.uploads).toEqual([{ host: 'n1', artifact: 'sha256/abc' }]);
  expect(run.hosts.cleaned).toEqual(['n1']);
  expect(await run.states()).toEqual({ 'fetch/runtime#1': 'succeeded', 'runtime/n1#1': 'succeeded' });
  const [fetch] = await attemptsOf(database.pool, run.runId);
  expect(fetch?.uploadedBytes).toBe(4096);
});

it('does not download cached files', async () => {
  const { run, downloads } = await newRun();
  downloads.there.add('abc');
  expect(await run.drive()).toMatchObject({ state: 'succeeded' });
  expect(downloads.fetched).toEqual([]);
  expect(await run.states()).toMatchObject({ 'fetch/runtime#1': 'satisfied' });
});

it('records every failed source in the step’s error', async () => {
  const { run, downloads } = await newRun();
  const sources: SourceError[] = [
    { path: runc.path, url: 'https://mirror.example/runc.amd64', code: 'forbidden', values: {} },
    { path: runc.path, url: runc.url, code: 'name-unknown', values: { host: 'github.com' } },
  ];
  downloads.on = () => {
    throw new DownloadFailure(sources);
  };
  expect(await run.drive()).toMatchObject({ state: 'failed' });
  const [fetch] = await attemptsOf(database.pool, run.runId);
  expect(fetch?.error).toMatchObject({ part: 'download', code: 'sources', sources });
  expect(fetch?.error?.message).toContain('runc.amd64 https://mirror.example/runc.amd64 forbidden');
  expect(run.hosts.ran.size).toBe(0);
});

it('logs a slow source and whether another one is tried', async () => {
  const { run, downloads } = await newRun();
  downloads.on = ({ path, url }, { onSlow }) => {
    onSlow({ path, url: 'https://mirror.example/runc.amd64', bytesPerSecond: 1234, left: true });
    onSlow({ path, url, bytesPerSecond: 56, left: false });
  };
  expect(await run.drive()).toMatchObject({ state: 'succeeded' });
  const said = (await run.lines()).map(({ text }) => text);
  expect(said).toContain('runc.amd64: mirror.example sends only 1.2 kB/s, trying the next source');
  expect(said).toContain('runc.amd64: github.com sends only 0.1 kB/s, and no other source has it');
});

it('resumes after the driver is killed during a download', async () => {
  const { run, downloads } = await newRun();
  const killed = new AbortController();
  downloads.on = () => killed.abort();
  expect(await run.drive(killed.signal)).toEqual({ kind: 'stopped' });
  expect(await run.states()).toMatchObject({ 'fetch/runtime#1': 'uploading' });
  downloads.on = () => {};
  expect(await run.drive()).toMatchObject({ state: 'succeeded' });
  expect(await run.states()).toMatchObject({ 'fetch/runtime#1': 'succeeded' });
});
