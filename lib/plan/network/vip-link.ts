import { contains, networkOf } from './cidr';
import { parseIpv4 } from './ipv4';

/** The interface that carries a virtual IP, and the host's own address there, which VRRP uses. */
export type VipLink = { interface: string; address: string };

export function sameSubnet(a: string, b: string, prefix: number): boolean {
  const [one, other] = [parseIpv4(a), parseIpv4(b)];
  return one !== null && other !== null && contains(networkOf(one, prefix), other);
}

/**
 * Finds a host's interface in the virtual IP's subnet: the configured one, else that of the internal address, else the
 * one with the longest prefix. Returns null if there is none.
 */
export function findVipLink(
  vip: { address: string; interface: string },
  internalAddress: string,
  addresses: readonly (VipLink & { prefix: number })[] = [],
): VipLink | null {
  const candidates = addresses
    .filter((each) => each.address !== vip.address && sameSubnet(each.address, vip.address, each.prefix))
    .filter((each) => vip.interface === '' || each.interface === vip.interface)
    .sort((a, b) => b.prefix - a.prefix);
  const internal = addresses.find(({ address }) => address === internalAddress);
  return (candidates.some((each) => each.interface === internal?.interface) ? internal : candidates[0]) ?? null;
}
