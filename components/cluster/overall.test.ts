import { expect, it } from 'vitest';
import type { CapabilityState, ClusterView } from '@/lib/cluster/view';
import { overallClusterStatus } from './overall';
import type { PlannedFaultTolerance } from './overview/survival';

const ids = ['kubernetes-api', 'etcd-quorum', 'storage-io'] as const;
const survivals = (kind: PlannedFaultTolerance['kind'] = 'survives'): PlannedFaultTolerance[] =>
  ids.map((id) => ({ id, kind: id === 'storage-io' ? kind : 'survives', count: 1, hosts: [], certain: true }));
const view = (states: CapabilityState[], api: ClusterView['api']['state'] = 'answering') =>
  ({
    api: { state: api },
    capabilities: states.map((state, index) => ({ id: ids[index], state })),
  }) as unknown as ClusterView;

it.each<[string, CapabilityState[], PlannedFaultTolerance['kind']]>([
  ['up', ['up', 'up', 'up'], 'survives'],
  ['up', ['up', 'up', 'up'], 'declared'],
  ['noSpare', ['up', 'up', 'up'], 'stops'],
  ['unknown', ['up', 'unknown', 'up'], 'stops'],
  ['degraded', ['up', 'unknown', 'degraded'], 'survives'],
  ['down', ['down', 'unknown', 'degraded'], 'survives'],
])('reports %s for capability states %j and fault tolerance %s', (key, states, kind) => {
  expect(overallClusterStatus(view(states), survivals(kind)).key).toBe(key);
});

it('counts the capabilities that are up and lists those that are down', () => {
  expect(overallClusterStatus(view(['up', 'down', 'up']), survivals())).toEqual({
    ...{ key: 'down', up: 2, of: 3, capabilities: ['etcd-quorum'] },
  });
});

it('never reports the cluster as healthy without current data', () => {
  expect(overallClusterStatus(undefined, survivals()).key).toBe('asking');
  expect(overallClusterStatus(null, survivals()).key).toBe('asking');
  expect(overallClusterStatus(view([], 'connecting'), survivals()).key).toBe('asking');
  expect(overallClusterStatus(view(['unknown', 'unknown', 'unknown'], 'away'), survivals()).key).toBe('away');
});
