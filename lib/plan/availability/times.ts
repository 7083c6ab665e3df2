import { parseAllDocuments } from 'yaml';
import { rainbondOf } from '@/lib/modules/of-plan';
import {
  applicationFailoverSeconds,
  fastFailover,
  tunesControlPlane,
  usesShortToleration,
} from '../kubernetes/failover';
import type { Plan } from '../schema';
import type { Seconds } from './requirement';

/**
 * Seconds from pod deletion until a block volume is force-detached from a failed node: kube-controller-manager's
 * `maxWaitForUnmountDuration`.
 */
export const detachSeconds = 360;

/** Longhorn's share of an outage, in seconds. docs/reference/benchmarks.md has the measurements. */
export const longhornSeconds = {
  /** Detaching a block volume, then attaching and mounting it elsewhere. The CSI attacher may need a new leader first. */
  reattach: 30,
  /** The resync period of Longhorn's pod controller, which handles one volume of an evicted pod each time. */
  podResync: 30,
  /** kube-controller-manager's `attach-detach-reconcile-sync-period`. */
  attachmentResync: 60,
  /** I/O blocks until the engine drops a lost replica. Its timeout is 8 s, but writes on busy hosts failed for 36 s. */
  lostReplica: 40,
  /** Replacing a shared volume's NFS server, its grace period, and the restart of the pods that mount it. */
  sharedVolume: { from: 60, to: 150 },
} as const;

/**
 * The longest time from a pod's eviction until its replacement has its Longhorn volumes.
 * @param released whether the service slipway-volume-failover ends the idle waits for this pod
 */
export function longhornMoveSeconds(pod: { graceSeconds: number; blockVolumes: number }, released: boolean): number {
  const { reattach, podResync, attachmentResync } = longhornSeconds;
  if (released) return reattach;
  const deleted = pod.graceSeconds + podResync * Math.max(1, pod.blockVolumes);
  return pod.blockVolumes > 0 ? deleted + attachmentResync + reattach : deleted;
}

/** From this length, a pause of all requests counts as an outage, even if no pod stops. */
export const outageSeconds = 60;

/**
 * Leader election if the failed host ran the active controller manager: a 15 s lease plus a retry. The new leader
 * restarts the grace period.
 */
const electionSeconds = 17;
/** Time for a Rainbond pod with a cached image to become Ready. Its first probe runs after 5 to 8 s. */
export const startSeconds = 15;

export type Times = {
  /**
   * Time until an unresponsive node becomes NotReady and stops receiving Service traffic: kube-controller-manager's
   * `node-monitor-grace-period`, 50 s by default, 40 s before Kubernetes 1.32.
   */
  notReadySeconds: number;
  /** Time until application pods are evicted: `notReadySeconds` plus their toleration. */
  evictionSeconds: number;
};

/** Uses the kubeadm override, then the fast failover settings, then the Kubernetes version's defaults. */
export function timesOf(plan: Plan): Times {
  const minor = Number(/^v?1\.(\d+)/.exec(plan.kubernetes.version)?.[1] ?? Number.POSITIVE_INFINITY);
  const { kubeadm } = plan.kubernetes.overrides;
  const notReadySeconds =
    durationSeconds(extraArg(kubeadm, 'controllerManager', 'node-monitor-grace-period')) ??
    (tunesControlPlane(plan) ? fastFailover.graceSeconds : minor < 32 ? 40 : 50);
  const toleration = applicationFailoverSeconds(plan) ?? defaultTolerationSeconds(plan);
  return { notReadySeconds, evictionSeconds: notReadySeconds + toleration };
}

/** The API server's default toleration for an unreachable node. */
export function defaultTolerationSeconds({ kubernetes }: Plan): number {
  const seconds = Number(
    extraArg(kubernetes.overrides.kubeadm, 'apiServer', 'default-unreachable-toleration-seconds') ?? 300,
  );
  return Number.isInteger(seconds) ? seconds : 300;
}

/**
 * Time from a host failure until its Rainbond pod is Ready elsewhere.
 * @param early whether fast failover shortens this pod's toleration
 */
export function podReplacementSeconds(plan: Plan, early = true): Seconds {
  const shortened = early && usesShortToleration(plan) && rainbondOf(plan).failover !== undefined;
  const toleration = shortened ? fastFailover.tolerationSeconds : defaultTolerationSeconds(plan);
  return podReadySeconds(plan, timesOf(plan).notReadySeconds + toleration);
}

/**
 * Time until a replacement pod is Ready, given eviction after `from` seconds. The upper bound includes a leader
 * election.
 */
export function podReadySeconds(plan: Plan, from: number): Seconds {
  const monitorSeconds =
    durationSeconds(extraArg(plan.kubernetes.overrides.kubeadm, 'controllerManager', 'node-monitor-period')) ??
    (tunesControlPlane(plan) ? fastFailover.monitorSeconds : 5);
  return { from, to: from + electionSeconds + monitorSeconds + startSeconds };
}

/** The longest time until a failed node is NotReady, and its pods stop receiving Service traffic. */
export const detectionSeconds = (plan: Plan): number =>
  podReadySeconds(plan, timesOf(plan).notReadySeconds).to - startSeconds;

/** Reads an argument from the override's ClusterConfiguration. Null if unset or unparsable. */
function extraArg(text: string, component: string, name: string): string | null {
  if (!text.includes(name)) return null;
  const documents = parseAllDocuments(text);
  for (const document of Array.isArray(documents) ? documents : []) {
    if (document.errors.length > 0 || document.get('kind') !== 'ClusterConfiguration') continue;
    const args: unknown = document.toJS()?.[component]?.extraArgs;
    const found: unknown = Array.isArray(args) ? args.find((each) => each?.name === name)?.value : null;
    if (typeof found === 'string' || typeof found === 'number') return String(found);
  }
  return null;
}

/** Parses a Go duration with hours, minutes and seconds, such as `20s` or `1m30s`. */
function durationSeconds(text: string | null): number | null {
  const parts = /^(?:(\d+)h)?(?:(\d+)m)?(?:(\d+)s)?$/.exec(text ?? '');
  if (!text || !parts) return null;
  const [hours = 0, minutes = 0, seconds = 0] = parts.slice(1).map((part) => Number(part ?? 0));
  return hours * 3600 + minutes * 60 + seconds;
}
