import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { scriptFile } from '@/lib/text/script-file';
import { fileFunctions, mountedVolumeScripts } from './steps';

/** A FUSE mount whose requests are never answered blocks in the kernel, as a hard NFS mount does. */
const setUp = `mkdir -p pods/uid/volumes/nfs/pv; located=$PWD/pods/uid/volumes/nfs/pv stall_folder=$PWD
exec 8<> /dev/fuse
server_dies() { mount -inc -t fuse -o fd=8,rootmode=40000,user_id=0,group_id=0 nas.test:/export/pv "$located"; }
timeout() { echo "$3" >> limits; if [ "$server" = nas.test ]; then command timeout "$1" "$2" 0.3 "\${@:4}"; fi; }
sleep() { command sleep 0.1; }`;

function bash(script: string) {
  const cwd = mkdtempSync(path.join(tmpdir(), 'stalled-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const command = ['-m', 'bash', '--norc', '-Eeuo', 'pipefail', '-c', `${setUp}\n${script}`];
  return spawnSync('unshare', command, { cwd, encoding: 'utf8', input: 'input\n', timeout: 100_000 });
}
const restore = (command: string) => mountedVolumeScripts(command, { namespace: 'shop', claim: 'data' }).script;
const read = scriptFile('lib/operations/volumes/read.sh');
const canMount = spawnSync('unshare', ['-m', 'sh', '-c', ': <> /dev/fuse']).status === 0;

describe.runIf(canMount)('a volume on network storage', { timeout: 120_000 }, () => {
  test.each([
    ['a backup through a pod’s mount', `${read}\nserver_dies; pod_folder uid pv`],
    ['a backup of a host’s folder', `${read}\nserver_dies; host_folder "$located/data"`],
    ['access through a container', `${fileFunctions()}\nserver_dies; require_storage "/proc/$$/root$located"`],
    ['a restore that is starting', `server_dies\n${restore('echo continued')}`],
    ['a restore that is writing', restore('server_dies; empty_folder "$volume0" || true; echo continued')],
  ])('a dead server fails %s with its name', (_title, script) => {
    const { status, stdout, stderr, error } = bash(script);
    expect([error, stdout]).toEqual([undefined, '']);
    expect(stderr).toMatch(/^The storage at nas.test does not respond.*\n$/);
    expect(status).toBeGreaterThan(0);
  });

  test('further volumes of a dead server fail sooner', () => {
    const script = `${read}\nserver_dies; host_folder "$located/a" || host_folder "$located/b" || cat limits`;
    expect(bash(script).stdout).toBe('120\n10\n');
  });

  test('with a working server, a restore keeps its input, output and exit code, and stops at an error', () => {
    expect(bash(restore('cat'))).toMatchObject({ status: 0, stdout: 'input\n', stderr: '' });
    expect(bash(restore('echo why >&2; (exit 7); echo continued'))).toMatchObject({
      status: 7,
      stdout: '',
      stderr: 'why\n',
    });
  });
});
