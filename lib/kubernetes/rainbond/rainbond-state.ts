import type { V1Pod } from '@kubernetes/client-node';
import { idleComponents } from '@/lib/idle-components';
import { podReady, podState } from '../cluster-state';
import { causesOf } from './causes-of';
import { neverTrue } from './detectors/conditions';
import { DiagnosisContext, isOperator, nameOf, statusesOf } from './diagnosis-context';
import { operatorName, type RainbondCluster, type RainbondObjects, type RbdComponent } from './objects';
import type { ComponentPod, RainbondComponent, RainbondState } from './state';

/** Rainbond's state at `now`; null if no Rainbond objects exist. */
export function rainbondState(objects: RainbondObjects, now: number): RainbondState | null {
  const { cluster, components, pods, jobs } = objects;
  if (!cluster && components.length === 0 && pods.length === 0 && jobs.length === 0) return null;
  const { clean } = new DiagnosisContext(objects, now);
  const idle = idleComponents(cluster?.spec ?? {});
  return {
    conditions: (cluster?.status?.conditions ?? []).map((condition) => {
      const { type, status, reason = '', message = '' } = condition;
      const shown = { type, status, reason, message: clean(message) };
      return status === 'False' && neverTrue(condition, cluster) ? { ...shown, neverTrue: true } : shown;
    }),
    components: [
      ...operatorOf(pods),
      ...components
        .map((component) => componentOf(component, pods, cluster))
        // Show an unused component as long as it still has pods.
        .filter(({ name, pods }) => pods.length > 0 || !idle.includes(name))
        .toSorted((a, b) => (a.name < b.name ? -1 : 1)),
    ],
    causes: causesOf(objects, now),
    version: cluster?.spec?.installVersion ?? '',
    suffix: cluster?.spec?.suffixHTTPHost ?? '',
  };
}

/** The operator isn't an RbdComponent, but is listed first because everything depends on it. */
function operatorOf(pods: V1Pod[]): RainbondComponent[] {
  const own = pods.filter((pod) => isOperator(pod) && isShown(pod));
  // The operator's Deployment isn't watched, so take the replica count from the largest ReplicaSet. This also works
  // during a rollout.
  const active = own.filter((pod) => pod.status?.phase !== 'Failed');
  const sets = Map.groupBy(active, (pod) => pod.metadata?.labels?.['pod-template-hash']);
  const wanted = Math.max(1, ...[...sets.values()].map((set) => set.length));
  return own.length === 0 ? [] : [withPods({ name: operatorName, wanted, image: '' }, own)];
}

function componentOf(component: RbdComponent, pods: V1Pod[], cluster: RainbondCluster | null): RainbondComponent {
  const name = nameOf(component);
  const named = new Set(component.status?.pods?.map((pod) => pod.name));
  const own = pods.filter(
    (pod) => (pod.metadata?.labels?.name === name || named.has(nameOf(pod))) && !isOperator(pod) && isShown(pod),
  );
  const { replicas, readyReplicas = 0 } = component.status ?? {};
  // The 6.x operator runs one gateway on each gateway node, but reports the chart's replica count.
  const gateways = name === 'rbd-gateway' ? cluster?.spec?.nodesForGateway?.length : 0;
  const wanted = gateways || (replicas ?? component.spec?.replicas ?? 1);
  const shown = withPods({ name, wanted, image: component.spec?.image ?? '' }, own);
  // The operator stops updating a component once it is ready, so use its status only if no pods are visible.
  return own.length === 0 && named.size > 0 ? { ...shown, ready: readyReplicas } : shown;
}

function withPods(component: Pick<RainbondComponent, 'name' | 'wanted' | 'image'>, pods: V1Pod[]): RainbondComponent {
  const shown = pods.map(podOf).toSorted((a, b) => (a.name < b.name ? -1 : 1));
  return {
    ...component,
    ready: shown.filter(({ ready }) => ready).length,
    pods: shown,
    image: component.image || (pods[0]?.spec?.containers[0]?.image ?? ''),
  };
}

function podOf(pod: V1Pod): ComponentPod {
  return {
    name: nameOf(pod),
    node: pod.spec?.nodeName ?? '',
    ready: podReady(pod),
    state: pod.status?.reason === 'Evicted' ? 'Evicted' : podState(pod),
    restarts: statusesOf(pod).reduce((sum, { restartCount }) => sum + restartCount, 0),
  };
}

/** Excludes completed and terminating pods. */
const isShown = (pod: V1Pod) => pod.status?.phase !== 'Succeeded' && !pod.metadata?.deletionTimestamp;
