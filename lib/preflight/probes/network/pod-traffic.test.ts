import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { describe, expect, test } from 'vitest';
import type { HostConnection } from '@/lib/hosts/connection';
import { sampleFactsOf, samplePlan } from '@/lib/plan/samples';
import type { Plan, PlanHost } from '@/lib/plan/schema';
import { firewall, podFirewall } from '@/lib/runbook/firewall/firewall';
import { quote } from '@/lib/text/quote';
import type { CheckContext, Outcome } from '../../check';
import type { Probe } from '../../probe';
import { hasNamespaceHosts, type NamespaceHost, namespaceHost } from '../../testing/namespace-host';
import { netnsProbe } from '../netns/netns';
import { Probers } from '../prober/probers';
import { podTrafficCheck } from './checks';
import { networkProbe } from './probe';

const planWith = (kubernetes: Partial<Plan['kubernetes']> = {}, hosts = 2) =>
  samplePlan((plan) => {
    plan.hosts.length = hosts;
    plan.adminNetworks = ['192.168.7.0/24'];
    Object.assign(plan.kubernetes, kubernetes);
  });

function connectionTo(host: NamespaceHost): HostConnection {
  const stream = async (...[script, { onStarted, onStdout, onStderr }]: Parameters<HostConnection['stream']>) => {
    const child = host.start(script);
    child.stdout.on('data', (chunk) => onStdout?.(chunk));
    child.stderr.on('data', (chunk) => onStderr?.(chunk));
    onStarted?.(child.stdin);
    return { exitCode: (await once(child, 'close'))[0] };
  };
  const run = async (script: string) => {
    const { stdout, stderr, status } = host.run(script);
    return { stdout, stderr, exitCode: status };
  };
  return { stream, run } as unknown as HostConnection;
}

/** Two hosts on a switch that applies these nftables rules. */
async function network(rules = '') {
  const [wire, a, b] = await Promise.all([namespaceHost(), namespaceHost(), namespaceHost()]);
  wire.must(`ip link add switch up type bridge
nft -f - <<< ${quote(`table bridge wire { chain frames { type filter hook forward priority 0; ${rules}\n}\n}`)}`);
  for (const [index, host] of [a, b].entries()) {
    wire.must(`ip link add port${index} up master switch type veth peer name eth0 netns ${host.pid}`);
    host.must(`ip address add 10.0.0.1${index + 1}/24 dev eth0; ip link set eth0 up`);
  }
  const probe = async (context: Pick<CheckContext, 'plan'> & Partial<CheckContext>, which: Probe = networkProbe()) => {
    const { hosts } = context.plan;
    const { signal } = new AbortController();
    const nonce = 'abcdef0123456789';
    const probers = new Probers({ nonce, hosts, seconds: 120 }, signal);
    const on = (host: PlanHost) => connectionTo(host === hosts[0] ? a : b);
    const outcomes: Record<string, Outcome[]> = {};
    await which
      .run({
        ...{ context: { facts: {}, bundle: null, ...context }, hosts, on, signal, nonce },
        prober: (host) => probers.on(host, on(host)),
        secret: async () => null,
        clientCertificate: async () => null,
        running: () => {},
        emit: (check, host, outcome) => {
          outcomes[check] = Object.assign(outcomes[check] ?? [], { [hosts.indexOf(host)]: outcome });
        },
      })
      .finally(() => probers.stop());
    return outcomes;
  };
  return { wire, a, b, probe };
}

function loadFirewall(on: NamespaceHost, plan: Plan): void {
  const input = { plan, facts: {}, host: plan.hosts[0] as PlanHost };
  const files = [firewall, podFirewall].flatMap((make) => make(input, { phase: 'prepare', needs: [] }).files);
  on.must(`mkdir -p /etc/slipway/firewall
${files
  .filter(({ path }) => path.startsWith('/etc/slipway/'))
  .map(({ path, content }) => `printf %s ${quote(content)} > ${path}`)
  .join('\n')}
bash /etc/slipway/firewall/firewall.sh load`);
}

const onBoth = (outcome: object) => [outcome, outcome];
const passing = onBoth({ state: 'passed' });
const vxlanFrames = '@th,64,32 0x08000000 drop';
const canFilter = hasNamespaceHosts && spawnSync('unshare', ['-n', 'nft', 'add table bridge wire']).status === 0;

describe.runIf(canFilter)('between network namespaces', { timeout: 120_000 }, () => {
  test('net.pods: passes through the firewall of an interrupted install, and leaves nothing behind', async () => {
    const { a, b, probe } = await network();
    const plan = planWith({ vxlanPort: 4790 });
    for (const host of [a, b]) loadFirewall(host, plan);
    const traces = () => a.must('ls /sys/class/net; ip -4 route; ip netns; ss -Hlntu');
    const before = traces();
    const facts = sampleFactsOf(plan);
    for (const each of Object.values(facts)) each.vmxnet3 = true;
    expect(await probe({ plan, facts })).toMatchObject({
      'net.pods': onBoth({ state: 'passed', values: { port: 4790, tried: 1 } }),
      'port.pair': passing,
      'vip.vrid': passing,
    });
    expect(await probe({ plan }, netnsProbe)).toMatchObject({
      'netns.podsvc': onBoth({ values: { tried: 4, failed: 0 } }),
    });
    await expect.poll(traces, { timeout: 30_000, interval: 500 }).toBe(before);
  });

  test.each([
    ['VXLAN on 8472', `udp dport 8472 ${vxlanFrames}`, {}, { backend: 'vxlan', port: 8475 }],
    ['all VXLAN in one direction', `ip saddr 10.0.0.12 ip protocol udp ${vxlanFrames}`, {}, { backend: 'hostGw' }],
    ['pod addresses', 'ip saddr != 10.0.0.0/24 drop', { flannelBackend: 'host-gw' }, { backend: 'vxlan', port: 8472 }],
  ] as const)('offers a working transport if the network drops %s', async (_, rule, kubernetes, values) => {
    const outcomes = await (await network(rule)).probe({ plan: planWith(kubernetes) });
    expect(outcomes).toMatchObject({
      'port.pair': passing,
      'net.pods': onBoth({ severity: 'block', values: { state: 'dropped' } }),
    });
    expect(podTrafficCheck.planFix?.(outcomes['net.pods']?.map((each) => each.values) ?? [])).toMatchObject({ values });
  });

  test('reports a tunnel that loses only full-size packets', async () => {
    const { probe } = await network('udp dport 8472 meta length > 1400 drop');
    expect((await probe({ plan: planWith() }))['net.pods']).toMatchObject(
      onBoth({ severity: 'block', values: { state: 'stalled' } }),
    );
  });

  test('a failure on an installed cluster is a risk that can be accepted', async () => {
    const { probe } = await network(`udp dport 8472 ${vxlanFrames}`);
    expect((await probe({ plan: planWith(), cluster: true }))['net.pods']).toMatchObject(
      onBoth({ risk: true, values: { alternative: 'none' } }),
    );
  });

  test('tests a new host against a running flannel before the firewall allows that host', async () => {
    const { a, probe } = await network();
    loadFirewall(a, planWith({}, 1));
    a.must('ip link add flannel.1 up type vxlan id 1 dev eth0 local 10.0.0.11 dstport 8472 nolearning');
    const outcomes = await probe({ plan: planWith(), cluster: true });
    expect(outcomes['net.pods']).toMatchObject(passing);
    expect(outcomes['port.pair']?.filter(({ state }) => state === 'finding')).toEqual([]);
    expect(a.must('ss -Hlnu')).toContain(':8472');
  });

  test('tests a new host that may send UDP only to the VXLAN port', async () => {
    const { a, b, probe } = await network();
    loadFirewall(a, planWith({}, 1));
    b.must(`nft 'add table ip site; add chain ip site out { type filter hook output priority 0; }
add rule ip site out ct state new udp dport != 8472 drop'`);
    expect((await probe({ plan: planWith(), cluster: true }))['net.pods']).toMatchObject(passing);
  });

  test('reports dropped VXLAN from a new host that the firewall doesn’t allow yet', async () => {
    const { a, probe } = await network(`ip saddr 10.0.0.12 udp dport 8472 ${vxlanFrames}`);
    loadFirewall(a, planWith({}, 1));
    expect(await probe({ plan: planWith(), cluster: true })).toMatchObject({
      'net.pods': onBoth({ state: 'finding', values: { state: 'dropped' } }),
      'port.pair': [{ state: 'not-run', values: { what: 'host-firewall' } }, { state: 'passed' }],
    });
  });
});
