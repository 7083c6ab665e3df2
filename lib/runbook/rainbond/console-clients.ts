import { isOutside } from '@/lib/modules/entry/of-plan';
import { adminNetworksOf, clusterAddressesOf } from '@/lib/plan/network/admin-networks';
import { cidrOrNull, formatCidr, subtract } from '@/lib/plan/network/cidr';
import type { RainbondTarget } from './target';

/**
 * The networks that may use the console's HTTPS route: the admin networks without the cluster itself, because a pod's connection to
 * another host has its own host's address. Loopback is for the install's test. IPv6 needs no exceptions: the firewall drops it from pods.
 */
export function consoleClientsOf({ plan, facts, nodes }: RainbondTarget): string[] {
  const admins = adminNetworksOf(plan, facts) ?? [];
  const { application } = plan.entry;
  // A load balancer that hides clients' addresses and restricts access itself must be listed explicitly.
  const balancer = isOutside(application) && admins.includes(`${application.address}/32`) ? application.address : null;
  const addresses = [
    ...clusterAddressesOf(plan, facts).filter((address) => address !== balancer),
    ...nodes.flatMap(({ internalIP, externalIP }) => [internalIP, externalIP]),
  ];
  const { podCidr, serviceCidr } = plan.kubernetes;
  const cluster = [podCidr, serviceCidr, ...addresses.map((each) => `${each}/32`)].flatMap(
    (each) => cidrOrNull(each) ?? [],
  );
  const clients = admins.flatMap((network) => {
    const range = cidrOrNull(network);
    return range ? subtract(range, cluster).map(formatCidr) : network;
  });
  return [...new Set(['127.0.0.1/32', ...clients])];
}
