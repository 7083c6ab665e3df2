import type { V1DaemonSet, V1Node, V1Pod } from '@kubernetes/client-node';
import { releaseInImage } from '@/lib/cluster/running-release';
import type { ApiClient } from '@/lib/kubernetes/api-client';
import { nodeReady } from '@/lib/kubernetes/cluster-state';
import { podRequests, quantityToNumber } from '@/lib/kubernetes/pod-requests';
import { claimOf, longhornApi, type Volume } from '@/lib/modules/storage/longhorn/inventory';
import { longhornNamespace } from '@/lib/modules/storage/longhorn/manifests';
import type { ReviewMessage } from '../prepared';

type EngineVolume = Volume & {
  spec: Partial<Record<'image' | 'dataEngine' | 'dataLocality' | 'frontend' | 'migrationNodeID', string>>;
  status?: { state?: string; currentImage?: string; expansionRequired?: boolean };
};
type BackingImage = {
  metadata: { name: string };
  status?: { diskFileStatusMap?: Record<string, { state?: string }> | null };
};

export type LonghornState = Awaited<ReturnType<typeof inspectLonghorn>>;

/** @throws KubernetesApiError */
export async function inspectLonghorn(api: Pick<ApiClient, 'get' | 'list'>) {
  const options = { deadlineMs: 15_000 };
  const unfinished = { fieldSelector: 'status.phase!=Succeeded,status.phase!=Failed' };
  const [migrated, manager, allVolumes, backingImages, nodes, pods] = await Promise.all([
    api.get<{ value: string }>(`${longhornApi}/settings/current-longhorn-version`, options),
    api.get<V1DaemonSet>(`/apis/apps/v1/namespaces/${longhornNamespace}/daemonsets/longhorn-manager`, options),
    api.list<EngineVolume>(`${longhornApi}/volumes`, options),
    api.list<BackingImage>(`${longhornApi}/backingimages`, options),
    api.list<V1Node>('/api/v1/nodes', options),
    api.list<V1Pod>('/api/v1/pods', { ...options, query: unfinished }),
  ]);
  // The clone that a backup reads is disposable.
  const volumes = allVolumes.filter(
    ({ metadata }) => !metadata.deletionTimestamp && !metadata.name.startsWith('slipway-backup-'),
  );
  const engines = volumes.flatMap(({ spec, status }) =>
    spec.dataEngine === 'v2' ? [] : [spec.image, status?.currentImage],
  );
  const tags = [migrated.value, manager.spec?.template.spec?.containers[0]?.image, ...engines];
  const running = [...new Set(tags.flatMap((tag) => releaseInImage(tag ?? '') ?? []))];
  return { running, manager, volumes, backingImages, nodes, pods };
}

/** The conditions of `canDoLiveEngineImageUpgrade` and upstream's upgrade guide. `volumes.sh` checks them during the run. */
function volumeProblem({ spec, status }: EngineVolume): string | null {
  if (status?.robustness === 'faulted') return 'faulted';
  if (status?.state === 'detached') return null;
  if (spec.dataEngine === 'v2' || spec.dataLocality === 'strict-local' || spec.frontend === 'iscsi') return 'attached';
  if (status?.state !== 'attached' || status.expansionRequired || spec.migrationNodeID) return 'busy';
  return status.robustness === 'healthy' ? null : 'degraded';
}

/**
 * The new instance manager and engine image run beside the old ones. The instance manager bypasses the scheduler, so the
 * kubelet rejects it on a full node, and no volume can start there.
 */
function missingMillicores(node: V1Node, pods: V1Pod[], version: string): number {
  const own = pods.filter(({ spec }) => spec?.nodeName === node.metadata?.name);
  const additional = (component: string) => {
    const found = own.filter(({ metadata }) => metadata?.labels?.['longhorn.io/component'] === component);
    if (found.some(({ spec }) => releaseInImage(spec?.containers[0]?.image ?? '') === version)) return 0;
    return Math.max(0, ...found.map((pod) => podRequests(pod).cpu));
  };
  const needed = additional('instance-manager') + additional('engine-image');
  if (needed === 0) return 0;
  const requested = own.reduce((sum, pod) => sum + podRequests(pod).cpu, 0);
  return Math.round(1000 * (requested + needed - quantityToNumber(node.status?.allocatable?.cpu)));
}

/** What must be fixed before an upgrade to `version`. */
export function upgradeProblems(state: LonghornState, version: string): ReviewMessage[] {
  const { numberReady: ready = 0, desiredNumberScheduled: wanted = 0 } = state.manager.status ?? {};
  return [
    ...state.nodes.flatMap((node): ReviewMessage[] => {
      const name = node.metadata?.name ?? '';
      if (nodeReady(node) !== 'ready' || node.spec?.unschedulable) return [{ text: 'problem.node', values: { name } }];
      const missing = missingMillicores(node, state.pods, version);
      return missing > 0 ? [{ text: 'problem.cpu', values: { name, missing } }] : [];
    }),
    ...(ready < wanted ? [{ text: 'problem.managers', values: { ready, wanted } }] : []),
    ...state.volumes.flatMap((volume) => {
      const problem = volumeProblem(volume);
      return problem ? [{ text: `problem.${problem}`, values: { name: claimOf(volume) } }] : [];
    }),
    ...state.backingImages
      .filter(({ status }) => Object.values(status?.diskFileStatusMap ?? {}).some((file) => file.state === 'failed'))
      .map(({ metadata: { name } }) => ({ text: 'problem.backingImage', values: { name } })),
  ];
}
