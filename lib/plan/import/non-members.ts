import type { Plan, PlanHop, PlanHost } from '../schema';
import type { NotCarriedOver } from './imported';
import type { SecretList } from './secret-list';

/** A host's name and line in the source file. */
export type HostSourcePosition = {
  path: string;
  line: number;
  /** Whether the file states the host's purpose, so that a lack of roles isn't an omission. */
  hasPurpose?: boolean;
};

type Members = {
  plan: Plan;
  /** The removed hosts, which the editor can still add. */
  nonMembers: PlanHost[];
  /** One note per removed host. */
  notes: NotCarriedOver[];
};

const leadsTo = (hop: PlanHop, { address, ssh }: PlanHost) => hop.address === address && hop.port === ssh.port;

/**
 * Removes hosts without a role that are jump hosts or have another purpose, such as load balancers. Other hosts still
 * connect through a removed jump host. A jump host with a role stays, and doesn't connect through itself.
 * @param secrets its credential paths are updated to the new host indices
 */
export function excludeNonMembers(plan: Plan, places: readonly HostSourcePosition[], secrets: SecretList): Members {
  const hosts = plan.hosts.map((host) => reachedDirectly(host));
  const isJumpHost = jumpHostsAmong(hosts);
  // A general server list describes no cluster, so any of its hosts may become a node.
  const hasNodes = hosts.some(({ roles }) => roles.includes('control-plane') || roles.includes('worker'));
  const outside = hosts.filter(
    (host, index) => host.roles.length === 0 && (isJumpHost(host) || (hasNodes && places[index]?.hasPurpose)),
  );
  // If every host is a jump host, they form a cycle: remove none.
  const left = new Set(outside.length === hosts.length ? [] : outside);
  const kept = hosts.filter((host) => !left.has(host));
  const placeOf = new Map(kept.map((host, index) => [host, index]));
  secrets.move((path) => {
    const [, at = '', rest = '', hop] = /^hosts\.(\d+)\.(ssh\.(?:via\.(\d+)\.)?credential)$/.exec(path) ?? [];
    const host = at === '' ? undefined : hosts[Number(at)];
    if (!host) return path;
    const gone = left.has(host) || (hop !== undefined && Number(hop) >= (host.ssh.via?.length ?? 0));
    return gone ? null : `hosts.${placeOf.get(host)}.${rest}`;
  });
  const domainsLeft = new Set([...left].map(({ failureDomain }) => failureDomain));
  for (const { failureDomain } of kept) domainsLeft.delete(failureDomain);
  const notes = hosts.flatMap((host, index): NotCarriedOver[] => {
    const { path, line } = places[index] ?? { path: host.name, line: 1 };
    if (!left.has(host)) return [];
    if (isJumpHost(host)) return [{ path, line, value: '', reason: 'jumpHost' }];
    return [{ path, line, value: path === host.address ? '' : host.address, reason: 'otherPurpose' }];
  });
  const domains = plan.domains.filter(({ name }) => !domainsLeft.has(name));
  return { plan: { ...plan, domains, hosts: kept }, nonMembers: [...left], notes };
}

/** Returns a predicate for whether a host is another host's jump host. */
function jumpHostsAmong(hosts: readonly PlanHost[]): (host: PlanHost) => boolean {
  const machines = Map.groupBy(hosts, ({ address }) => address);
  const hops = hosts.flatMap(({ address, ssh }) => (ssh.via ?? []).filter((hop) => hop.address !== address));
  const addresses = new Set(hops.map(({ address }) => address));
  const doors = new Set(hops.map(({ address, port }) => `${address}:${port}`));
  // Different ports of one address may be different machines.
  return ({ address, ssh }) =>
    doors.has(`${address}:${ssh.port}`) || (machines.get(address)?.length === 1 && addresses.has(address));
}

/** Removes a host from its own jump chain, where file-wide settings may have put it. */
function reachedDirectly(host: PlanHost): PlanHost {
  const { via, ...ssh } = host.ssh;
  const own = via?.findIndex((hop) => leadsTo(hop, host)) ?? -1;
  if (!via || own < 0) return host;
  return { ...host, ssh: own === 0 ? ssh : { ...ssh, via: via.slice(0, own) } };
}
