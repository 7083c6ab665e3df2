import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { scriptFile } from '@/lib/text/script-file';

/** The pod's commands run here. A FUSE mount whose requests are never answered blocks as a hard NFS mount does. */
const setUp = `stall_folder=$PWD PATH=$PWD:$PATH
program() { printf '#!/bin/bash\\n%s\\n' "$2" > "$1"; chmod +x "$1"; }
program kubectl 'case $3 in wait) exit 1 ;; exec) until [ "$1" = -- ]; do shift; done; exec "\${@:2}" ;; esac'
program mysql 'echo console'
mount -n -t tmpfs none /var/lib; mkdir /var/lib/mysql
exec 9<> /dev/fuse
server_dies() { mount -inc -t fuse -o fd=9,rootmode=40000,user_id=0,group_id=0 nas.test:/export/db /var/lib/mysql; }
timeout() { command timeout "\${limit:-1}" "\${@:2}"; }
sleep() { command sleep 0.1; }
${scriptFile('lib/operations/back-up-platform/with-sum.sh')}
${scriptFile('lib/operations/back-up-platform/rbd-db.sh', { end: '-- end' })}`;

function bash(script: string) {
  const cwd = mkdtempSync(path.join(tmpdir(), 'rbd-db-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const command = ['-m', 'bash', '--norc', '-Eeuo', 'pipefail', '-c', `${setUp}\n${script}`];
  return spawnSync('unshare', command, { cwd, encoding: 'utf8', timeout: 100_000 });
}
const canMount = spawnSync('unshare', ['-m', 'sh', '-c', ': <> /dev/fuse']).status === 0;

describe.runIf(canMount)('rbd-db on network storage', { timeout: 120_000 }, () => {
  test.each([
    ['a dump', "program mysqldump 'ls /var/lib/mysql'; with_sum dump_rbd_db"],
    ['a load', "program mysql 'ls /var/lib/mysql'; echo 'SELECT 1' | gzip | load_rbd_db"],
    // On a busy machine, the first check can time out before it prints the mount.
    ['the wait for its pod', 'for limit in 1 30; do await_rbd_db 1 || [ ! -e stalled-nas.test ]; done'],
  ])('a dead server fails %s with its name', (_title, script) => {
    const { status, stderr, error } = bash(`server_dies; ${script}`);
    expect(error).toBeUndefined();
    expect(stderr).toMatch(/^The storage at nas.test does not respond.*\n$/);
    expect(status).toBeGreaterThan(0);
  });

  test('an API that hangs is not reported as dead storage', () => {
    expect(bash("program kubectl 'exec sleep 60'; require_rbd_db_storage")).toMatchObject({ status: 0, stderr: '' });
  });

  test.each([0, 7])('a load keeps its input, its output and exit code %i', (status) => {
    const script = `program mysql 'cat; echo why >&2; exit ${status}'; echo 'SELECT 1' | gzip | load_rbd_db`;
    expect(bash(script)).toMatchObject({ status, stdout: 'SELECT 1\n', stderr: 'why\n' });
  });
});
