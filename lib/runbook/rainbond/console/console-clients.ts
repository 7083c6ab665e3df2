import { isExternalBalancer } from '@/lib/modules/entry/of-plan';
import { adminNetworksOf, clusterAddressesOf, parseNetwork } from '@/lib/plan/network/admin-networks';
import { cidrOrNull, formatCidr, subtract } from '@/lib/plan/network/cidr';
import { clusterKeyword, webhookNetworksOf, webhookNetworksPath } from '@/lib/plan/rainbond/webhooks';
import { CompileError } from '../../compile-error';
import type { RainbondTarget } from '../target';

/**
 * Returns the networks allowed to use the Rainbond console's HTTPS route. Cluster addresses are removed from the admin
 * networks, because pod traffic to other hosts is masqueraded. Loopback is allowed for install verification. IPv6 needs
 * no exclusions, because the firewall drops IPv6 traffic from pods.
 */
export function consoleClientsOf({ plan, facts, nodes }: RainbondTarget, others: string[] = []): string[] {
  const listed = [...(adminNetworksOf(plan, facts) ?? []), ...others];
  const { application } = plan.entry;
  // A load balancer that hides clients' addresses and restricts access itself must be listed explicitly.
  const balancer =
    isExternalBalancer(application) && listed.includes(`${application.address}/32`) ? application.address : null;
  const addresses = [
    ...clusterAddressesOf(plan, facts).filter((address) => address !== balancer),
    ...nodes.flatMap(({ internalIP, externalIP }) => [internalIP, externalIP]),
  ];
  const { podCidr, serviceCidr } = plan.kubernetes;
  const cluster = [podCidr, serviceCidr, ...addresses.map((each) => `${each}/32`)].flatMap(
    (each) => cidrOrNull(each) ?? [],
  );
  const clients = listed.flatMap((network) => {
    const range = cidrOrNull(network);
    return range ? subtract(range, cluster).map(formatCidr) : network;
  });
  return [...new Set(['127.0.0.1/32', ...clients])];
}

/**
 * Returns the networks allowed to call the Rainbond console's webhooks: its regular clients and the webhook networks.
 *
 * @throws CompileError for a network that fails plan validation
 */
export function webhookClientsOf(target: RainbondTarget): string[] {
  const { plan, facts, nodes } = target;
  const entries = webhookNetworksOf(plan);
  const networkOf = (found: string, path = webhookNetworksPath) => {
    const parsed = parseNetwork(found);
    if ('problem' in parsed) throw new CompileError('value-unusable', { path, found });
    return parsed.network;
  };
  const networks = entries.filter((entry) => entry !== clusterKeyword).map((entry) => networkOf(entry));
  const clients = consoleClientsOf(target, networks);
  if (!entries.includes(clusterKeyword)) return clients;
  // A load balancer's address can hide any client.
  const balancers = Object.values(plan.entry).flatMap((entry) => (isExternalBalancer(entry) ? [entry.address] : []));
  const hosts = [...clusterAddressesOf(plan, facts), ...nodes.map(({ internalIP }) => internalIP)]
    .filter((address) => !balancers.includes(address))
    .map((address) => networkOf(address, 'hosts.address'));
  return [...new Set([...clients, ...hosts, networkOf(plan.kubernetes.podCidr, 'kubernetes.podCidr')])];
}
