import type { V1NodeSelectorTerm, V1PodAffinityTerm } from '@kubernetes/client-node';
import { matchesLabelExpression, matchesLabelSelector } from '@/lib/kubernetes/label-selector';
import { tolerates } from '@/lib/kubernetes/tolerations';
import type { WorkloadNode, WorkloadPod, WorkloadsSnapshot, WorkloadVolume } from '@/lib/kubernetes/workloads/reading';
import { labelIndex } from './label-index';

export const matchesNode = (terms: V1NodeSelectorTerm[] | undefined, { name, labels }: WorkloadNode): boolean =>
  terms?.some(
    ({ matchExpressions = [], matchFields = [] }) =>
      matchExpressions.length + matchFields.length > 0 &&
      matchExpressions.every((each) => matchesLabelExpression(each, labels)) &&
      matchFields.every((each) => matchesLabelExpression(each, { 'metadata.name': name })),
  ) ?? true;

const isReplaced = ({ owner }: WorkloadPod) => !['Pod', 'Node', 'DaemonSet'].includes(owner.kind);

/**
 * Simulates the loss of each node, and returns the pods whose replacement no other node can run. A node's pods compete
 * for the remaining capacity. Their real order is unknown; the smallest go first, since the largest are most at risk.
 */
export function unplaceablePods(
  reading: WorkloadsSnapshot,
  volumesOf: (pod: WorkloadPod) => WorkloadVolume[],
): Map<WorkloadPod, 'placement' | 'no-room'> {
  const nodes = new Map(reading.nodes.filter(({ ready }) => ready).map((node) => [node.name, node]));
  const pods = reading.pods.filter(({ node, terminating }) => nodes.has(node) && !terminating);
  const podsOn = Map.groupBy(pods, ({ node }) => node);
  const select = labelIndex(pods, ({ labels }) => labels);
  const free = [...nodes.values()].map((node) => {
    const room = { ...node };
    for (const pod of podsOn.get(node.name) ?? []) reserve(room, pod);
    return room;
  });
  const unplaceable = new Map<WorkloadPod, 'placement' | 'no-room'>();

  for (const [lost, displaced] of podsOn) {
    const others = free.filter(({ name }) => name !== lost).map((room) => ({ ...room }));
    const moved = new Map<WorkloadPod, WorkloadNode>();
    const nodeOf = (pod: WorkloadPod) => (pod.node === lost ? moved.get(pod) : nodes.get(pod.node));
    /** Tests whether a node is in the same topology domain as a pod that the term selects. */
    const nearTo = (pod: WorkloadPod, term: V1PodAffinityTerm, attracts: boolean) => {
      const namespaces = term.namespaces?.length ? term.namespaces : [pod.namespace];
      const peers = select(term.labelSelector).filter(
        ({ namespace }) => term.namespaceSelector || namespaces.includes(namespace),
      );
      const domains = new Set(peers.flatMap((peer) => nodeOf(peer)?.labels[term.topologyKey] ?? []));
      // The first pod of a group with affinity to itself can be scheduled on any node.
      const isFirst = attracts && domains.size === 0 && peers.includes(pod);
      return ({ labels }: WorkloadNode) => isFirst || domains.has(labels[term.topologyKey] ?? '');
    };
    const queue = displaced
      .filter(isReplaced)
      .sort((a, b) => Number(!b.affinity) - Number(!a.affinity) || a.memory - b.memory || a.cpu - b.cpu);
    for (const pod of queue) {
      const volumes = volumesOf(pod);
      const required = (pod.affinity ?? []).map((term) => nearTo(pod, term, true));
      const forbidden = (pod.antiAffinity ?? []).map((term) => nearTo(pod, term, false));
      const allowed = others.filter(
        (node) =>
          node.taints.every((taint) => pod.tolerations.some((each) => tolerates(each, taint))) &&
          (!pod.nodeSelector || matchesLabelSelector({ matchLabels: pod.nodeSelector }, node.labels)) &&
          matchesNode(pod.nodeTerms, node) &&
          volumes.every(({ nodeTerms }) => matchesNode(nodeTerms, node)) &&
          required.every((isNear) => isNear(node)) &&
          !forbidden.some((isNear) => isNear(node)),
      );
      const [target] = allowed.filter((room) => fits(room, pod)).sort((a, b) => b.memory - a.memory);
      if (target) {
        reserve(target, pod);
        moved.set(pod, target);
      } else unplaceable.set(pod, allowed.length === 0 && others.length > 0 ? 'placement' : 'no-room');
    }
  }
  return unplaceable;
}

/** CPU is compared in whole millicores, because sums of fractions aren't exact. */
const fits = (room: WorkloadNode, { cpu, memory }: WorkloadPod): boolean =>
  room.pods >= 1 && memory <= Math.max(0, room.memory) && Math.round((cpu - Math.max(0, room.cpu)) * 1000) <= 0;

function reserve(room: WorkloadNode, { cpu, memory }: WorkloadPod): void {
  room.cpu -= cpu;
  room.memory -= memory;
  room.pods -= 1;
}
