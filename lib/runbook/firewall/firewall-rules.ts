import { chosenTraits, networkOf } from '@/lib/modules/of-plan';
import type { FactsByHost } from '@/lib/plan/facts';
import {
  adminNetworksOf,
  clusterAddressesOf,
  isAdminKeyword,
  parseNetwork,
  runsSlipway,
} from '@/lib/plan/network/admin-networks';
import { cidrOrNull } from '@/lib/plan/network/cidr';
import { usesHostGw } from '@/lib/plan/network/pod-transport';
import { accessOf, isClosedToPods, type PortAccess } from '@/lib/plan/network/port-access';
import type { Plan, PlanHost } from '@/lib/plan/schema';
import { CompileError } from '../compile-error';

/** Lines for iptables-restore and ip6tables-restore; `firewall.sh` declares the chains. */
export type FirewallRules = { v4: string; v6: string };

type Family = keyof FirewallRules;

const bothFamilies = (lines: (family: Family) => string[]): FirewallRules => ({
  v4: `${[...new Set(lines('v4'))].join('\n')}\n`,
  v6: `${[...new Set(lines('v6'))].join('\n')}\n`,
});

const match = ({ port, to, protocol = 'tcp' }: Pick<PortAccess, 'port' | 'to' | 'protocol'>) =>
  `-p ${protocol} --dport ${port}${to ? `:${to}` : ''}`;

const verdicts: Record<PortAccess['from'], string> = {
  anyone: '-j RETURN',
  admins: '-g SLIPWAY-ADMINS',
  hosts: '-g SLIPWAY-HOSTS',
  localhost: '-j DROP',
};

/** Returns the host's SSH ports. Behind NAT, sshd listens on a different port than the plan specifies. */
export function sshPortsOf(host: PlanHost, facts: FactsByHost): number[] {
  const { ssh, listening = [] } = facts[host.name] ?? {};
  // Ports from 6010 are temporary X11 forwarding listeners.
  const daemon = listening.filter(({ process, port }) => process === 'sshd' && (port < 6010 || port > 6059));
  return [...new Set([ssh?.port ?? host.ssh.port, 22, ...daemon.map(({ port }) => port)])];
}

/** @throws CompileError for invalid networks, which would be inserted verbatim into the firewall rules */
function refuseInvalid({ adminNetworks = [], kubernetes }: Plan): void {
  const index = adminNetworks.findIndex((entry) => !isAdminKeyword(entry) && 'problem' in parseNetwork(entry));
  if (index >= 0)
    throw new CompileError('value-unusable', { path: `adminNetworks.${index}`, found: adminNetworks[index] ?? '' });
  for (const name of ['podCidr', 'serviceCidr'] as const)
    if (!cidrOrNull(kubernetes[name]))
      throw new CompileError('value-unusable', { path: `kubernetes.${name}`, found: kubernetes[name] });
}

/** Returns the interfaces that identify pod traffic. Source addresses aren't used because pods can spoof them. */
function podInterfacesOf(plan: Plan, host: PlanHost, facts: FactsByHost): string[] {
  const uplink = facts[host.name]?.defaultRoute?.interface ?? '';
  const prefixes = (networkOf(plan)?.interfaces ?? []).map((pattern) => pattern.replace('*', ''));
  return prefixes.filter((prefix) => !uplink.startsWith(prefix)).map((prefix) => `${prefix}+`);
}

const closedOn = (plan: Plan, host: PlanHost) => accessOf(plan, host).filter(isClosedToPods).map(match).sort();

/** Rule inputs shared by all hosts. Computed once per install, because it iterates over all hosts. */
export function clusterAccessOf(plan: Plan, facts: FactsByHost) {
  refuseInvalid(plan);
  return {
    admins: adminNetworksOf(plan, facts) ?? [],
    addresses: clusterAddressesOf(plan, facts),
    closedPorts: [...new Set(plan.hosts.flatMap((host) => closedOn(plan, host)))],
  };
}

/**
 * Builds the rules for traffic to the host and for traffic forwarded to pods and Services. Traffic between hosts uses
 * only IPv4.
 */
export function hostRules(
  plan: Plan,
  host: PlanHost,
  facts: FactsByHost,
  { admins, addresses } = clusterAccessOf(plan, facts),
): FirewallRules {
  const { podCidr, serviceCidr } = plan.kubernetes;
  const fromPods = podInterfacesOf(plan, host, facts);
  const established = '-m conntrack --ctstate ESTABLISHED,RELATED -j RETURN';
  // Slipway's own port isn't in the plan, but must remain reachable from the user's browser.
  const others = runsSlipway(plan, host, facts) ? [] : ['tcp', 'udp'].map((each) => `-p ${each} -g SLIPWAY-ADMINS`);
  const chain = (name: string, rules: string[]) => rules.map((rule) => `-A SLIPWAY-${name} ${rule}`);
  return bothFamilies((family) => {
    const onlyV4 = (rules: string[]) => (family === 'v4' ? rules : []);
    return [
      ...chain('INPUT', [
        '-i lo -j RETURN',
        established,
        ...sshPortsOf(host, facts).map((port) => `${match({ port })} -j RETURN`),
        ...fromPods.map((name) => `-i ${name} -g SLIPWAY-PODS`),
        // Without a tunnel, other hosts' pods reach this host's bridge address through the uplink, possibly masqueraded
        // as their host. They must pass both the pod rules and the rules below.
        ...onlyV4(usesHostGw(plan) ? [`-d ${podCidr} -j SLIPWAY-PODS`] : []),
        ...accessOf(plan, host).map((access) => `${match(access)} ${verdicts[access.from]}`),
        // Allow DHCP replies.
        `${match({ protocol: 'udp', port: family === 'v4' ? 68 : 546 })} -j RETURN`,
        ...others,
      ]),
      ...chain('FORWARD', [
        established,
        ...fromPods.map((name) => `-i ${name} -g SLIPWAY-PODS-OUT`),
        // If another machine routed these ranges through a host, its traffic would be masqueraded as that host.
        // NodePort traffic is translated and so still allowed.
        ...onlyV4([
          `-m conntrack --ctorigdst ${serviceCidr} -g SLIPWAY-HOSTS`,
          `! -s ${podCidr} -d ${podCidr} -m conntrack ! --ctstate DNAT -g SLIPWAY-HOSTS`,
        ]),
      ]),
      ...chain('ADMINS', [
        ...admins.filter((each) => each.includes(':') === (family === 'v6')).map((each) => `-s ${each} -j RETURN`),
        '-g SLIPWAY-HOSTS',
      ]),
      ...chain('HOSTS', [...onlyV4(addresses.map((each) => `-s ${each} -j RETURN`)), '-j DROP']),
    ];
  });
}

/**
 * Builds the egress rules for pods. Traffic is dropped on the source host, because other hosts see only that host's
 * address.
 */
export function podRules(
  plan: Plan,
  host: PlanHost,
  facts: FactsByHost,
  { addresses, closedPorts } = clusterAccessOf(plan, facts),
): FirewallRules {
  const outside = chosenTraits(plan).flatMap(({ traits }) => traits.hostOnlyPorts ?? []);
  const { podCidr, serviceCidr } = plan.kubernetes;
  const v4 = [
    // In IPVS mode Service addresses are local.
    `-A SLIPWAY-PODS -d ${serviceCidr} -j RETURN`,
    ...closedOn(plan, host).map((ports) => `-A SLIPWAY-PODS ${ports} -j DROP`),
    `-A SLIPWAY-PODS-OUT -d ${podCidr} -j RETURN`,
    ...outside.map((port) => `-A SLIPWAY-PODS-OUT ${match({ port })} -j DROP`),
    ...closedPorts.map((ports) => `-A SLIPWAY-PODS-OUT ${ports} -g SLIPWAY-TO-HOSTS`),
    ...addresses.map((address) => `-A SLIPWAY-TO-HOSTS -d ${address} -j DROP`),
  ];
  // The pod network is IPv4 only, but pods still get link-local addresses, which NetworkPolicy doesn't cover.
  const v6 = ['-A SLIPWAY-PODS -j DROP', '-A SLIPWAY-PODS-OUT -j DROP'];
  return bothFamilies((family) => (family === 'v4' ? v4 : v6));
}
