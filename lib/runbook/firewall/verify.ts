import { isExternalBalancer } from '@/lib/modules/entry/of-plan';
import { adminNetworksOf, admits } from '@/lib/plan/network/admin-networks';
import { accessOf, isClosedToPods, type PortAccess, privateNamespacesOf } from '@/lib/plan/network/port-access';
import { consoleTlsOf } from '@/lib/plan/rainbond/console-tls';
import { hostsWithRole, internalAddressOf, type Plan, type PlanHost } from '@/lib/plan/schema';
import { quote } from '@/lib/text/quote';
import { scriptFile } from '@/lib/text/script-file';
import type { Step, StepFile } from '../runbook';
import { sha256 } from '../sha256';
import { file, stampPath, step, stepId } from '../step';
import { type FirewallHost, firewallFolder } from './firewall';
import { sshPortsOf } from './firewall-rules';

/** Documentation and benchmark ranges (RFC 5737, RFC 2544). */
const testNetworks = ['192.0.2', '198.51.100', '203.0.113', '198.18.0'];

const tcpPorts = (plan: Plan, host: PlanHost, wanted: (access: PortAccess) => boolean): number[] =>
  accessOf(plan, host).flatMap((access) => (access.protocol !== 'udp' && wanted(access) ? [access.port] : []));

const targets = (host: PlanHost, ports: number[]) => ports.map((port) => `${internalAddressOf(host)}:${port}`);

/**
 * Builds a verification step that reruns only if its script, the firewall rules or the output of `state` changed.
 *
 * @param state a Bash command that prints additional inputs
 */
function test(action: string, host: string, needs: string[], act: string, state = ':', files: StepFile[] = []): Step {
  const key = `key() { { echo ${sha256(act)}; cat ${firewallFolder}/*.v[46] || true; ${state} || true; } 2>/dev/null | sha256sum; }`;
  const passed = `[ "$(key)" = "$(cat ${stampPath(action)} 2>/dev/null)" ]`;
  return step({
    action,
    host,
    phase: 'verify',
    needs,
    files,
    observe: `${key}\n${passed} || exit 1`,
    act: `${key}\n${act}\nmkdir -p /var/lib/slipway/stamps\nkey > ${stampPath(action)}`,
    verify: `${key}
${passed} || { echo 'The current rules have not passed the connectivity test' >&2; exit 1; }
echo 'Private ports are closed, and public ones are open'`,
    deadlineSeconds: { act: 420 },
    estimateSeconds: 6,
  });
}

/** Tests the firewall from outside the admin networks, and the next host's localhost-only ports from this host. */
export function verifyFirewall({ plan, facts, host, cluster }: FirewallHost, needs: string[]): Step {
  const admins = cluster?.admins ?? adminNetworksOf(plan, facts) ?? [];
  const own = facts[host.name]?.addresses ?? [];
  const taken = [
    ...admins,
    ...own.flatMap(({ address, prefix }) => (address.includes(':') ? [] : `${address}/${prefix}`)),
  ];
  const next = plan.hosts[(plan.hosts.indexOf(host) + 1) % plan.hosts.length] ?? host;
  const local = next === host ? [] : tcpPorts(plan, next, ({ from }) => from === 'localhost');
  const ssh = sshPortsOf(host, facts);
  const script = scriptFile('lib/runbook/firewall/from-outside.sh', {
    address: internalAddressOf(host),
    network: testNetworks.find((each) => !admits(taken, `${each}.2`)) ?? '',
    // Exclude NodePorts, which kube-proxy forwards to pods that may not respond.
    public: [...ssh, ...tcpPorts(plan, host, ({ from, to }) => from === 'anyone' && !to)].join(' '),
    private: tcpPorts(plan, host, ({ from, port }) => from !== 'anyone' && !ssh.includes(port)).join(' '),
    local_only: targets(next, local).join(' '),
    reachable: targets(next, local.length > 0 ? [10250] : []).join(' '),
  });
  return test('verify-firewall', host.name, needs, script);
}

const neighbourPort = 8081;
type Relay = { port: number; address: string };

/** Targets the endpoint and two gateways, so that at least one gateway is remote from the test pod. */
function consoleRelays(plan: Plan): Relay[] {
  const { application } = plan.entry;
  const gateways = hostsWithRole(plan, 'gateway').slice(0, 2).map(internalAddressOf);
  const addresses = new Set([...gateways, ...(application.kind === 'none' ? [] : [application.address])]);
  return [...addresses].map((address, index) => ({ port: 4430 + index, address }));
}

/**
 * Builds the test pods. `client` simulates an application. `neighbour` and `host` provide IPv6 targets and confirm that
 * those targets respond.
 */
function pods(image: string, relays: Relay[]): string {
  const serve = (port: number, program: string) => `while :; do nc -l -p ${port} -e ${program} || sleep 1; done & `;
  const servers = {
    // Alpine's nc keeps the client waiting when the server closes the connection.
    client: relays.map(({ port, address }) => serve(port, `timeout 15 nc -w 8 ${quote(address)} 443`)).join(''),
    neighbour: serve(neighbourPort, 'true'),
    host: '',
  };
  const daemonSets = Object.entries(servers).map(
    ([app, script]) => `---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: ${app}, namespace: slipway-verify-closed}
spec:
  selector: {matchLabels: {app: ${app}}}
  template:
    metadata: {labels: {app: ${app}}}
    spec:
      hostNetwork: ${app === 'host'}
      terminationGracePeriodSeconds: 0
      automountServiceAccountToken: false
      tolerations: [{operator: Exists}]
      containers:
      - {name: ${app}, image: ${JSON.stringify(image)}, imagePullPolicy: IfNotPresent, command: [sh, -c, ${JSON.stringify(`${script}sleep 3600`)}]}
`,
  );
  return `apiVersion: v1
kind: Namespace
metadata: {name: slipway-verify-closed, labels: {pod-security.kubernetes.io/enforce: privileged}}
${daemonSets.join('')}`;
}

type Nodes = { plan: Plan; first: { name: string }; hosts: readonly { name: string }[] };

export function verifyIsolation({ plan, first, hosts }: Nodes, probeImage: string, needs: string[]): Step {
  const tls = consoleTlsOf(plan);
  const relays = tls ? consoleRelays(plan) : [];
  const manifest = '/run/slipway/verify-isolation/pods.yaml';
  const closed = plan.hosts.flatMap((host) => targets(host, tcpPorts(plan, host, isClosedToPods)));
  const portOf = (target: string) => target.split(':')[1];
  // Test two hosts per port, so that at least one is remote from the test pod.
  const sample = closed.filter((each) => closed.filter((other) => portOf(other) === portOf(each)).indexOf(each) < 2);
  const script = scriptFile('lib/runbook/firewall/from-pods.sh', {
    manifest,
    count: hosts.length,
    ports: sample.join(' '),
    neighbour_port: neighbourPort,
    domain: tls?.domain ?? '',
    relays: relays.map(({ port, address }) => `${port}=${address}`).join(' '),
    balancer: isExternalBalancer(plan.entry.application) ? plan.entry.application.address : '',
    services: privateNamespacesOf(plan)
      .flatMap(({ name, services }) => services.map((service) => `${name}/${service}`))
      .join(' '),
  });
  const state = `kubectl get nodes,networkpolicies -A -o 'jsonpath={range .items[*]}{.metadata.uid} {.metadata.generation} {end}'`;
  const route = tls ? [stepId('rainbond-console-https', first)] : [];
  return test('verify-isolation', first.name, [...needs, ...route], script, state, [
    file(manifest, '0600', pods(probeImage, relays)),
  ]);
}
