import type { ClusterView } from '../view';
import { type Cluster, operationAction } from './actions';
import { type Findings, openCluster } from './problem';

export function leftoverReplicaProblems(cluster: Cluster, { leftoverReplicas, volumeRoom }: ClusterView): Findings {
  const id = 'leftover-replicas';
  // Both come from the same reading.
  if (!leftoverReplicas?.length) return { problems: [], undecided: volumeRoom === null ? [id] : [] };
  const operation = 'remove-leftover-replicas';
  const action = operationAction(cluster, operation, operation) ?? openCluster(cluster.planId);
  const hosts = [...new Set(leftoverReplicas.map(({ host }) => host))].join(', ');
  const values = { count: leftoverReplicas.length, hosts };
  return {
    problems: [{ id, topic: id, kind: id, severity: 'warning', values, action, holdSeconds: 600 }],
    undecided: [],
  };
}
