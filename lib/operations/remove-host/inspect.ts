import type { V1Node, V1PersistentVolume, V1Pod, V1PodDisruptionBudget } from '@kubernetes/client-node';
import { fetchEtcdStatus } from '@/lib/cluster/ask-etcd';
import { askCluster } from '@/lib/cluster/open-reader';
import type { ApiClient } from '@/lib/kubernetes/api-client';
import { KubernetesApiError } from '@/lib/kubernetes/api-error';
import { nodeReady, podReady } from '@/lib/kubernetes/cluster-state';
import { matchesLabelExpression, matchesLabelSelector } from '@/lib/kubernetes/label-selector';
import { controllerKind } from '@/lib/kubernetes/out-of-service';
import { podRequests, quantityToNumber, type Requests } from '@/lib/kubernetes/pod-requests';
import { distributionOf } from '@/lib/modules/of-plan';
import { etcdHostsOf } from '@/lib/plan/kubernetes/etcd-layout';
import { internalAddressOf, type Plan, type PlanHost } from '@/lib/plan/schema';
import { problemOf } from '../problem-of';
import { chosenControlPlane, connectTo, reach } from '../reached-host';
import { type ExistingClusterSettings, readExistingClusterSettings } from './foreign';

/**
 * Why a PodDisruptionBudget blocks an eviction:
 * - `now`: until other pods are healthy again.
 * - `operator`: until the pod's operator deletes the budget, as Longhorn does once no volume needs the host.
 * - `never`: the budget allows no disruption at all.
 * - `several`: a pod with two budgets can't be evicted.
 */
type Held = {
  pod: string;
  budget: string;
  why: 'now' | 'operator' | 'never' | 'several';
  healthy: number;
  needed: number;
};

/** The pod can never be evicted, so it is deleted if the user accepts that. */
export const isNeverEvictable = ({ why }: Held): boolean => why === 'never' || why === 'several';

type PinnedVolume = {
  name: string;
  /** `namespace/claim`; '' for an unbound volume. */
  claim: string;
  bytes: number;
};

/** Cluster state relevant to removing a host. Pods are named `namespace/name`. */
export type PreRemovalState = {
  /** Whether each node is Ready. */
  nodes: Record<string, boolean>;
  /** Whether each etcd member is healthy, by host. */
  etcd: Record<string, boolean>;
  /** Nodes with a Ready pod, by `namespace/app`. */
  members: Record<string, string[]>;
  /** Pods without a controller. */
  alone: string[];
  held: Held[];
  /** Pods whose emptyDir data will be lost. `bytes` is null if the size could not be read. */
  local: { pod: string; bytes: number | null }[];
  volumes: PinnedVolume[];
  /** Resource requests of the host's pods, and free capacity on the other nodes. */
  room: { asked: Requests; free: Requests };
};

/** `reached` is '' if SSH login succeeded, otherwise the error code. */
export type PreRemovalStateResult =
  | { ok: true; look: PreRemovalState; reached: string; foreign: ExistingClusterSettings | null }
  | { ok: false; problem: string };

const deadlineMs = 15_000;
const connectMs = 5_000;

/** Reads the state of the cluster and the host without changing anything. */
export async function readRemovalState(planId: string, plan: Plan, host: PlanHost): Promise<PreRemovalStateResult> {
  try {
    const [look, reached, foreign, members] = await Promise.all([
      askCluster(planId, (api) => readPreRemovalState(api, host.name)),
      reach(host),
      distributionOf(plan).made ? null : readExistingClusterSettings(planId),
      etcdHostsOf(plan).includes(host) ? votesOf(plan) : {},
    ]);
    if (!look) return { ok: false, problem: '' };
    return { ok: true, look: { ...look, etcd: { ...look.etcd, ...members } }, reached, foreign };
  } catch (error) {
    return { ok: false, problem: problemOf(error) };
  }
}

/** Health of members on dedicated etcd hosts, which have no pods in the cluster. */
async function votesOf(plan: Plan): Promise<PreRemovalState['etcd']> {
  const hosts = etcdHostsOf(plan);
  const connection = await connectTo(await chosenControlPlane(plan, ''));
  try {
    const members = await fetchEtcdStatus(
      connection,
      plan,
      hosts.map(internalAddressOf),
      AbortSignal.timeout(2 * deadlineMs),
    );
    return Object.fromEntries(
      members.flatMap(({ address, votes }) =>
        hosts.flatMap((host) => (internalAddressOf(host) === address ? [[host.name, votes]] : [])),
      ),
    );
  } finally {
    connection.close();
  }
}

const nameOf = ({ metadata }: V1Pod): string => `${metadata?.namespace}/${metadata?.name}`;
const ended = ({ status }: V1Pod): boolean => status?.phase === 'Succeeded' || status?.phase === 'Failed';

/** @throws KubernetesApiError */
export async function readPreRemovalState(
  api: Pick<ApiClient, 'get' | 'list'>,
  host: string,
): Promise<PreRemovalState> {
  const [nodes, pods, budgets, volumes, used] = await Promise.all([
    api.list<V1Node>('/api/v1/nodes', { deadlineMs }),
    api.list<V1Pod>('/api/v1/pods', { deadlineMs }),
    api.list<V1PodDisruptionBudget>('/apis/policy/v1/poddisruptionbudgets', { deadlineMs }),
    api.list<V1PersistentVolume>('/api/v1/persistentvolumes', { deadlineMs }),
    localBytes(api, host),
  ]);
  const running = pods.filter((pod) => !ended(pod));
  const etcd = running.filter(
    ({ metadata }) => metadata?.namespace === 'kube-system' && metadata.labels?.component === 'etcd',
  );
  // Skip DaemonSet pods and static pods, which aren't evicted.
  const leaving = running.filter(
    (pod) => pod.spec?.nodeName === host && !['DaemonSet', 'Node'].includes(controllerKind(pod)),
  );
  return {
    nodes: Object.fromEntries(nodes.map((node) => [node.metadata?.name ?? '', nodeReady(node) === 'ready'])),
    etcd: Object.fromEntries(etcd.map((pod) => [pod.spec?.nodeName ?? '', podReady(pod)])),
    members: membersOf(running),
    alone: leaving
      .filter((pod) => controllerKind(pod) === '')
      .map(nameOf)
      .toSorted(),
    held: leaving.flatMap((pod) => heldBy(pod, budgets)).toSorted((a, b) => (a.pod < b.pod ? -1 : 1)),
    local: leaving
      .filter(({ spec }) => spec?.volumes?.some(({ emptyDir }) => emptyDir && emptyDir.medium !== 'Memory'))
      .map((pod) => ({ pod: nameOf(pod), bytes: used?.get(nameOf(pod)) ?? null }))
      .toSorted((a, b) => (b.bytes ?? 0) - (a.bytes ?? 0) || (a.pod < b.pod ? -1 : 1)),
    volumes: volumesPinnedToHost(host, nodes, volumes),
    room: {
      asked: sumOf(leaving.map(podRequests)),
      free: freeOf(
        nodes.filter(({ metadata }) => metadata?.name !== host),
        running,
      ),
    },
  };
}

function membersOf(pods: V1Pod[]): PreRemovalState['members'] {
  const members: PreRemovalState['members'] = {};
  for (const { metadata, spec } of pods.filter((pod) => pod.metadata?.labels?.app && podReady(pod))) {
    const key = `${metadata?.namespace}/${metadata?.labels?.app}`;
    members[key] ??= [];
    members[key].push(spec?.nodeName ?? '');
  }
  return members;
}

function heldBy(pod: V1Pod, budgets: V1PodDisruptionBudget[]): Held[] {
  const own = budgets.filter(
    ({ metadata, spec }) =>
      metadata?.namespace === pod.metadata?.namespace && matchesLabelSelector(spec?.selector, pod.metadata?.labels),
  );
  const [first] = own;
  if (!first) return [];
  const { disruptionsAllowed = 0, currentHealthy = 0, desiredHealthy = 0, expectedPods = 0 } = first.status ?? {};
  const said = { pod: nameOf(pod), healthy: currentHealthy, needed: desiredHealthy };
  const budget = own.map(({ metadata }) => metadata?.name).join(', ');
  if (own.length > 1) return [{ ...said, budget, why: 'several' }];
  if (disruptionsAllowed > 0) return [];
  // A dot in the API group indicates a custom resource.
  if (pod.metadata?.ownerReferences?.some(({ controller, apiVersion }) => controller && /\..*\//.test(apiVersion)))
    return [{ ...said, budget, why: 'operator' }];
  return [{ ...said, budget, why: expectedPods > 0 && desiredHealthy >= expectedPods ? 'never' : 'now' }];
}

/** Volumes usable only on this node. A deleted Node is matched by its host name. */
export function volumesPinnedToHost(host: string, nodes: V1Node[], volumes: V1PersistentVolume[]): PinnedVolume[] {
  const labelsOf = (name: string) =>
    nodes.find(({ metadata }) => metadata?.name === name)?.metadata?.labels ?? { 'kubernetes.io/hostname': name };
  const others = nodes.flatMap(({ metadata }) => (metadata?.name && metadata.name !== host ? [metadata.name] : []));
  return volumes
    .filter(({ spec }) => {
      const terms = spec?.nodeAffinity?.required?.nodeSelectorTerms ?? [];
      const usableOn = (name: string) =>
        terms.some(({ matchExpressions = [] }) =>
          matchExpressions.every((expression) => matchesLabelExpression(expression, labelsOf(name))),
        );
      return usableOn(host) && !others.some(usableOn);
    })
    .map(({ metadata, spec }) => ({
      name: metadata?.name ?? '',
      claim: spec?.claimRef ? `${spec.claimRef.namespace}/${spec.claimRef.name}` : '',
      bytes: quantityToNumber(spec?.capacity?.storage),
    }))
    .toSorted((a, b) => (a.name < b.name ? -1 : 1));
}

const sumOf = (all: Requests[]): Requests =>
  all.reduce((sum, { cpu, memory }) => ({ cpu: sum.cpu + cpu, memory: sum.memory + memory }), { cpu: 0, memory: 0 });

/** Unrequested capacity on Ready, schedulable nodes without blocking taints. */
function freeOf(nodes: V1Node[], pods: V1Pod[]): Requests {
  const open = nodes.filter(
    (node) =>
      nodeReady(node) === 'ready' &&
      !node.spec?.unschedulable &&
      !node.spec?.taints?.some(({ effect }) => effect !== 'PreferNoSchedule'),
  );
  return sumOf(
    open.map(({ metadata, status }) => {
      const asked = sumOf(pods.filter(({ spec }) => spec?.nodeName === metadata?.name).map(podRequests));
      return {
        cpu: Math.max(0, quantityToNumber(status?.allocatable?.cpu) - asked.cpu),
        memory: Math.max(0, quantityToNumber(status?.allocatable?.memory) - asked.memory),
      };
    }),
  );
}

type Summary = {
  pods?: { podRef: { name: string; namespace: string }; volume?: { usedBytes?: number; pvcRef?: object }[] }[];
};

/** Each pod's ephemeral volume usage from the kubelet; null if the kubelet is unreachable. */
async function localBytes(api: Pick<ApiClient, 'get'>, host: string): Promise<Map<string, number> | null> {
  try {
    const path = `/api/v1/nodes/${encodeURIComponent(host)}/proxy/stats/summary`;
    const { pods = [] } = await api.get<Summary>(path, { deadlineMs: connectMs });
    return new Map(
      pods.map(({ podRef, volume = [] }) => [
        `${podRef.namespace}/${podRef.name}`,
        volume.reduce((sum, { usedBytes = 0, pvcRef }) => sum + (pvcRef ? 0 : usedBytes), 0),
      ]),
    );
  } catch (error) {
    if (error instanceof KubernetesApiError) return null;
    throw error;
  }
}
