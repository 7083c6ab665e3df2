import type { NodeView } from '@/lib/cluster/view';
import {
  hostsWithRole,
  internalAddressOf,
  type Plan,
  type Role,
  type ServiceRole,
  serviceRoles,
} from '@/lib/plan/schema';

export type NodeRow = {
  name: string;
  address: string;
  roles: (Role | ServiceRole)[];
  /** Service roles that no other host has. */
  only: ServiceRole[];
  /** Null if the cluster has no such node. */
  node: NodeView | null;
  maintenance?: true;
};

/** Returns the plan's hosts in order, each with its node, followed by nodes that aren't in the plan. */
export function nodeRows(plan: Plan, nodes: NodeView[], maintenance: string[] = []): NodeRow[] {
  const alone = (role: ServiceRole) => hostsWithRole(plan, role).length === 1;
  const planned = plan.hosts.map((host) => ({
    name: host.name,
    address: internalAddressOf(host),
    roles: host.roles,
    only: serviceRoles.filter((role) => host.roles.includes(role) && alone(role)),
    node: nodes.find((node) => node.name === host.name) ?? null,
    ...(maintenance.includes(host.name) && { maintenance: true as const }),
  }));
  const others = nodes
    .filter((node) => !plan.hosts.some((host) => host.name === node.name))
    .map((node) => ({ name: node.name, address: node.address, roles: [], only: [], node }));
  return [...planned, ...others];
}
