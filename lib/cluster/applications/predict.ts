import { tolerationSeconds } from '@/lib/kubernetes/tolerations';
import type { WorkloadPod } from '@/lib/kubernetes/workloads/reading';
import {
  detachSeconds,
  longhornMoveSeconds,
  longhornSeconds,
  outageSeconds,
  startSeconds,
} from '@/lib/plan/availability/times';
import { type Loss, type Reason, reasons } from './component';
import type { PlatformEffect } from './platform-effects';
import type { PlacedVolume } from './volumes';
import type { Workload } from './workloads';

export type PredictionInput = {
  workload: Workload;
  /** The workload's ready pods or, if none is ready, its pods on ready nodes. */
  pods: WorkloadPod[];
  volumes: PlacedVolume[];
  /** Whether clients reach the workload through the application entry. */
  exposed: boolean;
  /** Why none of `pods` can run on another host. */
  unplaceable: Reason | undefined;
  /** Whether the workload uses an image from the plan's registry. */
  usesRegistry: boolean;
  /** Whether the cluster runs the service slipway-volume-failover. */
  releasesVolumes: boolean;
};

/** A toleration this long dominates the outage, so it is reported as a reason. */
const slowSeconds = 120;
const replacedAtOnce = ['Deployment', 'ReplicaSet', 'ReplicationController'];

/** Operators that manage pods themselves usually give them a stable identity, as a StatefulSet does. */
export const isStateful = ({ kind }: Workload): boolean => ![...replacedAtOnce, 'Pod', 'DaemonSet'].includes(kind);

type Conditions = Partial<Record<Reason, boolean>>;
const those = (conditions: Conditions): Reason[] => reasons.filter((reason) => conditions[reason]);

/** DaemonSets are excluded, because their hostPath data is specific to each node. */
const usesHostPath = ({ workload, pods, volumes }: PredictionInput): boolean =>
  workload.kind !== 'DaemonSet' && [...pods, ...volumes].some(({ hostPath }) => hostPath);

/** Why a workload can't continue on another host, even after an orderly drain. */
export function pinningReasons(subject: PredictionInput): Reason[] {
  const { workload, volumes, unplaceable } = subject;
  const local = volumes.some(({ localTo }) => localTo);
  return those({
    'local-volume': local,
    'host-path': usesHostPath(subject),
    'no-controller': workload.kind === 'Pod',
    placement: workload.fixedNode || workload.kind === 'DaemonSet' || (unplaceable === 'placement' && !local),
    'no-room': unplaceable === 'no-room',
  });
}

/**
 * Predicts how a workload is affected by the loss of `host` and its disks.
 * @param replaceSeconds the time until a pod without a toleration or a volume is ready on another host
 */
export function predict(subject: PredictionInput, host: string, effect: PlatformEffect, replaceSeconds: number): Loss {
  const { workload, pods, volumes } = subject;
  const here = pods.filter(({ node }) => node === host);
  const running = pods.length > 0;
  const exposed = running && subject.exposed;
  // Prefer the actual replica locations to the availability model.
  const modelled = volumes.some(({ planned, replicas }) => planned && !replicas);
  const served = running && volumes.some(({ server }) => server === host);
  const waitsForStorage = running && volumes.some(({ planned, freesPods }) => planned && !freesPods);
  const storageSeconds = Math.max(
    served ? longhornSeconds.sharedVolume.to : 0,
    waitsForStorage ? effect.storageSeconds : 0,
  );

  const lost = those({
    'local-volume': volumes.some(({ localTo }) => localTo === host),
    'host-path': here.length > 0 && usesHostPath(subject),
    'one-volume-replica': volumes.some(({ replicas }) => replicas?.length === 1 && replicas[0] === host),
    storage: modelled && effect.dataLost,
  });
  const moving = here.length === pods.length ? here[0] : undefined;
  const move = moving && replacement(subject, moving);
  const blockers = [
    ...those({
      storage: running && modelled && effect.storageDown,
      quorum: effect.apiDown && (Boolean(move) || served),
      entry: exposed && effect.entryDown,
      registry: Boolean(move) && subject.usesRegistry && effect.registryDown && !effect.apiDown,
    }),
    ...(move?.blockers ?? []),
  ];
  const alone: Reason[] = move ? [workload.replicas > 1 ? 'one-host' : 'one-replica'] : [];
  if (lost.length + blockers.length > 0) {
    const all = [...lost, ...blockers, ...alone];
    const outcome = lost.length > 0 ? 'loses-data' : 'needs-person';
    return { outcome, seconds: null, reasons: reasons.filter((reason) => all.includes(reason)) };
  }
  const storage = those({ 'storage-failover': storageSeconds > 0, remount: served });
  if (move) {
    const started = replaceSeconds + move.seconds + storageSeconds;
    // The new host may not have the image.
    const pulled = subject.usesRegistry ? effect.registrySeconds + startSeconds : 0;
    return {
      outcome: 'returns',
      seconds: Math.max(started, pulled),
      reasons: [...alone, ...move.delays, ...those({ 'image-pull': pulled > started }), ...storage],
    };
  }
  // Until the replicas have been read, any host may have one.
  const losesReplica = running && volumes.some(({ replicas, freesPods }) => replicas?.includes(host) ?? freesPods);
  const endpointSeconds = exposed && here.length > 0 ? effect.endpointSeconds : 0;
  // The next gateway may try the lost replica first.
  const entrySeconds = exposed && effect.entrySeconds > 0 ? effect.entrySeconds + effect.retrySeconds : 0;
  const pause = Math.max(storageSeconds, entrySeconds, losesReplica ? longhornSeconds.lostReplica : 0);
  // A stale endpoint is no pause, because the other replicas answer their share of the requests.
  const outcome = pause >= outageSeconds ? 'returns' : 'keeps-running';
  const seconds = Math.max(pause, endpointSeconds) || null;
  // While the Kubernetes API is down, the failed replica isn't removed from Service endpoints.
  const quorum = effect.apiDown && here.length > 0;
  const pauses = those({
    'lost-replica': losesReplica && longhornSeconds.lostReplica > storageSeconds,
    'stale-endpoint': endpointSeconds > storageSeconds,
    'entry-failover': entrySeconds > storageSeconds,
  });
  return { outcome, seconds, reasons: [...storage, ...those({ quorum }), ...pauses] };
}

/** What prevents or delays the replacement of a pod on an unreachable node. */
function replacement(
  subject: PredictionInput,
  pod: WorkloadPod,
): { blockers: Reason[]; delays: Reason[]; seconds: number } {
  const { workload, volumes, releasesVolumes } = subject;
  const { kind } = workload;
  const toleration = tolerationSeconds(pod.tolerations);
  // Longhorn force-deletes only these kinds of pods.
  const freed =
    ['StatefulSet', 'Deployment', 'ReplicaSet'].includes(kind) && volumes.some(({ freesPods }) => freesPods);
  const stateful = isStateful(workload);
  const exclusive = volumes.filter((volume) => volume.exclusive);
  const forcedDetach = exclusive.some(({ freesPods }) => !(freed && freesPods));
  // The service releases only pods whose claims are all Longhorn block volumes.
  const releasable = freed && !forcedDetach && exclusive.length === volumes.length;
  const blockVolumes = Math.min(exclusive.length, pod.claims.length);
  const moved = longhornMoveSeconds({ graceSeconds: pod.graceSeconds, blockVolumes }, releasable && releasesVolumes);
  const wait = forcedDetach ? detachSeconds : stateful || blockVolumes > 0 ? moved : 0;
  const pinned = pinningReasons(subject);
  const stuck = those({ 'never-evicted': toleration === null, stateful: stateful && !freed });
  return {
    // Eviction doesn't help a pod that can't be rescheduled. A pod with a hostPath volume can be, but loses its data.
    blockers: pinned.some((reason) => reason !== 'host-path') ? pinned : [...pinned, ...stuck],
    delays: those({
      'volume-attached': forcedDetach,
      'slow-eviction': (toleration ?? 0) >= slowSeconds,
      'slow-release': releasable && !releasesVolumes,
    }),
    seconds: (toleration ?? 0) + wait,
  };
}
