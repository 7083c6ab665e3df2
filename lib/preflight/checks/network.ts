import { secondaryVrrpAddresses } from '@/lib/modules/entry/of-plan';
import { onExistingCluster, rainbondOf } from '@/lib/modules/of-plan';
import { networkOf, overlaps } from '@/lib/plan/network/cidr';
import { type HostPort, isNode, nodePorts, portsOf } from '@/lib/plan/network/host-ports';
import { parseIpv4 } from '@/lib/plan/network/ipv4';
import { internalAddressOf, type PlanHost } from '@/lib/plan/schema';
import {
  type CheckContext,
  type CompareCheck,
  finding,
  type HostCheck,
  notRun,
  passed,
  type Reading,
  unreadable,
} from '../check';
import { checkScript } from '../host-script';
import { everyHost } from './applies';
import { hasInstallStarted, owned, ownsEarlyServices } from './ownership';

type NicAddress = { nic: string; address: string; prefix: number };

/**
 * Parses lines such as `2: eth0 inet 10.0.0.11/24 brd 10.0.0.255 scope global eth0`. Point-to-point addresses have no
 * prefix length.
 */
function parseAddresses(text: string): NicAddress[] {
  return text.split('\n').flatMap((line) => {
    const [, nic = '', address = '', prefix = '32'] =
      /^\d+:\s+(\S+)\s+inet (\d+(?:\.\d+){3})(?:\/(\d+))?\s/.exec(`${line} `) ?? [];
    return nic ? [{ nic: nic.replace(/@.*/, ''), address, prefix: Number(prefix) }] : [];
  });
}

const byHandAddresses = 'ip -o -4 addr show';
const addressScript = 'see_addresses; printf "%s\\n" "$addresses"';
const common = { kind: 'host', group: 'network', section: 'hosts', tools: ['ip'] } as const;

const nicIp: HostCheck = {
  ...common,
  id: 'nic.ip',
  source: 'kubelet --node-ip; KubeKey, Kubespray',
  appliesTo: everyHost,
  byHand: () => byHandAddresses,
  script: () => addressScript,
  judge: (reading, _context, host) => {
    const all = parseAddresses(reading.stdout);
    if (all.length === 0) return unreadable(reading);
    const wanted = internalAddressOf(host);
    const nic = all.find(({ address }) => address === wanted)?.nic ?? '';
    const others = all.filter(({ address }) => !address.startsWith('127.'));
    const values = { address: wanted, nic, found: others.map(({ address }) => address).join(', ') };
    return nic ? passed(values) : finding('block', values, reading.stdout.trim());
  },
};

/** Only warns, because a DHCP reservation, as is usual in clouds, can't be detected from the host. */
const nicStatic: HostCheck = {
  ...common,
  id: 'nic.static',
  source: 'etcd peer URLs and certificates; kubernetes/kubeadm #3299',
  appliesTo: everyHost,
  byHand: () => `${byHandAddresses} dynamic`,
  script: () => addressScript,
  judge: (reading, { plan, facts }, host) => {
    const address = internalAddressOf(host);
    const lineOf = (wanted: string) =>
      reading.stdout.split('\n').find((each) => parseAddresses(each)[0]?.address === wanted) ?? '';
    if (!lineOf(address)) return notRun('depends', { check: 'nic.ip' });
    const leased = [address, ...secondaryVrrpAddresses(plan, host, facts)].find((each) =>
      /\sdynamic\s|\bvalid_lft \d/.test(lineOf(each)),
    );
    return leased
      ? finding('warn', { address: leased, leased: 'yes' }, lineOf(leased))
      : passed({ address, leased: 'no' });
  },
};

/** Virtual interfaces, which the leftover checks cover. */
const virtual = /^(lo|docker|br-|cni|flannel|cali|tunl|vxlan|cilium|lxc|veth|virbr|kube|nodelocaldns)/;
const subnetOf = ({ address, prefix }: NicAddress) => networkOf(parseIpv4(address) ?? 0, prefix);

const nicOverlap: HostCheck = {
  ...common,
  id: 'nic.overlap',
  source: 'Assisted Installer non-overlapping-subnets',
  appliesTo: everyHost,
  byHand: () => 'ip -4 route show scope link',
  script: () => addressScript,
  judge: (reading) => {
    const all = parseAddresses(reading.stdout);
    if (all.length === 0) return unreadable(reading);
    // Ignore /32 addresses, such as VIPs and routed host addresses, which don't define a subnet.
    const real = all.filter(({ nic, prefix }) => !virtual.test(nic) && prefix < 32);
    const pairs = real.flatMap((a, index) =>
      real
        .slice(index + 1)
        .filter((b) => b.nic !== a.nic && overlaps(subnetOf(a), subnetOf(b)))
        .map((b) => ({ a, b })),
    );
    const [first] = pairs;
    const nics = new Set(real.map(({ nic }) => nic)).size;
    const text = ({ address, prefix }: NicAddress) => `${address}/${prefix}`;
    if (!first) return passed({ nics, pairs: pairs.length, one: '', other: '', first: '', second: '' });
    const { a, b } = first;
    return finding(
      'risk',
      { nics, pairs: pairs.length, one: a.nic, first: text(a), other: b.nic, second: text(b) },
      pairs.map((pair) => `${pair.a.nic} ${text(pair.a)} - ${pair.b.nic} ${text(pair.b)}`).join('\n'),
    );
  },
};

const defaultRoute: HostCheck = {
  ...common,
  id: 'route.default',
  source: 'kubeadm, RKE2: the node address is chosen by the default route; Assisted Installer has-default-route',
  appliesTo: everyHost,
  byHand: () => 'ip -4 route show default',
  replaces: ['plan.host.route'],
  // The end marker distinguishes an empty route list from a failed command.
  script: () => 'see_routes && { printf "%s" "$routes"; echo end; }',
  judge: (reading) => {
    const lines = reading.stdout.trim().split('\n');
    if (lines.pop() !== 'end') return unreadable(reading);
    const routes = lines.flatMap((line) => {
      const dev = /^default\b.*\bdev (\S+)/.exec(line)?.[1];
      return dev ? [{ dev, via: /\bvia (\S+)/.exec(line)?.[1] ?? '' }] : [];
    });
    const [route] = routes;
    return route
      ? passed({ routes: routes.length, nic: route.dev, via: route.via })
      : finding('block', { routes: 0, nic: '', via: '' });
  },
};

export type Listener = {
  protocol: 'tcp' | 'udp';
  address: string;
  port: number;
  process: string;
  pid: number;
  unit: string;
  /** Whether the process is in a kubepods cgroup. */
  inPod: boolean;
};

/**
 * Parses `ss -H -lntup` output followed by `unit PID CGROUP` lines. Reads only the local port, as a number, so 16443
 * doesn't match 6443.
 */
export function parseListeners(text: string): Listener[] {
  const units = new Map<number, { unit: string; inPod: boolean }>();
  for (const [, pid = '', cgroup = ''] of text.matchAll(/^unit (\d+) (.*)$/gm)) {
    // Use the innermost systemd service or scope.
    const unit = cgroup.split('/').findLast((part) => /\.(service|scope)$/.test(part)) ?? '';
    units.set(Number(pid), { unit, inPod: /\/kubepods(\.slice)?\//.test(cgroup) });
  }
  return text.split('\n').flatMap((line): Listener[] => {
    const [protocol, state, , , local = ''] = line.trim().split(/\s+/);
    if ((protocol !== 'tcp' && protocol !== 'udp') || (state !== 'LISTEN' && state !== 'UNCONN')) return [];
    const colon = local.lastIndexOf(':');
    const port = Number(local.slice(colon + 1));
    if (!Number.isInteger(port) || port === 0) return [];
    const [, process = '', pid = '0'] = /users:\(\("([^"]*)",pid=(\d+)/.exec(line) ?? [];
    const { unit, inPod } = units.get(Number(pid)) ?? { unit: '', inPod: false };
    return [{ protocol, address: local.slice(0, colon), port, process, pid: Number(pid), unit, inPod }];
  });
}

/** Process name of the probes' temporary listeners (probes/prober). */
const ours = 'slipway-probe';

/**
 * Ports that must be free. Excludes those that an existing cluster already uses, and includes a gateway's private
 * ports.
 */
function needed(context: CheckContext, host: PlanHost): HostPort[] {
  const { plan } = context;
  const ports = portsOf(plan, host).filter(
    ({ use }) => !onExistingCluster(plan) || use === 'gateway' || use === 'nfs' || use === 'mysql',
  );
  const { gatewayPorts = [] } = host.roles.includes('gateway') ? rainbondOf(plan) : {};
  const more = gatewayPorts.filter(({ port }) => !ports.some((each) => each.port === port));
  // A conflict with one node's agent must not block later installs of a running cluster.
  const { agentPorts = [] } = isNode(host) && !hasInstallStarted(context, host) ? rainbondOf(plan) : {};
  return [
    ...ports,
    ...more.map(({ port }): HostPort => ({ port, protocol: 'tcp', use: 'gateway' })),
    ...agentPorts.map((each) => ({ ...each, use: 'agent' })),
  ];
}

/** Slipway's services that may start before the host joins. */
const earlyUnit = /^slipway-(nfs-receive|balancer@\w+)\.service$/;

/**
 * Listeners expected on a host installed from this plan: kubelet, pods, the standby NFS server, the load balancer and
 * the kernel's VXLAN socket.
 */
const ofCluster = ({ inPod, unit, process, use }: Listener & { use: string }) =>
  inPod || unit === 'kubelet.service' || earlyUnit.test(unit) || (use === 'pods' && process === '');

const localFree: HostCheck = {
  ...common,
  id: 'port.local.free',
  source: 'Kubernetes “Ports and Protocols”; kube-apiserver --service-node-port-range=30000-32767',
  tools: ['ss'],
  replaces: ['plan.host.port'],
  appliesTo: (context, host) => needed(context, host).length > 0,
  byHand: (context, host) =>
    `ss -lntup | grep -E ':(${needed(context, host)
      .map(({ port }) => port)
      .join('|')}) '`,
  script: () => checkScript('port.local.free.sh'),
  judge: (reading, context, host) => judgeListeners(reading, context, host),
};

/** `shared` units run more than the listener, so the finding must not advise disabling them. */
function unitKindOf(unit: string): 'yes' | 'shared' | 'no' {
  if (unit === '') return 'no';
  return /\.scope$|^(sshd?|user|docker|containerd|crond?|rc-local|supervisord?)[.@]/.test(unit) ? 'shared' : 'yes';
}

function judgeListeners(reading: Reading, context: CheckContext, host: PlanHost) {
  if (!/^end$/m.test(reading.stdout)) return unreadable(reading);
  const listeners = parseListeners(reading.stdout).filter(({ process }) => process !== ours);
  const ports = needed(context, host);
  const taken = ports.flatMap(({ port, protocol, use }) => {
    const holder = listeners.find((one) => one.port === port && one.protocol === protocol);
    // A running kernel NFS server is not a conflict: the install adds an export to it.
    return holder && !(use === 'nfs' && holder.process === '') ? [{ ...holder, use }] : [];
  });
  const inRange = ports.some(({ use }) => use === 'proxy')
    ? listeners
        .filter(({ port }) => port >= nodePorts.from && port <= nodePorts.to)
        .map((one) => ({ ...one, use: 'nodePort' }))
    : [];
  const began = hasInstallStarted(context, host);
  // Nodes of an existing cluster have no owner marker. There, node.ports reports other pods on the gateway's ports.
  const own = owned(context, host, reading.stdout) === 'plan' || (began && onExistingCluster(context.plan));
  const early = ownsEarlyServices(context, host, reading.stdout);
  const others = (some: typeof taken) =>
    some.filter((one) => !(own ? ofCluster(one) : early && earlyUnit.test(one.unit)));
  const all = [...others(taken), ...others(inRange)];
  const [first] = all;
  const values = { needed: ports.length, taken: all.length, own: taken.length - others(taken).length };
  const stopped = ports.some(({ port }) => port === 80) && /^stopped (\S+)$/m.exec(reading.stdout)?.[1];
  if (stopped && others(taken).length === 0)
    return finding('warn', {
      ...values,
      listener: '80/tcp',
      process: '',
      unit: stopped,
      inUnit: 'stopped',
      use: 'gateway',
    });
  if (!first) return passed({ ...values, listener: '', process: '', unit: '', inUnit: 'no', use: '' });
  const { port, protocol, process, unit, use } = first;
  const listener = `${port}/${protocol}`;
  // A socket without a process belongs to the kernel (VXLAN, NFS). A used NodePort only warns, because it affects no
  // other port.
  return finding(
    others(taken).length > 0 ? 'block' : 'warn',
    { ...values, listener, process: process || 'kernel', unit, inUnit: unitKindOf(unit), use },
    all
      .map((one) => `${one.address}:${one.port}/${one.protocol} ${one.process || 'kernel'} ${one.unit}`.trim())
      .join('\n'),
  );
}

export const networkChecks: (HostCheck | CompareCheck)[] = [nicIp, nicStatic, nicOverlap, defaultRoute, localFree];
