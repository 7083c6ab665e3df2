import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { condaProgram } from '@/bin/linters';
import { freePort } from '@/lib/hosts/testing/free-port';

/** Returns conda-forge's build of the pinned restic version. */
export const realRestic = (): Promise<string> =>
  condaProgram('restic', {
    file: 'linux-64/restic-0.18.1-ha8f183a_0.conda',
    sha256: '1e2d4fe6361205cc1e40282284fe616f504999368f5bed1a5791b670a63f451c',
  });

const rclone = () =>
  condaProgram('rclone', {
    file: 'linux-64/rclone-1.73.3-h519d9b9_0.conda',
    sha256: '62d4238a154f04d6c925a80912dc4c7622e7366c8395f6ed819466c99c778dd1',
  });

export type TargetServer = {
  port: number;
  /** Access key or user name. */
  user: string;
  password: string;
  /** The served folder. For S3, each bucket is a subfolder. */
  folder: string;
  /** Stops the server abruptly, as in a power failure. */
  kill(): Promise<void>;
  start(): Promise<void>;
  /** Stops the server and deletes its data. */
  close(): Promise<void>;
};

const listens = (port: number) =>
  new Promise<boolean>((resolve) => {
    const socket = connect(port, '127.0.0.1', () => resolve(Boolean(socket.destroy())));
    socket.on('error', () => resolve(false));
  });

/** Starts rclone as a real S3 or SFTP server on loopback. */
export async function startTargetServer(kind: 's3' | 'sftp'): Promise<TargetServer> {
  const [program, port, home] = await Promise.all([
    rclone(),
    freePort(),
    mkdtemp(path.join(tmpdir(), 'slipway-target-')),
  ]);
  const folder = await mkdtemp(path.join(home, 'data-'));
  const [user, password] = ['backups', 'a-secret-of-the-target'];
  const login = kind === 's3' ? ['--auth-key', `${user},${password}`] : ['--user', user, '--pass', password];
  let child: ChildProcess;
  const start = async () => {
    const options = ['--addr', `127.0.0.1:${port}`, '--cache-dir', home, '--config', ''];
    child = spawn(program, ['serve', kind, folder, ...options, ...login], { stdio: 'ignore' });
    while (!(await listens(port))) {
      if (child.exitCode !== null) throw new Error(`rclone ended with ${child.exitCode}`);
      await sleep(100);
    }
  };
  const kill = async () => {
    if (child.kill('SIGKILL')) await once(child, 'exit');
  };
  await start();
  return { port, user, password, folder, start, kill, close: () => kill().then(() => rm(home, { recursive: true })) };
}
