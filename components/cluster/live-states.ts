import { hostId, rainbondId, slotId } from '@/components/topology/node-ids';
import type { NodeState, NodeStates } from '@/components/topology/node-state';
import type { HostNote } from '@/components/topology/topology-props';
import type { CapabilityStatus, ClusterView } from '@/lib/cluster/view';
import type { CapabilityId } from '@/lib/plan/availability/requirement';
import type { Plan } from '@/lib/plan/schema';
import { type HostStatus, hostStatus } from './hosts/host-status';

export type LiveStateLabels = {
  host: (status: HostStatus) => string;
  detail: (capability: CapabilityStatus | undefined) => string;
  holder: (hosts: string[]) => string;
};

const services: [string, CapabilityId][] = [
  [slotId('storage'), 'storage-io'],
  [slotId('database'), 'database'],
  [slotId('registry'), 'registry'],
  [slotId('etcd'), 'etcd-quorum'],
  [rainbondId, 'rainbond-console'],
];

const hostStates: Partial<Record<HostStatus, NodeState['state']>> = {
  isReady: 'up',
  cordoned: 'degraded',
  noSsh: 'degraded',
  pressure: 'degraded',
  notReady: 'down',
  absent: 'down',
  lost: 'down',
};

/** Maps the cluster status to diagram node states. Unknown nodes get no state, so they never look healthy. */
export function liveStates(
  plan: Plan,
  view: ClusterView | null,
  words: LiveStateLabels,
): { states: NodeStates; notes: Record<string, HostNote> } {
  const states: Record<string, NodeState> = {};
  const notes: Record<string, HostNote> = {};
  plan.hosts.forEach((host, index) => {
    const status = hostStatus(host, view);
    const [state, text] = [hostStates[status], words.host(status)];
    if (state) states[hostId(index)] = { state, text };
    else notes[host.name] = { state: 'not-run', text };
  });
  const read = (id: CapabilityId) => view?.capabilities.find((each) => each.id === id);
  for (const [card, id] of services) {
    const found = read(id);
    if (found && found.state !== 'unknown') states[card] = { state: found.state, text: words.detail(found) };
  }
  for (const [slot, entry, id] of [
    ['entry.api', plan.entry.api, 'kubernetes-api'],
    ['entry.application', plan.entry.application, 'application-entry'],
  ] as const) {
    const found = read(id);
    const holders = view?.vips.find(({ address }) => 'address' in entry && address === entry.address)?.holders ?? [];
    const text = holders.length > 0 && found?.state !== 'down' ? words.holder(holders) : words.detail(found);
    // The diagram has no marker for an entry that is up, so `up` is also safe for an unknown state.
    const state = found?.state === 'down' ? 'down' : holders.length > 1 ? 'degraded' : 'up';
    states[slotId(slot)] = { state, text, holder: holders.length === 1 ? holders[0] : null };
  }
  return { states, notes };
}
