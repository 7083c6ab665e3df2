import type { ClusterView } from '@/lib/cluster/view';
import { etcdMembers, isDedicatedEtcdHost } from '@/lib/plan/kubernetes/etcd-layout';
import { isDnsName, labelProblem } from '@/lib/plan/network/host-name';
import { looksNumeric, parseIpv4 } from '@/lib/plan/network/ipv4';
import { quorum } from '@/lib/plan/quorum';
import type { Plan, PlanHost } from '@/lib/plan/schema';

export const stages = ['etcd', 'remove', 'add', 'install'] as const;
/** The stage is derived from the cluster and the plan, so a replacement can be resumed at any time. */
export type Replacement = { host: PlanHost; stage: (typeof stages)[number] };

/**
 * Hosts that the cluster has lost contact with. `finished` is false during an install, when a host may not have joined
 * yet.
 */
export function lostHosts(
  plan: Plan,
  { api, nodes, unreached }: Pick<ClusterView, 'api' | 'nodes' | 'unreached' | 'maintenance'>,
  finished: boolean,
): Replacement[] {
  const silent = ({ name }: PlanHost) => unreached.some(({ host }) => host === name);
  if (api.state === 'connecting') return [];
  if (api.state === 'away') {
    const members = etcdMembers(plan);
    const lost = members.filter(silent);
    const left = members.length - lost.length;
    // If no etcd member responds, the fault is more likely in Slipway's network connection.
    return left > 0 && left < quorum(members.length) ? lost.map((host) => ({ host, stage: 'etcd' })) : [];
  }
  const isLost = (host: PlanHost) => {
    const node = nodes.find(({ name }) => name === host.name);
    if (node) return node.ready === 'unknown';
    return isDedicatedEtcdHost(host) ? silent(host) : finished && nodes.length > 0;
  };
  return plan.hosts.filter(isLost).map((host) => ({ host, stage: 'remove' }));
}

/** The lost hosts that get a replacement guide. Limited so that a rack outage doesn't fill the page. */
export const hostsWithReplacementGuide: typeof lostHosts = (plan, view, finished) =>
  lostHosts(plan, view, finished)
    .filter(({ host }) => !view.maintenance?.includes(host.name))
    .slice(0, 2);

/** Matches each removed host to a new host with its roles in the edited plan. `added` holds the unmatched new hosts. */
function matchSuccessors(removed: PlanHost[], installed: Plan, edited: Plan) {
  const added = edited.hosts.filter(({ name }) => !installed.hosts.some((host) => host.name === name));
  const replacements = removed
    .toSorted((a, b) => b.roles.length - a.roles.length)
    .map((host): Replacement => {
      const at = added.findIndex(({ roles }) => host.roles.every((role) => roles.includes(role)));
      if (at >= 0) added.splice(at, 1);
      return { host, stage: at >= 0 ? 'install' : 'add' };
    });
  return { replacements, added };
}

export const pendingReplacements = (removed: PlanHost[], installed: Plan, edited: Plan): Replacement[] =>
  matchSuccessors(removed, installed, edited).replacements;

/** Hosts of the edited plan that aren't installed yet and replace no removed host. */
export const pendingHosts = (removed: PlanHost[], installed: Plan, edited: Plan): PlanHost[] =>
  matchSuccessors(removed, installed, edited).added;

export type ReplacementHost = Pick<PlanHost, 'name' | 'address' | 'internalAddress'>;

/** Returns the fields that are malformed or conflict with another host. */
export function wrongFields(
  { hosts }: Plan,
  { name, address, internalAddress }: ReplacementHost,
): (keyof ReplacementHost)[] {
  const free = (value: string) => !hosts.some((host) => host.address === value || host.internalAddress === value);
  const usable = {
    name: labelProblem(name) === null && !hosts.some((host) => host.name === name),
    address: (looksNumeric(address) ? parseIpv4(address) !== null : isDnsName(address)) && free(address),
    internalAddress: internalAddress === '' || (parseIpv4(internalAddress) !== null && free(internalAddress)),
  };
  return (['name', 'address', 'internalAddress'] as const).filter((field) => !usable[field]);
}

/**
 * Appends the replacement host, because an install initializes the cluster on the first control plane. Disks get
 * erased, so they are never inherited.
 */
export const addReplacementHost = (plan: Plan, { disks: _, ...lost }: PlanHost, successor: ReplacementHost): Plan => ({
  ...plan,
  hosts: [...plan.hosts, { ...lost, ...successor }],
});
