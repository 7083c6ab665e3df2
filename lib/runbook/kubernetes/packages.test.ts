import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { goldenRunbook } from '../testing';
import { runWith } from './testing/host';

const folder = mkdtempSync(path.join(tmpdir(), 'slipway-packages-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** What a host with repositories of its own does, with its files below `folder`; `apt-get install` fails so many times. */
function installOwn(failures: number) {
  const step = goldenRunbook('own-repositories').steps.find(({ id }) => id === 'packages/node-1');
  // In the place of the step's PATH, which would find this machine's own apt-get.
  const act = (step ?? expect.fail('no step')).act
    .replace(/^export PATH=.*\n/, 'command() { false; }\n')
    .replaceAll('/var/lib/slipway', folder);
  expect(act).not.toContain('PATH=');
  const count = path.join(folder, 'count');
  writeFileSync(count, '');
  const aptGet = `case "$*" in *' -y '*install*) echo x >> ${count}; [ "$(wc -l < ${count})" -gt ${failures} ] ;; esac`;
  const { exitCode, said } = runWith({ 'apt-get': aptGet, sleep: 'true', sync: 'true', 'dpkg-query': 'true' }, act);
  return { exitCode, said, marked: existsSync(path.join(folder, 'repositories-failed')) };
}

it('says what to do when a host’s own repositories fail, and leaves a mark for the next preflight', () => {
  const { exitCode, said, marked } = installOwn(2);
  expect({ exitCode, marked }).toEqual({ exitCode: 1, marked: true });
  expect(said).toContain("from this host's repositories: conntrack socat");
  expect(said).toContain('run preflight again');
});

it('tries them a second time, and takes the mark away once they work', () => {
  expect(installOwn(1)).toMatchObject({ exitCode: 0, marked: false });
});
