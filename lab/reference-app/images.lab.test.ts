import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { afterAll, afterEach, beforeAll, expect, test, vi } from 'vitest';
import { freePort } from '../rainbond/testing';

const roots = mkdtempSync(path.join(tmpdir(), 'slipway-reference-'));
const shell = (script: string) => execFileSync('bash', ['-ec', script], { cwd: roots });
const started: ChildProcess[] = [];
let images: string;
let databasePort: number;

beforeAll(async () => {
  images = execFileSync('lab/lab', ['reference-app'], { encoding: 'utf8' }).trim();
  databasePort = await freePort();
  shell(`for name in postgres web; do
    mkdir -p $name/{proc,dev/shm}; chmod 1777 $name/dev/shm; install -m 666 /dev/null $name/dev/null
    tar -C $name -xf '${images}'/$name/layer.tar.gz
  done`);
}, 600_000);
afterEach(() => Promise.all(started.splice(0).map(kill)));
afterAll(() => rmSync(roots, { recursive: true }));

/** Runs an image's entrypoint as its user, and as PID 1 of a new namespace. */
function run(name: string, args: string[], variables: string[]) {
  const { User, Entrypoint, Env } = JSON.parse(readFileSync(`${images}/${name}/config.json`, 'utf8')).config;
  const root = path.join(roots, name);
  const command = [
    'chroot',
    `--userspec=${User}`,
    root,
    '/bin/env',
    '-i',
    ...Env,
    ...variables,
    ...Entrypoint,
    ...args,
  ];
  const child = spawn('unshare', ['--pid', '--ipc', '--fork', `--mount-proc=${root}/proc`, ...command], {
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  started.push(child);
  return child;
}

/** Kills PID 1, and with it the whole namespace. */
async function kill(child: ChildProcess): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return;
  shell(`pkill -KILL -P ${child.pid} || true`);
  await once(child, 'exit');
}

const client =
  (address: string) =>
  async (at: string, method = 'GET') => {
    const response = await fetch(`http://${address}${at}`, { method });
    return `${response.status} ${await response.text()}`;
  };

const newVolume = (setup: string) => shell(`cd postgres/var/lib/postgresql; rm -rf data; ${setup}`);
const startDatabase = () =>
  run('postgres', ['-h', '127.0.0.1'], ['POSTGRES_PASSWORD=secret', `PGPORT=${databasePort}`]);

test.each([
  ['mkdir -m 755 data', 'Permission denied'],
  ['mkdir -m 755 data data/lost+found', 'Permission denied'],
  ['mkdir -m 777 data data/lost+found', 'It contains a lost+found directory'],
])('PostgreSQL refuses a volume made with %s', async (setup, reason) => {
  newVolume(setup);
  expect(await text(startDatabase().stderr)).toContain(reason);
});

test('PostgreSQL starts in an empty 0777 folder, and committed orders survive a crash', {
  timeout: 300_000,
}, async () => {
  newVolume('mkdir -m 777 data');
  const address = `127.0.0.1:${await freePort()}`;
  const ask = client(address);
  const expectOrders = (ids: string) =>
    vi.waitFor(async () => expect(await ask('/cgi-bin/orders')).toBe(`200 ${ids}`), {
      timeout: 120_000,
      interval: 500,
    });
  const database = startDatabase();
  run('web', ['-p', address], ['PGHOST=127.0.0.1', `PGPORT=${databasePort}`, 'PGPASSWORD=secret']);
  await expectOrders('');
  for (const id of [7, 0]) expect(await ask(`/cgi-bin/orders?${id}`, 'POST')).toBe(`200 ${id}`);
  expect(await ask('/cgi-bin/orders?7', 'POST')).toMatch(/^500 .*duplicate key/);

  await kill(database);
  expect(await ask('/cgi-bin/orders?8', 'POST')).toMatch(/^500 /);
  expect(await ask('/')).toBe('200 Reference application\n');
  startDatabase();
  await expectOrders('0\n7');
});

test('with ORDERS_FOLDER, the web component lists the orders of all pods, and reports a failed write', async () => {
  shell('mkdir -m 777 web/data');
  const address = `127.0.0.1:${await freePort()}`;
  const ask = client(address);
  run('web', ['-p', address], ['ORDERS_FOLDER=/data']);
  await expect.poll(() => ask('/cgi-bin/orders')).toBe('200 ');
  shell('echo 9 > web/data/another-pod.orders');
  for (const id of [10, 7]) expect(await ask(`/cgi-bin/orders?${id}`, 'POST')).toBe(`200 ${id}`);
  expect(await ask('/cgi-bin/orders')).toBe('200 7\n9\n10');

  shell('chmod 000 web/data/*');
  expect(await ask('/cgi-bin/orders?11', 'POST')).toMatch(/^500 .*Permission denied/);
  expect(await ask('/cgi-bin/orders')).toMatch(/^500 /);
});
