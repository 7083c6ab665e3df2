import { rolesInUse } from '@/lib/modules/of-plan';
import { assignRoles } from '../hosts/assign-roles';
import { etcdLayout, isDedicatedEtcdHost } from '../kubernetes/etcd-layout';
import { hostsWithRole, type Plan, type PlanHost, roles, serviceRoles } from '../schema';
import { spread } from './spread';

type AnyRole = PlanHost['roles'][number];

/** The fewest hosts that keep a quorum when one fails. */
export const redundantHosts = 3;

/**
 * Adds the roles that Rainbond needs and, from three hosts, those that tolerate a host failure. A role is removed only
 * where it would do harm, such as a fourth etcd member.
 */
export function completeRoles(given: Plan): Plan {
  const plan = given.hosts.some((host) => host.roles.length > 0) ? given : assignRoles(given, {}).plan;
  const etcdHosts = dedicatedEtcdHosts(plan);
  const nodes = plan.hosts.filter((host) => !etcdHosts.includes(host));
  const wanted = nodes.length >= redundantHosts ? redundantHosts : 1;
  const having = (role: AnyRole) => hostsWithRole(plan, role);

  const promotionRank = (host: PlanHost) => (host.roles.includes('etcd') ? -1 : host.roles.length);
  const candidates = spread(nodes, wanted, promotionRank, having('control-plane'));
  const controlPlanes = etcdHosts.length > 0 ? candidates : oddNumberOf(candidates);
  const isIdle = (host: PlanHost) =>
    !controlPlanes.includes(host) && host.roles.every((role) => ['control-plane', 'etcd', 'mysql'].includes(role));
  const isBuildingControlPlane = (host: PlanHost) => controlPlanes.includes(host) && host.roles.includes('build');
  const workers = spread(
    nodes,
    wanted,
    (host) => Number(controlPlanes.includes(host)),
    // Builders mount a shared volume, which a tainted control plane can't.
    nodes.filter((host) => host.roles.includes('worker') || isBuildingControlPlane(host) || isIdle(host)),
  );
  // These roles have no quorum, so two hosts are enough.
  const redundant = (role: AnyRole, pool: PlanHost[]) =>
    having(role).length > 1 ? having(role) : spread(pool, wanted, () => 0, having(role));
  const groupSize = rolesInUse(plan, 'database').find(({ role }) => role === 'mysql')?.hosts ?? 0;
  const members = spread(having('mysql'), groupSize, () => 0);

  const chosen: Partial<Record<AnyRole, PlanHost[]>> = {
    'control-plane': controlPlanes,
    etcd: etcdHosts.length > 0 ? etcdHosts : controlPlanes,
    worker: workers,
    gateway: redundant('gateway', plan.entry.api.kind === 'application-entry' ? controlPlanes : workers),
    // Smaller plans have local storage, where a second builder wouldn't find uploaded archives.
    build: wanted > 1 ? redundant('build', workers) : spread(workers, 1, () => 0, having('build').slice(0, 1)),
    // On control planes, MySQL doesn't compete with applications and builds for memory.
    mysql: spread(controlPlanes, groupSize, () => 0, members),
  };
  const hosts = plan.hosts.map((host) => {
    const next = [...roles, ...serviceRoles].filter(
      (role) => chosen[role]?.includes(host) ?? host.roles.includes(role),
    );
    return sameRoles(host.roles, next) ? host : { ...host, roles: next };
  });
  return { ...plan, hosts };
}

/** An even number of etcd members tolerates no more failures than one fewer. */
const oddNumberOf = (hosts: PlanHost[]) => (hosts.length % 2 === 1 ? hosts : spread(hosts, hosts.length - 1, () => 0));

/** Empty unless both the etcd hosts and the remaining nodes can tolerate a failure. */
function dedicatedEtcdHosts(plan: Plan): PlanHost[] {
  const hosts = etcdLayout(plan) === 'apart' ? oddNumberOf(plan.hosts.filter(isDedicatedEtcdHost)) : [];
  return Math.min(hosts.length, plan.hosts.length - hosts.length) >= redundantHosts ? hosts : [];
}

const sameRoles = (a: AnyRole[], b: AnyRole[]) => a.length === b.length && b.every((role) => a.includes(role));

export type RoleChange = { host: string; added: AnyRole[]; removed: AnyRole[] };

/** Compares the roles that the user entered with the completed ones. Both plans must have the same hosts. */
export function roleChanges(given: Plan, completed: Plan): RoleChange[] {
  return given.hosts.flatMap(({ name, roles: before }, index) => {
    const after = completed.hosts[index]?.roles ?? before;
    if (before.length === 0 || sameRoles(before, after)) return [];
    const added = after.filter((role) => !before.includes(role));
    return [{ host: name, added, removed: before.filter((role) => !after.includes(role)) }];
  });
}
