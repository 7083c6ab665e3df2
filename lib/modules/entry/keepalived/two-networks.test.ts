import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import type { HostConnection } from '@/lib/hosts/connection';
import { sampleFactsOf, samplePlan } from '@/lib/plan/samples';
import type { ProbeSession } from '@/lib/preflight/probe';
import { networkProbe } from '@/lib/preflight/probes/network/probe';
import { Prober } from '@/lib/preflight/probes/prober/prober';
import { layoutOf } from '@/lib/runbook/context';
import { instancesOf, keepalived, keepalivedConfig } from './host';
import { verifySingleVipOwner } from './proofs';
import { vipSchema } from './schema';

const [apiVip, applicationVip] = ['10.0.0.100', '192.0.2.101'];
const plan = samplePlan(({ entry, kubernetes }) => {
  entry.application = vipSchema.parse({ kind: 'keepalived', address: applicationVip, virtualRouterId: 7 });
  kubernetes.fastFailover = true;
});
const facts = sampleFactsOf(plan, ({ addresses }, name) => {
  addresses.push({ interface: 'users0', address: `192.0.2.1${name.at(-1)}`, prefix: 24, family: 'inet' });
});
const layout = layoutOf(plan, facts);
const names = plan.hosts.map(({ name }) => name);

test('health checks reach their peers on each virtual IP’s own network', () => {
  const step = JSON.stringify(keepalived(layout, layout.first));
  expect(step).toContain('https://10.0.0.12:6443/readyz https://10.0.0.13:6443/readyz');
  expect(step).toContain('http://192.0.2.12/ http://192.0.2.13/');
});

const canRun = spawnSync('unshare', ['-n', 'sh', '-c', 'keepalived --version && iptables -S']).status === 0;

describe.skipIf(!canRun)('three hosts with two networks, in network namespaces', { timeout: 120_000 }, () => {
  let folder: string;
  const namespace = (name: string) => `two-networks-${process.pid}-${name}`;
  const ip = (name: string, words: string) => String(execFileSync('ip', ['-n', namespace(name), ...words.split(' ')]));
  const bashIn = (name: string, script: string) => ['netns', 'exec', namespace(name), 'bash', '--norc', '-ec', script];
  const run = (name: string, script: string) =>
    spawnSync('ip', bashIn(name, script), { cwd: `${folder}/${name}` }).status;
  const systemctl = (name: string, verb: string) =>
    run(name, `bash +e '${import.meta.dirname}/testing/systemctl.sh' ${verb}`);
  const holders = (vip: string, device: string) =>
    names.filter((name) => ip(name, `address show ${device}`).includes(vip));

  beforeAll(() => {
    folder = mkdtempSync(`${tmpdir()}/two-networks-`);
    for (const name of ['switch', ...names]) execFileSync('ip', ['netns', 'add', namespace(name)]);
    for (const name of names) {
      mkdirSync(`${folder}/${name}`);
      // Red Hat's default. It drops packets that arrive from the other network's addresses.
      run(name, 'echo 1 > /proc/sys/net/ipv4/conf/all/rp_filter; ip link set lo up');
    }
    for (const [device, prefix] of Object.entries({ eth0: '10.0.0.1', users0: '192.0.2.1' })) {
      ip('switch', `link add ${device} up type bridge`);
      for (const name of names) {
        ip(
          'switch',
          `link add ${name}-${device} up master ${device} type veth peer name ${device} netns ${namespace(name)}`,
        );
        ip(name, `address add ${prefix}${name.at(-1)}/24 dev ${device}`);
        ip(name, `link set ${device} up`);
      }
    }
  }, 120_000);
  afterAll(() => {
    for (const name of names) systemctl(name, 'stop');
    for (const name of ['switch', ...names]) spawnSync('ip', ['netns', 'delete', namespace(name)]);
    rmSync(folder, { recursive: true });
  }, 120_000);

  test('preflight checks both virtual IPs, and finds VRRP dropped between two hosts on the second network', async () => {
    const { signal } = new AbortController();
    const probers = names.map((name, index) => {
      const stream = async (...[script, options]: Parameters<HostConnection['stream']>) => {
        const child = spawn('ip', bashIn(name, script));
        onTestFinished(() => void child.kill());
        options.onStarted?.(child.stdin);
        child.stdout.on('data', (chunk) => options.onStdout?.(chunk));
        return { exitCode: (await once(child, 'exit'))[0] };
      };
      return new Prober(
        { stream } as HostConnection,
        { nonce: 'n0nce', index, lifeSeconds: 120 },
        { signal, deadlineMs: 120_000 },
      );
    });
    await Promise.all(probers.map((prober) => prober.ready(60_000)));
    run('node-1', 'iptables -A OUTPUT -p 112 -d 192.0.2.12 -j DROP');
    onTestFinished(() => void run('node-1', 'iptables -F'));
    const results: Record<string, unknown[]> = {};
    const session: Partial<ProbeSession> = {
      // An existing pod network needs no tunnel test.
      context: { plan: { ...plan, kubernetes: { ...plan.kubernetes, cni: 'existing' } }, facts, bundle: null },
      hosts: plan.hosts,
      signal,
      prober: async ({ name }) => probers[names.indexOf(name)] as Prober,
      // No host has an owner marker.
      on: () => ({ run: async () => ({ stdout: '' }) }) as unknown as HostConnection,
      running: () => {},
      emit: (check, _host, { state, values }) => {
        results[check] = [...(results[check] ?? []), state === 'finding' ? values.problem : state];
      },
    };
    await networkProbe().run(session as ProbeSession);
    expect(results['vip.vrrp']).toEqual(['network', 'network', 'passed']);
    for (const check of ['vip.free', 'vip.delivery', 'vip.vrid'])
      expect(results[check], check).toEqual(names.map(() => 'passed'));
  });

  test('each virtual IP has one holder, on the interface in its subnet, and the install verifies that', async () => {
    for (const host of layout.hosts) {
      const config = keepalivedConfig(instancesOf(layout, host), host, true);
      writeFileSync(
        `${folder}/${host.name}/keepalived.conf`,
        config.replace(/\/etc\/keepalived\/check-\S+/g, '/usr/bin/true'),
      );
      systemctl(host.name, 'start');
    }
    await expect.poll(() => holders(apiVip, 'eth0')).toHaveLength(1);
    await expect.poll(() => holders(applicationVip, 'users0')).toHaveLength(1);
    expect(verifySingleVipOwner(layout, []).map(({ host, verify }) => run(host ?? '', verify))).toEqual([0, 0, 0]);
  });

  test.each(['users0', 'eth0'])(
    'the application’s virtual IP moves when its holder loses the link of %s',
    async (device) => {
      const current = () => holders(applicationVip, 'users0');
      await expect.poll(current).toHaveLength(1);
      const [before = ''] = current();
      ip('switch', `link set ${before}-${device} down`);
      await expect.poll(current).toEqual([expect.not.stringContaining(before)]);
      ip('switch', `link set ${before}-${device} up`);
    },
  );

  test('a partition of the cluster’s network leaves one holder on the users’ network', async () => {
    for (const name of names) ip('switch', `link set ${name}-eth0 nomaster`);
    await expect.poll(() => holders(apiVip, 'eth0')).toEqual(names);
    await expect.poll(() => holders(applicationVip, 'users0')).toHaveLength(1);
  });
});
