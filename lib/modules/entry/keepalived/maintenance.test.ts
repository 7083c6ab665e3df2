import { execFile, execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { Target } from '@/lib/runbook/context';
import { scriptFile } from '@/lib/text/script-file';
import { keepalivedConfig } from './host';
import type { Vip } from './schema';

const hosts = [1, 2, 3].map(
  (n) => ({ name: `n${n}`, address: `192.0.2.${n}`, interface: 'eth0', facts: {} }) as Target,
);
const vip: Vip = {
  ...{ kind: 'keepalived', address: '192.0.2.100', interface: '', virtualRouterId: 88, vrrpVersion: 3 },
  // Priorities differ by a fraction of this interval, which must outlast the delays of a busy machine.
  advertIntervalSeconds: 1,
};
const canRun = spawnSync('unshare', ['-n', 'keepalived', '--version']).status === 0;

describe.skipIf(!canRun)('three real Keepalived daemons in network namespaces', { timeout: 120_000 }, () => {
  let folder: string;
  const namespace = (name: string) => `vrrp-${process.pid}-${name}`;
  const ip = (words: string) => String(execFileSync('ip', words.split(' ')));
  const read = (name: string, file: string) => readFileSync(`${folder}/${name}/${file}`, 'utf8');
  const holders = () =>
    hosts.map(({ name }) => name).filter((name) => ip(`-n ${namespace(name)} address`).includes(vip.address));
  const state = (name: string) => [...read(name, 'log').matchAll(/Entering (\w+) STATE/g)].at(-1)?.[1];
  const configOf = (host: Target) =>
    keepalivedConfig([{ name: 'kubernetes', vip, members: hosts, checks: ['api'], password: '' }], host, true)
      .replace('script_user nobody', 'script_user root')
      .replace('/etc/keepalived/check-api.sh', `"/usr/bin/test ! -e ${folder}/${host.name}/unhealthy"`);

  function run(name: string, command: string, takeover_seconds = 60) {
    const cwd = `${folder}/${name}`;
    const parameters = { addresses: vip.address, config: `${cwd}/keepalived.conf`, takeover_seconds };
    const functions = scriptFile('lib/modules/entry/keepalived/maintenance.sh', parameters);
    const bash = ['bash', '--norc', '-Eeuo', 'pipefail', '-c', `${functions}\n${command}`];
    const env = { ...process.env, PATH: `${folder}:${process.env.PATH}` };
    return promisify(execFile)('ip', ['netns', 'exec', namespace(name), ...bash], { cwd, env });
  }
  async function setHealthy(name: string, healthy: boolean) {
    await run(name, `${healthy ? 'rm' : 'touch'} unhealthy`);
    await expect.poll(() => state(name)).toBe(healthy ? 'BACKUP' : 'FAULT');
  }

  beforeAll(async () => {
    folder = mkdtempSync(`${tmpdir()}/vrrp-`);
    writeFileSync(`${folder}/systemctl`, readFileSync(`${import.meta.dirname}/testing/systemctl.sh`), { mode: 0o755 });
    const network = namespace('switch');
    ip(`netns add ${network}`);
    ip(`-n ${network} link add br0 up type bridge`);
    for (const host of hosts) {
      const own = namespace(host.name);
      ip(`netns add ${own}`);
      ip(`-n ${network} link add ${host.name} up master br0 type veth peer name eth0 netns ${own}`);
      ip(`-n ${own} address add ${host.address}/24 dev eth0`);
      for (const device of ['lo', 'eth0']) ip(`-n ${own} link set ${device} up`);
      mkdirSync(`${folder}/${host.name}`);
      writeFileSync(`${folder}/${host.name}/keepalived.conf`, configOf(host));
      await run(host.name, 'systemctl start keepalived');
    }
  }, 120_000);
  afterAll(async () => {
    await Promise.allSettled(hosts.map(({ name }) => run(name, 'systemctl stop keepalived')));
    for (const { name } of [...hosts, { name: 'switch' }]) spawnSync('ip', ['netns', 'delete', namespace(name)]);
    rmSync(folder, { recursive: true });
  }, 120_000);

  test('maintenance moves the virtual IP to the next host', async () => {
    await expect.poll(holders).toEqual(['n1']);
    await run('n1', 'release_vips; vips_released');
    await expect.poll(holders).toEqual(['n2']);
  });

  test('after a reboot, the host in maintenance loses the next election', async () => {
    await run('n1', 'systemctl restart keepalived');
    await expect.poll(() => state('n1')).toBe('BACKUP');
    await setHealthy('n2', false);
    await expect.poll(holders).toEqual(['n3']);
  });

  test('it takes the virtual IP when no other host can', async () => {
    await setHealthy('n3', false);
    await expect.poll(holders).toEqual(['n1']);
  });

  test('without a successor the move fails, and the host serves the virtual IP again', async () => {
    await expect(run('n1', 'release_vips', 1)).rejects.toMatchObject({
      stderr: expect.stringContaining('No other host took over'),
    });
    await expect.poll(holders).toEqual(['n1']);
    await setHealthy('n2', true);
    await run('n1', 'release_vips');
    expect(holders()).toEqual(['n2']);
  });

  test('ending maintenance restores the file and the priority, and moves nothing', async () => {
    await expect(run('n1', 'priority_restored')).rejects.toMatchObject({ code: 1 });
    await run('n1', 'restore_priority; priority_restored');
    expect(read('n1', 'keepalived.conf')).toBe(configOf(hosts[0] as Target));
    await setHealthy('n3', true);
    expect(holders()).toEqual(['n2']);
    await setHealthy('n2', false);
    await expect.poll(holders).toEqual(['n1']);
  });

  test('a host without the virtual IP becomes the last choice too', async () => {
    await setHealthy('n2', true);
    await run('n2', 'release_vips');
    await setHealthy('n1', false);
    await expect.poll(holders).toEqual(['n3']);
  });

  test('a stopped Keepalived stays stopped', async () => {
    await run('n2', 'systemctl stop keepalived; release_vips; restore_priority');
    await expect(run('n2', 'systemctl is-active keepalived')).rejects.toMatchObject({ code: 1 });
  });
});
