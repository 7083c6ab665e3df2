import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { scriptFile } from '@/lib/text/script-file';

/** New volumes belong to root. The policy itself needs an API server: see e2e/smoke/new-volumes.ts. */
const asRoot = test.runIf(process.platform === 'linux' && process.getuid?.() === 0);

/** Returns the owner, mode and path of each file in the volume `v`, before and after the script runs. */
function prepare(setup: string, ...volumes: string[]) {
  const cwd = mkdtempSync(path.join(tmpdir(), 'new-volume-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const sh = (...args: string[]) => execFileSync('sh', ['-c', ...args], { cwd, encoding: 'utf8', stdio: 'pipe' });
  const list = () => sh("find v -printf '%U %m %p\\n' | sort").trim();
  sh(`mkdir -m 755 v && cd v && ${setup}`);
  const before = list();
  sh(scriptFile('lib/runbook/rainbond/volumes/prepare-volumes.sh'), 'sh', ...volumes);
  return { before, after: list() };
}

asRoot.each([
  ['Longhorn', 'mkdir -m 700 lost+found', 0, '0 777 v'],
  ['Longhorn with ReadWriteMany', 'mkdir -m 700 lost+found; chmod 777 .', 0, '0 777 v'],
  ['Longhorn with fsGroup', 'mkdir lost+found; chmod 2775 .', 999, '999 2777 v'],
  ['Ceph', 'true', 0, '0 777 v'],
  ['NFS', 'chmod 777 .', 999, '999 777 v'],
])('a new volume on %s becomes empty and writable', (_, setup, user, expected) => {
  expect(prepare(setup, `v:${user}`).after).toBe(expected);
});

asRoot.each([
  ['a file', 'mkdir lost+found; touch data'],
  ['a hidden file', 'touch ..data'],
  ['an empty folder', 'mkdir lost+found pgdata'],
  ['a dangling link', 'ln -s /nowhere link'],
  ['a file whose name is a line break', "touch '\n'"],
  ['files that fsck recovered', "mkdir lost+found; touch 'lost+found/#12'"],
  ['a file named lost+found', 'touch lost+found'],
  ['a mode that the application set', 'chmod 700 .'],
  ['an owner that the application set', 'chown 27 .'],
])('a volume with %s is unchanged', (_, setup) => {
  const { before, after } = prepare(setup, 'v:999');
  expect(after).toBe(before);
});

asRoot('an unreadable volume stops neither the pod nor the next volume', () => {
  expect(prepare('mkdir lost+found', 'missing:0', 'v:0').after).toBe('0 777 v');
});
