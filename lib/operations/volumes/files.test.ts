import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, test } from 'vitest';
import { scriptFile } from '@/lib/text/script-file';
import { fileFunctions } from './steps';

/** These tests need GNU tar, which macOS lacks. */
const onLinux = test.runIf(process.platform === 'linux');

function bash(script: string) {
  const cwd = mkdtempSync(path.join(tmpdir(), 'volume-'));
  const whole = `set -Eeuo pipefail\n${fileFunctions()}
mkdir -p a/lost+found a/deep/lost+found a/empty b/lost+found/stays b/.stale
echo 1 > 'a/订单 1'; echo 2 > a/.hidden; chmod 600 a/.hidden; ln a/.hidden a/hard; ln -s /nowhere a/link; mkfifo a/pipe; truncate -s 100M a/sparse
list() { find "$1" -path "$1/lost+found" -prune -o -printf '%P %y %m %l %T@\\n' | sort; }
${script}`;
  return spawnSync('bash', ['-c', whole], { cwd });
}

onLinux('restores every file type and removes all other files except the volume’s lost+found', () => {
  const { status, stdout, stderr } = bash(`pack_folder a | replace_folder b
diff <(list a) <(list b); ls b/lost+found; stat -c '%h' b/hard; [ "$(du -k b/sparse | cut -f1)" -lt 1000 ]`);
  expect([status, String(stdout), String(stderr)]).toEqual([0, 'stays\n2\n', '']);
});

onLinux('a restore removes the empty lost+found of a new file system', () => {
  const { status, stdout } = bash('mkdir -p c/lost+found; pack_folder a | replace_folder c; find c -name lost+found');
  expect([status, String(stdout)]).toEqual([0, 'c/deep/lost+found\n']);
});

const canMount = spawnSync('unshare', ['-m', 'mount', '-t', 'ramfs', 'none', tmpdir()]).status === 0;

test.runIf(canMount)('a copy to a file system without POSIX ACLs logs one line, not one for each file', () => {
  const { status, stderr } = bash(`pack_folder a > archive
unshare -m bash -ec "$(declare -f); mount -t ramfs none b; replace_folder b < archive; cmp a/hard b/hard"`);
  expect([status, String(stderr)]).toEqual([0, 'This volume does not support POSIX ACLs, so none are set\n']);
});

onLinux('fails on a missing folder or a truncated stream', () => {
  expect(bash('pack_folder gone > /dev/null').status).not.toBe(0);
  expect(bash('head -c 2M /dev/urandom > a/large; pack_folder a > 1; head -c 1M 1 | replace_folder b').status).not.toBe(
    0,
  );
});

onLinux('with_sum appends the SHA-256, and nothing after a command that fails', () => {
  const functions = scriptFile('lib/operations/back-up-platform/with-sum.sh');
  const { stdout } = bash(`${functions}\nwith_sum printf 'a\\0b'`);
  expect(stdout).toEqual(Buffer.concat([Buffer.from('a\0b'), createHash('sha256').update('a\0b').digest()]));
  const failed = bash(`${functions}\nwith_sum sh -c 'echo half; exit 3'`);
  expect([failed.status, String(failed.stdout)]).toEqual([1, 'half\n']);
});

onLinux('a node’s folder on a disk that isn’t mounted is an error, not an empty volume', () => {
  expect(bash('located=$PWD/a/new; volume_folder 0; [ -d a/new ]').status).toBe(0);
  const { status, stderr } = bash('located=$PWD/disk/pvc-1; volume_folder 0');
  expect([status, String(stderr)]).toEqual([1, expect.stringContaining('Mount its disk')]);
});

onLinux('a backup refuses a volume whose folder was deleted', () => {
  const read = (folder: string) => bash(`${scriptFile('lib/operations/volumes/read.sh')}\nhost_folder ${folder}`);
  expect(String(read('.').stdout)).toBe('.\n');
  expect(read('./deleted').status).toBe(1);
});
