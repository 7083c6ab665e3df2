import type { AvailabilityModel } from '@/lib/plan/availability/model';
import type { ComponentId } from '@/lib/plan/availability/requirement';
import { failsOnlyOn, type Members } from '../members';
import type { CapabilityStatus, ClusterView } from '../view';

/** Maps detail keys to the components that they describe. Other details are never attributed to a failed host. */
const componentsOf: Record<string, ComponentId[] | undefined> = {
  api: ['api-server'],
  apiServers: ['api-server'],
  etcd: ['etcd-member'],
  componentNamed: ['builder'],
  component: ['worker'],
  longhornHosts: ['longhorn-host'],
  volumesDegraded: ['longhorn-host'],
  cephSays: ['ceph-host', 'ceph-monitor'],
  nfsBehind: ['nfs-server', 'nfs-secondary'],
};

/**
 * Returns the hosts that are the sole cause of a degraded capability; empty if anything is missing on another host. A
 * running host in maintenance counts only if the readings show that its own member or pod is missing.
 */
export function explainedBy(
  model: AvailabilityModel,
  { rainbond, maintenance = [] }: Pick<ClusterView, 'rainbond' | 'maintenance'>,
  { id, detail: { key, values }, members, otherFaults = [] }: CapabilityStatus,
  hostsDown: string[],
): string[] {
  if (otherFaults.length > 0) return [];
  const away = [...hostsDown, ...maintenance];
  const holders = model.capabilities.flatMap((capability) =>
    capability.requirements
      .filter(({ component }) => (id === 'database' ? capability.id === id : componentsOf[key]?.includes(component)))
      .flatMap((requirement) => requirement.holders),
  );
  const hosts = model.hosts
    .filter((host) => holders.includes(host.id) && away.includes(host.name))
    .map(({ name }) => name);
  if (members) return hostsLacking(members, hosts, away);
  const unready =
    rainbond?.components.find(({ name }) => name === values.name)?.pods.filter(({ ready }) => !ready) ?? [];
  const elsewhere = unready.filter(({ node }) => node !== '' && !away.includes(node));
  // After a host failure, a replacement pod is expected to be starting, but not to fail. Maintenance raises no alert of
  // its own, so it must not cover a pod that never becomes ready.
  const hasFailedHost = hosts.some((host) => !maintenance.includes(host));
  if (elsewhere.some(({ state }) => !hasFailedHost || /BackOff|Err|OOM/.test(state))) return [];
  const stranded = unready.length - elsewhere.length;
  const causes = stranded > 0 ? hosts : hosts.filter((host) => hostsDown.includes(host));
  const { ready, of } = values;
  const missing = typeof ready === 'number' && typeof of === 'number' ? of - ready : 0;
  return missing <= Math.max(causes.length, stranded) ? causes : [];
}

/** The holders that lack a member, if they account for every missing one. */
function hostsLacking(members: Members[], holders: string[], away: string[]): string[] {
  const lacking = ({ readyOn, failedOn = [] }: Members) =>
    holders.filter((host) => (readyOn ? !readyOn.includes(host) : failedOn.includes(host)));
  const isCovered = (each: Members) => (each.readyOn?.length ?? 0) + lacking(each).length >= (each.of ?? 0);
  return failsOnlyOn(away, members) && members.every(isCovered) ? [...new Set(members.flatMap(lacking))] : [];
}
