import type { V1Node, V1Pod, V1PodDisruptionBudget } from '@kubernetes/client-node';
import type { ClusterWithKubeconfig } from '@/lib/cluster/installed';
import { openInstalledCluster } from '@/lib/cluster/open-reader';
import { ApiClient } from '@/lib/kubernetes/api-client';
import { nodeReady, podReady } from '@/lib/kubernetes/cluster-state';
import { matchesLabelSelector } from '@/lib/kubernetes/label-selector';
import { podRequests, quantityToNumber } from '@/lib/kubernetes/pod-requests';
import { etcdHostsOf, hasUnmanagedEtcd, nodeHostsOf } from '@/lib/plan/kubernetes/etcd-layout';
import { isAtLeast } from '@/lib/plan/releases/version';
import { hostsWithRole, internalAddressOf, type Plan, type PlanHost } from '@/lib/plan/schema';
import { scriptFile } from '@/lib/text/script-file';
import { type KubeadmSettings, kubeadmSettings } from '../kubeadm-settings';
import { problemOf } from '../problem-of';
import { connectTo } from '../reached-host';
import { type PreRemovalState, readPreRemovalState } from '../remove-host/inspect';
import {
  type DeprecatedApi,
  type DeprecatedApiUsage,
  findDeprecatedApiClients,
  type HelmRelease,
  helmReleases,
  parseDeprecatedApiMetrics,
} from './deprecated-apis';
import type { RunningVersions } from './versions';

/** Cluster state relevant to an upgrade. */
export type PreUpgradeState = {
  running: RunningVersions;
  /** The oldest etcd and containerd versions; '' if unknown. */
  etcd: string;
  containerd: string;
  /** The images that pods run. */
  images?: string[];
  /** Nodes that aren't Ready, and control planes whose etcd or API server isn't. */
  ill: string[];
  /** Nodes of the cluster that the plan doesn't have. */
  strangers: string[];
  /** For each host, how a drain would affect its pods. */
  drains: Record<string, PreRemovalState>;
  /** How many workers can be drained concurrently. */
  atOnce: number;
  deprecated: DeprecatedApi[];
  /** Latest API server start time, in milliseconds since the epoch. Request metrics are complete only from then on. */
  since: number;
  helm: HelmRelease[] | null;
};

export type PreUpgradeStateResult =
  | { ok: true; look: PreUpgradeState; settings: KubeadmSettings | null }
  | { ok: false; problem: string };

const deadlineMs = 15_000;

/** Reads the cluster state and each API server's metrics without changing anything. */
export async function readCluster(made: ClusterWithKubeconfig): Promise<PreUpgradeStateResult> {
  const { plan } = made.installed;
  try {
    const { api, close } = await openInstalledCluster(made);
    try {
      const asked = Promise.all(hostsWithRole(plan, 'control-plane').map((host) => askedOf(host, made.kubeconfig)));
      const [apis, members] = await Promise.all([asked, Promise.all(etcdHostsOf(plan).map(readEtcdMemberOnHost))]);
      return {
        ok: true,
        look: await readPreUpgradeState(api, plan, apis, members),
        settings: await kubeadmSettings(api),
      };
    } finally {
      await close();
    }
  } catch (error) {
    return { ok: false, problem: problemOf(error) };
  }
}

/**
 * A member on a dedicated etcd host, which has no pod in the cluster. `version` is '' if it isn't a healthy voting
 * member.
 */
type Member = { name: string; version: string };

export async function readEtcdMemberOnHost(host: PlanHost): Promise<Member> {
  const connection = await connectTo(host);
  const own = internalAddressOf(host);
  try {
    const script = `${scriptFile('lib/operations/upgrade-kubernetes/etcd-version.sh')}
if etcd_votes ${own} > /dev/null; then etcd_version ${own}; fi`;
    return { name: host.name, version: (await connection.must(script, { deadlineMs })).trim() };
  } finally {
    connection.close();
  }
}

/** Queries one API server directly, because each has its own metrics. */
async function askedOf(host: PlanHost, kubeconfig: string): Promise<DeprecatedApiUsage> {
  const connection = await connectTo(host);
  try {
    const api = await ApiClient.open({ kubeconfig, tunnel: () => connection.forward('127.0.0.1', 6443) });
    try {
      return parseDeprecatedApiMetrics((await api.ask('/metrics', { deadlineMs })).text);
    } finally {
      await api.close();
    }
  } finally {
    connection.close();
  }
}

type Asking = Pick<ApiClient, 'get' | 'list'>;

/** Caches list responses, so all hosts are evaluated against the same data. */
function remembering(api: Asking): Asking {
  const lists = new Map<string, Promise<unknown[]>>();
  return {
    get: (path, options) => api.get(path, options),
    list: <T>(path: string, options?: Parameters<ApiClient['list']>[1]) => {
      const found = lists.get(path) ?? api.list<T>(path, options);
      lists.set(path, found);
      return found as Promise<T[]>;
    },
  };
}

/** @throws KubernetesApiError */
export async function readPreUpgradeState(
  client: Asking,
  plan: Plan,
  asked: DeprecatedApiUsage[],
  members: Member[] = [],
): Promise<PreUpgradeState> {
  const api = remembering(client);
  const [nodes, pods, budgets, deprecated, helm] = await Promise.all([
    api.list<V1Node>('/api/v1/nodes', { deadlineMs }),
    api.list<V1Pod>('/api/v1/pods', { deadlineMs }),
    api.list<V1PodDisruptionBudget>('/apis/policy/v1/poddisruptionbudgets', { deadlineMs }),
    findDeprecatedApiClients(client, asked),
    helmReleases(client),
  ]);
  const hosts = nodeHostsOf(plan);
  const drains = await Promise.all(
    hosts.map(async ({ name }) => [name, await readPreRemovalState(api, name)] as const),
  );
  const servers = versionsOf(pods, 'kube-apiserver');
  const kubelets = nodes.flatMap(({ status }) => status?.nodeInfo?.kubeletVersion ?? []);
  const runtimes = nodes.flatMap(
    ({ status }) => /^containerd:\/\/v?(.+)$/.exec(status?.nodeInfo?.containerRuntimeVersion ?? '')?.[1] ?? [],
  );
  const stacked = members.length === 0 && !hasUnmanagedEtcd(plan);
  const known = new Set(plan.hosts.map(({ name }) => name));
  const names = nodes.map(({ metadata }) => metadata?.name ?? '');
  return {
    running: { oldest: oldestOf(servers), newest: oldestOf(servers, true), kubelet: oldestOf(kubelets) },
    etcd:
      oldestOf([...versionsOf(pods, 'etcd'), ...members.flatMap(({ version }) => version || [])]).split('-')[0] ?? '',
    containerd: oldestOf(runtimes),
    images: [
      ...new Set(
        pods
          .filter((pod) => !ended(pod))
          .flatMap(({ spec }) => spec?.containers.flatMap(({ image }) => image ?? []) ?? []),
      ),
    ].sort(),
    ill: plan.hosts.flatMap(({ name, roles }) => {
      const member = members.find((each) => each.name === name);
      if (member) return member.version === '' ? [name] : [];
      const ready = nodes.some((node) => node.metadata?.name === name && nodeReady(node) === 'ready');
      const parts = roles.includes('control-plane') ? [...(stacked ? ['etcd'] : []), 'kube-apiserver'] : [];
      const well = parts.every((part) =>
        partsOf(pods, part).some((pod) => pod.spec?.nodeName === name && podReady(pod)),
      );
      return ready && well ? [] : [name];
    }),
    strangers: names.filter((name) => !known.has(name)),
    drains: Object.fromEntries(drains),
    atOnce: emptyAtOnce(plan, nodes, pods, budgets),
    deprecated,
    since: Math.max(0, ...asked.map(({ since }) => since)),
    helm,
  };
}

/** Static pods of the control planes, by the label that kubeadm gives them. */
const partsOf = (pods: V1Pod[], component: string): V1Pod[] =>
  pods.filter(({ metadata }) => metadata?.namespace === 'kube-system' && metadata.labels?.component === component);

const versionsOf = (pods: V1Pod[], component: string): string[] =>
  partsOf(pods, component).flatMap(
    ({ spec }) => /:([^:@/]+)(?:@.*)?$/.exec(spec?.containers[0]?.image ?? '')?.[1] ?? [],
  );

/** Returns the oldest version, or '' for an empty list. */
const oldestOf = (versions: string[], newest = false): string =>
  versions.reduce((found, each) => (found === '' || isAtLeast(found, each) !== newest ? each : found), '');

const ended = ({ status }: V1Pod): boolean => status?.phase === 'Succeeded' || status?.phase === 'Failed';

/**
 * How many workers can be drained concurrently. Limited by the strictest disruption budget that spans several workers,
 * and by the capacity left for the busiest workers' pods. Additional drains would only block each other.
 */
function emptyAtOnce(plan: Plan, nodes: V1Node[], pods: V1Pod[], budgets: V1PodDisruptionBudget[]): number {
  const workers = nodeHostsOf(plan)
    .filter(({ roles }) => !roles.includes('control-plane'))
    .map(({ name }) => name);
  const running = pods.filter((pod) => !ended(pod));
  const allowed = budgets.flatMap(({ metadata, spec, status }) => {
    const own = running.filter(
      (pod) =>
        pod.metadata?.namespace === metadata?.namespace && matchesLabelSelector(spec?.selector, pod.metadata?.labels),
    );
    const places = new Set(own.map((pod) => pod.spec?.nodeName ?? '').filter((name) => workers.includes(name)));
    return places.size > 1 ? [status?.disruptionsAllowed ?? 0] : [];
  });
  const most = Math.min(workers.length - 1, ...allowed);
  let fit = 1;
  while (fit < most && ['cpu', 'memory'].every((resource) => leavesRoom(resource as 'cpu', fit + 1))) fit++;
  return fit;

  /** Whether the pods of the `count` busiest workers fit on the other nodes. */
  function leavesRoom(resource: 'cpu' | 'memory', count: number): boolean {
    const used = nodes.map((node) => {
      const name = node.metadata?.name ?? '';
      const own = running.filter(({ spec }) => spec?.nodeName === name);
      const asked = own.reduce((sum, pod) => sum + podRequests(pod)[resource], 0);
      const open = !node.spec?.unschedulable && !node.spec?.taints?.some(({ effect }) => effect !== 'PreferNoSchedule');
      return { name, asked, free: open ? quantityToNumber(node.status?.allocatable?.[resource]) - asked : 0 };
    });
    const emptied = used
      .filter(({ name }) => workers.includes(name))
      .toSorted((a, b) => b.asked - a.asked)
      .slice(0, count);
    const free = used.filter((node) => !emptied.includes(node)).reduce((sum, node) => sum + Math.max(0, node.free), 0);
    return emptied.reduce((sum, { asked }) => sum + asked, 0) <= free;
  }
}
