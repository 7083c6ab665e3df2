import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { gzipSync } from 'node:zlib';
import { afterAll, expect, test } from 'vitest';
import { dumpEndMarker } from '@/lib/runbook/kept-data';
import { runWith } from '@/lib/runbook/kubernetes/testing/host';
import { goldenInput } from '@/lib/runbook/testing';
import { compileBuiltInRestore } from './built-in';
import { encryptedBackupPath } from './compile';

const { plan } = goldenInput('restore-mysql');
const runner = { host: 'node-1', kubeconfig: 'admin.conf' as const, zstd: false };
const snapshot = { id: 's', artifact: 'p/s.sealed', sha256: 'a'.repeat(64), bytes: 1, at: 0 };
const [before, check, stop, load] = compileBuiltInRestore({ plan, runner }, snapshot, true).steps;
const folder = mkdtempSync(`${tmpdir()}/slipway-rbd-db-`);
afterAll(() => rmSync(folder, { recursive: true }));

const statements = `INSERT 1;\n${dumpEndMarker}\n`;
const dump = gzipSync(statements);
const kubectl = `cd ${folder}; touch mark
case $* in *restoring-) : > mark ;; annotate*) echo s > mark ;; 'get namespace'*) cat mark ;; *'exec -i'*) cat > loaded ;; esac`;

function run(script = '', input = dump) {
  writeFileSync(`${folder}/password`, 'word');
  const options = `enc -aes-256-ctr -md sha256 -pass pass:word -out ${folder}/sealed`.split(' ');
  execFileSync('openssl', options, { input, stdio: 'pipe' });
  return runWith(
    { kubectl },
    script.replaceAll(encryptedBackupPath, `${folder}/sealed`).replace(/\/run\/slipway\/[\w-]+/g, folder),
  );
}

test('a truncated dump is refused before anything stops', () => {
  expect(stop?.needs).toEqual([check?.id]);
  expect(run(check?.act).exitCode).toBe(0);
  expect(run(check?.act, dump.subarray(0, 30))).toMatchObject({
    exitCode: 1,
    said: expect.stringContaining('Nothing has been stopped'),
  });
});

test('partly restored databases are not backed up until a restore finishes', () => {
  expect(run(load?.act, dump.subarray(0, 30)).exitCode).toBe(1);
  expect(run(before?.observe).exitCode).toBe(0);
  expect(run(before?.keeps?.read)).toMatchObject({
    exitCode: 1,
    said: expect.stringContaining('restore is unfinished'),
  });
  expect(run(load?.act).exitCode).toBe(0);
  expect(readFileSync(`${folder}/loaded`, 'utf8')).toBe(statements);
  expect(run(before?.observe).exitCode).toBe(1);
});

test('the load is verified regardless of the name of the region database', () => {
  const verify = (databases: string) => runWith({ kubectl: `printf '%s\\n' ${databases}` }, load?.verify ?? '');
  for (const databases of ['console region', 'console region_east', 'console'])
    expect(verify(databases).exitCode, databases).toBe(0);
  expect(verify('region')).toMatchObject({ exitCode: 1, said: expect.stringContaining('no console database') });
});
