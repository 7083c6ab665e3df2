import { spawnSync } from 'node:child_process';
import { globSync, mkdirSync, utimesSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { expect, test } from 'vitest';
import { emptyFolder } from '@/lib/artifacts/testing';
import { scriptFile } from '@/lib/text/script-file';
import { runWith } from '../../kubernetes/testing/host';

/** Builders `a` and `b`. Each runs its commands in a folder of that name. */
async function cluster(files: string[], second = 'b ready=True rbd-packages') {
  const root = await emptyFolder();
  for (const folder of ['a', 'b', 'shared']) mkdirSync(`${root}/${folder}`);
  for (const [index, file] of files.entries()) {
    mkdirSync(dirname(`${root}/${file}`), { recursive: true });
    writeFileSync(`${root}/${file}`, '');
    utimesSync(dirname(`${root}/${file}`), index, index);
  }
  const values = { claim: 'rbd-packages', shared_folder: `${root}/shared`, host_folder: '.' };
  const script = `set -Eeuo pipefail
kubectl() { if [ "$3" = get ]; then echo 'a ready=True rbd-packages\n${second}'; else (cd "$4" && "\${@:8}"); fi; }
${scriptFile('lib/runbook/rainbond/builds/packages.sh', values)}`;
  return {
    run: (command: string) => spawnSync('bash', ['-c', `${script}\n${command}`], { cwd: root, encoding: 'utf8' }),
    find: (pattern: string) => globSync(pattern, { cwd: root }).sort(),
  };
}

test('merges each component’s latest upload from all build hosts, and keeps the originals', async () => {
  const { run, find } = await cluster([
    'a/components/web/events/first/site.zip',
    'a/components/web/events/second/Dockerfile',
    'b/components/web/events/second/site.zip',
    'b/components/api/events/only/my app.jar',
  ]);
  expect(run('packages_shared').status).toBe(1);
  expect(run('copy_packages; copy_packages; packages_shared')).toMatchObject({ status: 0, stderr: '' });
  expect(find('shared/components/*/events/*/*')).toEqual([
    'shared/components/api/events/only/my app.jar',
    'shared/components/web/events/second/Dockerfile',
    'shared/components/web/events/second/site.zip',
  ]);
  expect(find('*/copied-*/components/*/events/*/*')).toHaveLength(4);
});

test('a failed copy leaves the host’s packages for a retry', async () => {
  const { run } = await cluster(['a/components/web/events/only/site.zip', 'shared/components']);
  expect(run('copy_packages')).toMatchObject({ status: 1, stderr: expect.stringContaining('expand it and retry') });
  expect(run('packages_shared').status).toBe(1);
});

test.each([
  ['b ready=True ', 'b does not mount the claim rbd-packages\n'],
  ['b ready= rbd-packages', 'b is not ready\n'],
])('copies nothing while a builder is listed as "%s"', async (line, stderr) => {
  const { run, find } = await cluster(['a/components/web/events/only/site.zip'], line);
  expect(run('copy_packages')).toMatchObject({ status: 1, stderr });
  expect(find('shared/*')).toEqual([]);
});

test.each([
  [10, []],
  [11, ['web/events/first']],
  [20, ['web/events/first', 'web/events/second']],
])('when each upload takes %i percent of the volume, trimming deletes %j', async (percent, deleted) => {
  const root = await emptyFolder();
  const minutes = {
    'copy/events/one': 1,
    'copy/events/other': 2,
    'web/events/first': 100,
    'web/events/second': 200,
    'web/events/latest': 300,
    'web/events/empty': 400,
  };
  for (const [upload, minute] of Object.entries(minutes)) {
    const folder = `${root}/components/${upload}`;
    mkdirSync(folder, { recursive: true });
    if (!upload.endsWith('empty')) writeFileSync(`${folder}/app.jar`, '');
    utimesSync(folder, minute * 60, minute * 60);
  }
  const programs = {
    ctr: `case "$3 $4" in 'tasks ls') echo up ;; 'containers ls') echo exited up ;; *) [ "$7" = up ] && "\${@:8}" ;; esac`,
    df: `echo Filesystem; echo "server:/ 0 0 0 $(($(find . -type f | wc -l) * ${percent}))% /"`,
  };
  const script = scriptFile('lib/runbook/rainbond/builds/trim-packages.sh', { shared_folder: root });
  expect(runWith(programs, `${script}\ntrim_packages`).exitCode).toBe(0);
  const left = globSync('*/events/*', { cwd: `${root}/components` });
  expect(Object.keys(minutes).filter((upload) => !left.includes(upload))).toEqual(deleted);
});
