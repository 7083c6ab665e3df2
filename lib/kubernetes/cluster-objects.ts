import type { V1Node, V1ObjectMeta, V1PersistentVolumeClaim, V1Pod, V1StorageClass } from '@kubernetes/client-node';
import { canExpand } from './can-expand';
import { nodeReady, podReady } from './cluster-state';
import type { ClaimStatusSummary, ClusterObjectsSnapshot, NodeSnapshot } from './objects-reading';
import { controllerKind, isDeletedByOutOfServiceTaint } from './out-of-service';
import { podRequests, quantityToNumber, type Requests } from './pod-requests';
import { isEvictable } from './tolerations';
import { isPlatform } from './workloads/reading';
import { longhornDriver } from './workloads/volume-replicas';

/** A compact pod summary, since a large cluster has thousands of pods. */
type PodSeen = Requests & {
  node: string;
  ready: boolean;
  over: boolean;
  platform: boolean;
  scheduler: boolean;
  mysql: boolean;
  longhorn: boolean;
  ceph: boolean;
  /** The pod's `namespace/name`, if it is a StatefulSet pod that the out-of-service taint would delete. */
  stateful: string | null;
  evictable: boolean;
  /** The pod's PersistentVolumeClaims, as `namespace/name`. */
  claims: string[];
};

/** The annotation that preceded `storageClassName`. Claims from old charts still use it. */
const classAnnotation = 'volume.beta.kubernetes.io/storage-class';
/** The node that the scheduler selected for a node-local volume. */
const nodeAnnotation = 'volume.kubernetes.io/selected-node';
/** Annotation that Kubernetes sets when it requests a volume from a provisioner. */
const provisionerAnnotation = 'volume.kubernetes.io/storage-provisioner';
const controlPlaneLabel = 'node-role.kubernetes.io/control-plane';

const keyOf = (object: { metadata?: { namespace?: string | undefined; name?: string | undefined } | undefined }) =>
  `${object.metadata?.namespace ?? ''}/${object.metadata?.name ?? ''}`;

const ofPlatform = ({ namespace = '', labels = {} }: V1ObjectMeta = {}) => isPlatform({ namespace, labels });

/** A cache of a cluster's nodes, pods and claims. The same object may be added repeatedly. */
export class ClusterObjects {
  readonly #nodes = new Map<string, V1Node>();
  readonly #pods = new Map<string, PodSeen>();
  readonly #claims = new Map<string, Omit<ClaimStatusSummary, 'wanted'>>();
  readonly #classes = new Map<string, ClusterObjectsSnapshot['classes'][number]>();
  readonly #freesPods: boolean;

  /** @param freesPods whether Longhorn is set to delete the evicted pods of its volumes from a failed node */
  constructor(freesPods = false) {
    this.#freesPods = freesPods;
  }

  node(node: V1Node): void {
    this.#nodes.set(keyOf(node), node);
  }
  nodeGone(node: V1Node): void {
    this.#nodes.delete(keyOf(node));
  }
  pod(pod: V1Pod): void {
    this.#pods.set(keyOf(pod), podSeen(pod));
  }
  podGone(pod: V1Pod): void {
    this.#pods.delete(keyOf(pod));
  }
  claim(claim: V1PersistentVolumeClaim): void {
    this.#claims.set(keyOf(claim), claimSeen(claim));
  }
  claimGone(claim: V1PersistentVolumeClaim): void {
    this.#claims.delete(keyOf(claim));
  }
  storageClass(one: V1StorageClass): void {
    this.#classes.set(keyOf(one), {
      name: one.metadata?.name ?? '',
      provisioner: one.provisioner,
      ...(canExpand(one) && { expands: true }),
    });
  }
  storageClassGone(one: V1StorageClass): void {
    this.#classes.delete(keyOf(one));
  }

  reading(): ClusterObjectsSnapshot {
    const pods = [...this.#pods.values()].filter(({ over }) => !over);
    const on = Map.groupBy(pods, ({ node }) => node);
    const wanted = new Set(pods.flatMap(({ claims }) => claims));
    const withClaims = pods.filter(({ claims, platform }) => platform && claims.length > 0);
    const schedulers = pods.filter(({ scheduler }) => scheduler);
    const nodesOf = (of: PodSeen[], ready: boolean) => [
      ...new Set(of.flatMap((pod) => (pod.ready === ready && pod.node) || [])),
    ];
    const count = (of: PodSeen[]) => ({
      ready: of.filter(({ ready }) => ready).length,
      of: of.length,
      readyOn: nodesOf(of, true),
      unreadyOn: nodesOf(of, false),
    });
    const needsConfirmation = ({ claims, evictable }: PodSeen) => {
      const classes = claims.map((key) => this.#claims.get(key)?.storageClass);
      const onLonghorn = classes.some(
        (name) => this.#classes.get(keyOf({ metadata: { name } }))?.provisioner === longhornDriver,
      );
      return !classes.includes('local-path') && !(this.#freesPods && onLonghorn && evictable);
    };
    return {
      nodes: [...this.#nodes.values()]
        .map((node) => nodeReading(node, on.get(node.metadata?.name ?? '') ?? [], needsConfirmation))
        .toSorted((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true })),
      claims: [...this.#claims].map(([key, claim]) => ({ ...claim, wanted: wanted.has(key) })),
      classes: [...this.#classes.values()],
      withClaims: count(withClaims),
      schedulers: count(schedulers),
      mysql: count(pods.filter(({ mysql }) => mysql)),
      longhorn: count(pods.filter(({ longhorn }) => longhorn)),
      ceph: count(pods.filter(({ ceph }) => ceph)),
    };
  }
}

function podSeen(pod: V1Pod): PodSeen {
  const { metadata, spec, status } = pod;
  // A backup or restore starts such a pod for every volume, and reports its failure itself.
  const volumes = metadata?.labels?.['slipway.io/volume-pod'] ? [] : (spec?.volumes ?? []);
  const claims = volumes.flatMap(({ name, persistentVolumeClaim, ephemeral }) => {
    if (persistentVolumeClaim) return [persistentVolumeClaim.claimName];
    return ephemeral ? [`${metadata?.name}-${name}`] : [];
  });
  return {
    ...podRequests(pod),
    node: spec?.nodeName ?? '',
    ready: podReady(pod),
    over: status?.phase === 'Succeeded' || status?.phase === 'Failed',
    platform: ofPlatform(metadata),
    scheduler: metadata?.namespace === 'kube-system' && metadata.labels?.component === 'kube-scheduler',
    mysql: metadata?.namespace === 'slipway-database' && metadata.labels?.app === 'mysql',
    longhorn: metadata?.namespace === 'longhorn-system' && metadata.labels?.app === 'longhorn-manager',
    ceph: metadata?.namespace === 'rook-ceph' && /^rook-ceph-(osd|mon)$/.test(metadata.labels?.app ?? ''),
    stateful: controllerKind(pod) === 'StatefulSet' && isDeletedByOutOfServiceTaint(pod) ? keyOf(pod) : null,
    evictable: isEvictable(pod),
    claims: claims.map((name) => `${metadata?.namespace ?? ''}/${name}`),
  };
}

function claimSeen({ metadata, spec, status }: V1PersistentVolumeClaim): Omit<ClaimStatusSummary, 'wanted'> {
  const annotations = metadata?.annotations ?? {};
  return {
    namespace: metadata?.namespace ?? '',
    name: metadata?.name ?? '',
    storageClass: spec?.storageClassName ?? annotations[classAnnotation] ?? '',
    bound: status?.phase === 'Bound',
    node: annotations[nodeAnnotation] ?? '',
    ...(status?.phase === 'Pending' &&
      !annotations[provisionerAnnotation] &&
      !ofPlatform(metadata) && { unrequested: true }),
  };
}

function nodeReading(node: V1Node, pods: PodSeen[], needsConfirmation: (pod: PodSeen) => boolean): NodeSnapshot {
  const { metadata, spec, status } = node;
  const allocatable = status?.allocatable ?? {};
  const sum = (what: keyof Requests) => pods.reduce((total, pod) => total + pod[what], 0);
  // Ignore the node controller's taints: they reflect node conditions, which are reported separately.
  const forbids = (spec?.taints ?? []).some(
    ({ key, effect }) => effect !== 'PreferNoSchedule' && !key.startsWith('node.kubernetes.io/'),
  );
  const stuckPods =
    nodeReady(node) === 'unknown'
      ? pods
          .filter(needsConfirmation)
          .flatMap(({ stateful }) => stateful ?? [])
          .sort()
      : [];
  return {
    name: metadata?.name ?? '',
    address: status?.addresses?.find(({ type }) => type === 'InternalIP')?.address ?? '',
    ready: nodeReady(node),
    schedulable: !spec?.unschedulable && !forbids,
    version: status?.nodeInfo?.kubeletVersion ?? '',
    controlPlane: metadata?.labels?.[controlPlaneLabel] !== undefined,
    cpu: { asked: sum('cpu'), of: quantityToNumber(allocatable.cpu) },
    memory: { asked: sum('memory'), of: quantityToNumber(allocatable.memory) },
    pods: pods.length,
    ...(stuckPods.length > 0 && { stuckPods }),
    pressures: (status?.conditions ?? [])
      .filter((condition) => condition.type.endsWith('Pressure') && condition.status === 'True')
      .map(({ type }) => type),
  };
}
