import { type Vip, vipsForHost } from '@/lib/modules/entry/of-plan';
import { installsNetwork } from '@/lib/modules/of-plan';
import { isNode } from '@/lib/plan/network/host-ports';
import { podTransportOf } from '@/lib/plan/network/pod-transport';
import { findVipLink } from '@/lib/plan/network/vip-link';
import { setPodTransport } from '@/lib/plan/rules/pod-transport';
import { internalAddressOf, type PlanHost } from '@/lib/plan/schema';
import { quote } from '@/lib/text/quote';
import type { CheckContext, ProbeCheck } from '../../check';
import { portsBetween, requiredInboundPorts } from './pairs';

const severalHosts = ({ plan }: CheckContext): boolean => plan.hosts.length > 1;
/** A peer address for the manual command. */
const peerOf = ({ plan }: CheckContext, host: PlanHost): string => {
  const peer = plan.hosts.find((one) => one.name !== host.name);
  return quote(peer ? internalAddressOf(peer) : '127.0.0.1');
};
const between = { kind: 'probe', group: 'network', section: 'hosts', appliesTo: severalHosts } as const;
const carriesVip = ({ plan }: CheckContext, host: PlanHost): boolean => vipsForHost(plan, host).length > 0;
const ofVip = { kind: 'probe', group: 'services', service: 'vip', section: 'entry', appliesTo: carriesVip } as const;

export const matrixCheck: ProbeCheck = {
  ...between,
  id: 'net.matrix',
  source: 'Assisted Installer belongs-to-majority-group',
  byHand: (context, host) => `ping -c 3 ${peerOf(context, host)}`,
};

export const latencyCheck: ProbeCheck = {
  ...between,
  id: 'net.latency',
  source:
    'Assisted Installer: average ≤ 100 ms between control planes, ≤ 1000 ms to workers; etcd heartbeat-interval 100 ms',
  byHand: (context, host) => `ping -c 20 -i 0.2 ${peerOf(context, host)}`,
};

export const lossCheck: ProbeCheck = {
  ...between,
  id: 'net.loss',
  source: 'Assisted Installer: 0 % between control planes, ≤ 10 % to workers',
  byHand: (context, host) => `ping -c 100 -i 0.05 ${peerOf(context, host)}`,
};

export const mtuCheck: ProbeCheck = {
  ...between,
  id: 'net.mtu',
  source: 'Assisted Installer mtu-valid; VXLAN overhead 50 bytes (RFC 7348)',
  // 1500 minus 28 bytes of IPv4 and ICMP headers.
  byHand: (context, host) => `ping -c 3 -M do -s 1472 ${peerOf(context, host)}`,
};

export const podTrafficCheck: ProbeCheck = {
  ...between,
  id: 'net.pods',
  section: 'kubernetes',
  source: 'flannel “Backends”; RFC 7348',
  appliesTo: ({ plan }, host) => installsNetwork(plan) && isNode(host) && plan.hosts.filter(isNode).length > 1,
  byHand: ({ plan }) => {
    const transport = podTransportOf(plan);
    const filter = transport === 'host-gw' ? `net ${quote(plan.kubernetes.podCidr)}` : `udp port ${transport}`;
    return `# on both hosts, while preflight runs\ntcpdump -vni any ${filter}`;
  },
  planFix: (results) => {
    for (const { alternative: backend, alternativePort } of results)
      if (backend === 'vxlan' || backend === 'hostGw')
        return setPodTransport.offer({ backend, port: Number(alternativePort) });
    return null;
  },
};

export const bandwidthCheck: ProbeCheck = {
  ...between,
  id: 'net.bandwidth',
  source: 'TiUP, Harvester: 1 Gbit/s',
  byHand: (context, host) => `iperf3 -t 3 -c ${peerOf(context, host)}`,
};

export const portPairCheck: ProbeCheck = {
  ...between,
  id: 'port.pair',
  source:
    'Kubernetes “Ports and Protocols”; Rainbond gateway 80, 443, 6060, 7070, 8443; Calico “Network requirements” (BGP 179)',
  appliesTo: ({ plan }, host) => requiredInboundPorts(plan, host).length > 0,
  byHand: ({ plan }, host) => {
    const from = plan.hosts.find((one) => portsBetween(plan, one, host).length > 0) ?? host;
    const [port] = portsBetween(plan, from, host).filter(({ protocol }) => protocol === 'tcp');
    const on = from.name.replace(/\s+/g, ' ');
    return `# on ${on}\ntimeout 4 bash -c '< /dev/tcp/$0/${port?.port ?? 10250}' ${quote(internalAddressOf(host))} && echo open`;
  },
};

export const skewCheck: ProbeCheck = {
  ...between,
  id: 'time.skew',
  group: 'time',
  source: 'sealos ± 5 s, KubeClipper 5 s, k0sctl 30 s',
  // The plan rule measures skew over SSH.
  replaces: ['plan.time.skew'],
  byHand: (context, host) => `date +%s.%N; ssh ${peerOf(context, host)} date +%s.%N; date +%s.%N`,
};

export const collisionCheck: ProbeCheck = {
  ...between,
  id: 'ip.collision',
  source: 'RFC 5227; Assisted Installer no-ip-collisions-in-network',
  appliesTo: () => true,
  byHand: (_context, host) => `arping -D -c 3 -I eth0 ${quote(internalAddressOf(host))}`,
};

const deviceOf = (vip: Vip, host: PlanHost, facts: CheckContext['facts']): string =>
  quote(vip.interface || findVipLink(vip, internalAddressOf(host), facts[host.name]?.addresses)?.interface || 'eth0');

export const vipFreeCheck: ProbeCheck = {
  ...ofVip,
  id: 'vip.free',
  source: 'RFC 5227, 2.1.1; Assisted Installer api-vips-valid',
  byHand: ({ plan, facts }, host) =>
    vipsForHost(plan, host)
      .map(({ vip }) => `arping -D -c 3 -I ${deviceOf(vip, host, facts)} ${quote(vip.address)}`)
      .join('\n'),
};

export const vrrpCheck: ProbeCheck = {
  ...ofVip,
  id: 'vip.vrrp',
  source: 'RFC 5798, 5.1.1.4: IP protocol 112',
  appliesTo: ({ plan }, host) =>
    vipsForHost(plan, host).some(({ entry }) =>
      plan.hosts.some(
        (other) => other.name !== host.name && vipsForHost(plan, other).some((each) => each.entry === entry),
      ),
    ),
  byHand: ({ plan, facts }, host) => {
    const commands = vipsForHost(plan, host).flatMap(({ vip }) => {
      const peer = plan.hosts.find(
        (other) => other.name !== host.name && vipsForHost(plan, other).some((each) => each.vip === vip),
      );
      if (!peer) return [];
      const link = findVipLink(vip, internalAddressOf(peer), facts[peer.name]?.addresses);
      return [`echo hello | socat -u - IP4-SENDTO:${quote(link?.address ?? internalAddressOf(peer))}:112`];
    });
    return ['# on the other host: socat -u IP4-RECV:112 -', ...new Set(commands)].join('\n');
  },
};

export const deliveryCheck: ProbeCheck = {
  ...ofVip,
  id: 'vip.delivery',
  source: 'easzlab/kubeasz #486',
  appliesTo: (context, host) => severalHosts(context) && carriesVip(context, host),
  byHand: ({ plan, facts }, host) =>
    vipsForHost(plan, host)
      .map(
        ({ vip }) =>
          `# ping it from another host within the minute\nip address add ${quote(`${vip.address}/32`)} dev ${deviceOf(vip, host, facts)} valid_lft 60 preferred_lft 60`,
      )
      .join('\n'),
};

export const vridCheck: ProbeCheck = {
  ...ofVip,
  id: 'vip.vrid',
  source: 'RFC 5798, 5.2.3; openshift/installer #2966',
  byHand: ({ plan, facts }, host) =>
    vipsForHost(plan, host)
      .map(
        ({ vip }) => `timeout 4 tcpdump -ni ${deviceOf(vip, host, facts)} vrrp and 'ip[21] = ${vip.virtualRouterId}'`,
      )
      .join('\n'),
};
