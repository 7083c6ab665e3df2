import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { runWith } from '@/lib/runbook/kubernetes/testing/host';
import { goldenRunbook } from '@/lib/runbook/testing';
import { scriptFile } from '@/lib/text/script-file';

/** What keeps a copy from destroying data. rsync itself and the kernel's NFS are in e2e/nfs.lab.spec.ts. */
const steps = [...goldenRunbook('nfs-pair').steps, ...goldenRunbook('switch-nfs').steps];
const actOf = (action: string) => steps.find((step) => step.action === action)?.act ?? expect.fail(action);
const [mark, role] = ['srv/rainbond/.slipway-pair', 'var/lib/slipway/nfs/role'];

let root: string;
const put = (path: string, content: string) => {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), content);
};
const read = (path: string) => (existsSync(join(root, path)) ? readFileSync(join(root, path), 'utf8') : '');
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'slipway-nfs-pair-'));
  put('etc/slipway/nfs/exports', 'the export');
  put('var/lib/slipway/nfs/said', '');
  mkdirSync(join(root, 'srv/rainbond'), { recursive: true });
});
afterEach(() => rmSync(root, { recursive: true }));

/** @param theirs the mark of the other host; `refuses` for one that takes no copy */
function run(script: string, theirs = '') {
  const rsync = `[ '${theirs}' != refuses ] || { echo 'Connection refused' >&2; exit 10; }
case $* in *--ignore-missing-args*) [ -z '${theirs}' ] || echo '${theirs}' > "\${!#}" ;; *--delete*) echo copy >> ${root}/did ;; esac`;
  const programs = { rsync, systemctl: `echo "$*" >> ${root}/did`, exportfs: '', modprobe: '', sha256sum: '' };
  return runWith(programs, script.replaceAll(/(?<![\w/])\/(srv|var\/lib|etc)\//g, `${root}/$1/`));
}

describe('a copy', () => {
  const copy = `${scriptFile('lib/modules/storage/nfs-server/copy.sh', { path: '/srv/rainbond', peer: 'b:1' })}\ncopy_once`;

  test.each([
    ['', 'one', 'Is the disk of the volumes mounted?'],
    ['one', 'two', 'has the volumes of another pair'],
    ['one', 'refuses', 'takes no copy: Connection refused'],
  ])('from the mark %j onto %j is not made', (ours, theirs, says) => {
    if (ours) put(mark, ours);
    expect(run(copy, theirs)).toEqual({ exitCode: 1, said: expect.stringContaining(says) });
    expect(read('did')).toBe('');
  });

  test.each(['', 'one'])('is made onto the mark %j', (theirs) => {
    put(mark, 'one');
    expect(run(copy, theirs)).toEqual({ exitCode: 0, said: '' });
    expect(read('did')).toBe('copy\n');
  });
});

describe('an install', () => {
  const secondary = (since: number) => run(actOf('nfs-secondary').replace('@{output:nfs-since}', String(since)));
  const wasPrimary = () => {
    put(mark, 'one');
    put(role, 'primary');
    put('var/lib/slipway/nfs/since', '200');
    put('srv/rainbond/volume/late', 'never copied');
  };

  test('makes no secondary of a folder with other files', () => {
    put('srv/rainbond/photos', '');
    expect(secondary(0)).toEqual({ exitCode: 1, said: expect.stringContaining('is not empty') });
    expect(read('did')).toBe('');
  });

  test('makes the primary of before the secondary, and keeps what it had', () => {
    wasPrimary();
    expect(secondary(300).exitCode).toBe(0);
    const [time] = readdirSync(join(root, 'srv/rainbond/.slipway-set-aside'));
    expect(read(`srv/rainbond/.slipway-set-aside/${time}/volume/late`)).toBe('never copied');
    expect(read(role)).toBe('secondary\n');
  });

  test('of a plan that is behind the hosts changes neither', () => {
    wasPrimary();
    expect(secondary(100)).toEqual({ exitCode: 1, said: expect.stringContaining('it has the newer data') });
    put(role, 'secondary');
    expect(run(actOf('nfs-role')).exitCode).toBe(1);
    expect(read('did')).toBe('');
  });

  test('makes no primary of an empty disk while the secondary has the volumes', () => {
    expect(run(actOf('nfs-primary'), 'one')).toEqual({ exitCode: 1, said: expect.stringContaining('run Switch NFS') });
    expect(read(mark) + read('did')).toBe('');
    expect(run(actOf('nfs-primary')).exitCode).toBe(0);
    expect(read(mark)).toMatch(/^[0-9a-f-]{36}\n$/);
  });
});

describe('a switch', () => {
  test('whose copy fails leaves the primary serving', () => {
    put(mark, 'one');
    put(role, 'primary');
    expect(run(actOf('switch-nfs-hand-over'), 'refuses').exitCode).toBe(1);
    expect([read(role), read('etc/exports.d/slipway.exports')]).toEqual(['primary', 'the export']);
    expect(read('did')).toMatch(/start slipway-nfs-copy.service\n$/);
  });

  test('lets no host serve half a copy, and the one that serves takes none any more', () => {
    put(role, 'secondary');
    expect(run(actOf('switch-nfs-lead'))).toEqual({ exitCode: 1, said: expect.stringContaining('no complete copy') });
    put('srv/rainbond/.slipway-copied', '');
    expect(run(actOf('switch-nfs-lead')).exitCode).toBe(0);
    expect(read('did')).toMatch(/^disable --now --quiet slipway-nfs-receive.service\n/);
  });

  test('starts only those pods again that have a volume of the pair and a controller', () => {
    const pods = ['web a n1 by=ReplicaSet other data', 'web b n1 by= data', 'shop c n1 by=Job data', 'web d n1 by=Job'];
    const kubectl = `case $2 in persistentvolumes) echo 'web/data ' ;; pods) printf '%s\\n' '${pods.join("' '")}' ;; *) echo "$*" ;; esac`;
    expect(runWith({ kubectl }, actOf('switch-nfs-pods')).said.split('\n')).toEqual([
      '-n web delete pod a --ignore-not-found --wait=false',
      expect.stringMatching(/^Pod web\/b has no controller/),
      '',
    ]);
  });
});
