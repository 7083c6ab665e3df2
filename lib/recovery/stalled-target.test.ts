import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, test, vi } from 'vitest';
import { unlessTargetStalls } from './stalled-target';

test('a stalled folder target fails blocked work, and starts no more', { timeout: 120_000 }, async ({
  signal,
  onTestFinished,
}) => {
  const home = mkdtempSync(path.join(tmpdir(), 'stalled-'));
  vi.stubEnv('PATH', `${home}:${process.env.PATH}`).stubEnv('SLIPWAY_DATA', home);
  onTestFinished(() => {
    vi.unstubAllEnvs();
    rmSync(home, { recursive: true });
  });
  const work = vi.fn((_stalled: AbortSignal) => {
    // From now on, every request to the folder times out.
    writeFileSync(`${home}/timeout`, '#!/bin/sh\nexit 137', { mode: 0o755 });
    return new Promise<void>(() => {});
  });
  const run = () => unlessTargetStalls({ kind: 'folder', path: home }, signal, work);
  await expect(run()).rejects.toThrow(/^backup-unreachable at .*does not respond/);
  await expect(run()).rejects.toThrow('backup-unreachable');
  expect(work.mock.calls.map(([stalled]) => stalled.aborted)).toEqual([true]);
});
