import { execFileSync, spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { scriptFile } from '@/lib/text/script-file';

let root: string;
beforeEach(() => {
  root = mkdtempSync(`${tmpdir()}/slipway-caches-`);
  for (const [name, builtAt] of Object.entries({ middle: 2000, newest: 3000, oldest: 1000 })) {
    const folder = `${root}/caches/${name}`;
    mkdirSync(folder, { recursive: true });
    writeFileSync(`${folder}/layer`, randomBytes(2 ** 20));
    utimesSync(`${folder}/layer`, builtAt, builtAt);
    utimesSync(folder, 1, 1);
  }
  return () => rmSync(root, { recursive: true });
});

function leftAfterTrim(kib: number, folder = 'caches'): string[] {
  const input = `${scriptFile('lib/runbook/rainbond/builds/trim-build-cache.sh')}\ntrim_build_cache "$1" ${kib}`;
  execFileSync('bash', ['--norc', '-s', `${root}/${folder}`], { input });
  return readdirSync(`${root}/caches`).sort();
}

describe.runIf(process.platform === 'linux')('trimming build caches', () => {
  test.each([
    [3500, ['middle', 'newest', 'oldest']],
    [2500, ['middle', 'newest']],
    [500, []],
  ])('trimming to %i KiB keeps the caches %j', (kib, left) => {
    expect(leftAfterTrim(kib)).toEqual(left);
  });

  test('keeps the cache of a running build', async () => {
    const build = spawn('sleep', ['600'], { argv0: 'type=local,src=/cache/buildkit/oldest/sleep' });
    onTestFinished(() => void build.kill());
    await once(build, 'spawn');
    expect(leftAfterTrim(2500)).toEqual(['newest', 'oldest']);
  });

  test('ignores symbolic links and a missing cache folder', () => {
    mkdirSync(`${root}/other`);
    symlinkSync(`${root}/caches`, `${root}/other/link`);
    for (const folder of ['other', 'other/link', 'missing']) expect(leftAfterTrim(0, folder)).toHaveLength(3);
  });
});
