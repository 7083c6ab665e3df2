import type {
  KubernetesObject,
  V1DaemonSet,
  V1Deployment,
  V1Node,
  V1PersistentVolume,
  V1PersistentVolumeClaim,
  V1Pod,
  V1PodSpec,
  V1StatefulSet,
} from '@kubernetes/client-node';
import { nodeReady, podReady, podState } from '../cluster-state';
import { podRequests, quantityToNumber } from '../pod-requests';
import { runsDatabase } from './database';
import type { Controller, Named, WorkloadClaim, WorkloadNode, WorkloadPod, WorkloadVolume } from './reading';

export type ControllerObject = V1Deployment | V1StatefulSet | V1DaemonSet;

const named = ({ metadata }: KubernetesObject): Named => ({
  namespace: metadata?.namespace ?? '',
  name: metadata?.name ?? '',
  labels: metadata?.labels ?? {},
});

const claimsOf = (volumes: V1PodSpec['volumes'] = []): string[] =>
  volumes.flatMap(({ persistentVolumeClaim }) => persistentVolumeClaim?.claimName ?? []);

export function summarizeNode(node: V1Node): WorkloadNode {
  const { name, labels } = named(node);
  const { cpu, memory, pods } = node.status?.allocatable ?? {};
  const cordon = node.spec?.unschedulable ? [{ key: 'node.kubernetes.io/unschedulable', effect: 'NoSchedule' }] : [];
  return {
    name,
    labels,
    ready: nodeReady(node) === 'ready',
    taints: [...(node.spec?.taints ?? []), ...cordon].filter(({ effect }) => effect !== 'PreferNoSchedule'),
    cpu: quantityToNumber(cpu),
    memory: quantityToNumber(memory),
    pods: quantityToNumber(pods),
  };
}

export function summarizeController(kind: string, object: ControllerObject): Controller {
  const { spec } = object as V1StatefulSet;
  const claimTemplates = (spec?.volumeClaimTemplates ?? []).map((claim) => named(claim).name);
  return {
    ...named(object),
    kind,
    replicas: (object as V1DaemonSet).status?.desiredNumberScheduled ?? spec?.replicas ?? 1,
    podLabels: spec?.template?.metadata?.labels ?? {},
    // A claim template overrides the volume with the same name. Rainbond declares both, and the overridden volume's
    // claim never exists.
    claims: claimsOf(spec?.template?.spec?.volumes?.filter(({ name }) => !claimTemplates.includes(name))),
    claimTemplates,
    fixedNode: Boolean(spec?.template?.spec?.nodeName),
    ...(kind === 'Deployment' && {
      database: runsDatabase(spec?.template?.spec),
      ...rollingUpdateOf(object as V1Deployment),
    }),
  };
}

function rollingUpdateOf({ spec }: V1Deployment): Pick<Controller, 'maxUnavailable'> {
  if (spec?.strategy?.type === 'Recreate') return {};
  const { maxUnavailable = '25%', maxSurge = '25%' } = spec?.strategy?.rollingUpdate ?? {};
  const pods = (limit: number | string) =>
    typeof limit === 'number' ? limit : (Number.parseInt(limit, 10) * (spec?.replicas ?? 1)) / 100;
  // If both limits round to zero, Kubernetes stops one pod.
  return { maxUnavailable: Math.max(Math.floor(pods(maxUnavailable)), pods(maxSurge) === 0 ? 1 : 0) };
}

/** rbd-worker writes `WORKLOAD:SERVICE_ID,…` to `_DEPEND_SERVICE`, or to `DEPEND_SERVICE` in Rainbond 5. */
const dependenciesOf = (spec: V1PodSpec | undefined): string[] =>
  (spec?.containers ?? [])
    .flatMap(({ env = [] }) => env.filter(({ name }) => /^_?DEPEND_SERVICE$/.test(name)))
    .flatMap(({ value = '' }) => value.split(','))
    .flatMap((entry) => entry.split(':')[1]?.trim() || []);

export function summarizePod(pod: V1Pod): WorkloadPod {
  const { spec, metadata } = pod;
  const { nodeAffinity, podAffinity, podAntiAffinity } = spec?.affinity ?? {};
  const ready = podReady(pod);
  const { namespace, name, labels } = named(pod);
  const { cpu, memory } = podRequests(pod);
  return {
    namespace,
    name,
    labels,
    cpu,
    memory,
    owner: ownerOf(pod),
    node: spec?.nodeName ?? '',
    ready,
    terminating: Boolean(metadata?.deletionTimestamp),
    found: ready ? '' : whyNotReady(pod),
    claims: claimsOf(spec?.volumes),
    hostPath: writesToHost(spec),
    registries: (spec?.containers ?? []).map(({ image = '' }) => image.replace(/\/.*/, '')),
    dependencies: dependenciesOf(spec),
    graceSeconds: spec?.terminationGracePeriodSeconds ?? 30,
    tolerations: spec?.tolerations ?? [],
    nodeSelector: spec?.nodeSelector,
    nodeTerms: nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms,
    affinity: podAffinity?.requiredDuringSchedulingIgnoredDuringExecution,
    antiAffinity: podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution,
  };
}

/** A Deployment names its ReplicaSets `NAME-HASH`, so they needn't be watched. */
function ownerOf(pod: V1Pod): WorkloadPod['owner'] {
  const { name, labels } = named(pod);
  const owner = pod.metadata?.ownerReferences?.find(({ controller }) => controller) ?? { kind: 'Pod', name };
  const suffix = `-${labels['pod-template-hash']}`;
  return owner.kind === 'ReplicaSet' && owner.name.endsWith(suffix)
    ? { kind: 'Deployment', name: owner.name.slice(0, -suffix.length) }
    : { kind: owner.kind, name: owner.name };
}

function whyNotReady(pod: V1Pod): string {
  const state = pod.status?.conditions?.find(({ type }) => type === 'PodScheduled')?.reason ?? podState(pod);
  return state === 'Running' ? 'NotReady' : state;
}

/** Matches system paths that exist on every host: sockets, devices, logs and configuration. */
const systemPath = /^\/($|(dev|etc|lib|proc|run|sys|tmp|usr\/(bin|lib|share\/zoneinfo)|var\/(log|run))(\/|$))/;

function writesToHost(spec: V1PodSpec | undefined): boolean {
  const mounts = (spec?.containers ?? []).flatMap(({ volumeMounts = [] }) => volumeMounts);
  return (spec?.volumes ?? []).some(
    ({ name, hostPath }) =>
      hostPath && !systemPath.test(hostPath.path) && mounts.some((mount) => mount.name === name && !mount.readOnly),
  );
}

const needsNoBackup = ({ metadata }: V1PersistentVolumeClaim) =>
  metadata?.annotations?.['slipway.io/backup'] === 'exclude' ||
  metadata?.ownerReferences?.some(({ kind }) => kind === 'Pod');

export const summarizeClaim = (claim: V1PersistentVolumeClaim): WorkloadClaim => ({
  ...named(claim),
  volume: claim.spec?.volumeName ?? '',
  ...(claim.metadata?.deletionTimestamp && { terminating: true }),
  ...(needsNoBackup(claim) && { needsNoBackup: true }),
});

export function summarizeVolume({ metadata, spec = {} }: V1PersistentVolume): WorkloadVolume {
  const driver = spec.csi?.driver ?? '';
  const block = spec.csi ? !/nfs|smb|nas/.test(driver) : Boolean(spec.iscsi ?? spec.rbd ?? spec.fc);
  return {
    name: metadata?.name ?? '',
    storageClass: spec.storageClassName ?? '',
    driver,
    handle: spec.csi?.volumeHandle ?? '',
    hostPath: Boolean(spec.hostPath ?? spec.local),
    exclusive: block && !spec.accessModes?.some((mode) => mode.endsWith('Many')),
    nodeTerms: spec.nodeAffinity?.required?.nodeSelectorTerms,
  };
}
