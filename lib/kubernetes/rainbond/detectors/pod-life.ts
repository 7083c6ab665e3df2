import type { V1ContainerState, V1ContainerStatus, V1Pod } from '@kubernetes/client-node';
import { eventLastTimestamp, podName } from '../../cluster-state';
import { containerKey } from '../crash-log-cache';
import {
  createdAt,
  type DiagnosisContext,
  firstSeen,
  isDead,
  jobOf,
  lastTermination,
  nameOf,
  type Symptom,
  statusesOf,
} from '../diagnosis-context';
import { timeOf } from '../objects';
import { databaseSymptom, isDatabaseFault } from './database-fault';
import { mountGracePeriod, probeGracePeriod } from './first-start';

/**
 * The number of container exits that counts as a crash. The kubelet restarts a container immediately after the first
 * exit, and backs off after the second.
 */
const crashEnds = 2;
/** Milliseconds for which an exit is still reported although the container is ready again, since it may recur. */
export const afterMs = 60_000;

export function detectPodLifecycleSymptoms(look: DiagnosisContext): Symptom[] {
  return look.objects.pods.flatMap((pod) => {
    if (pod.metadata?.deletionTimestamp || pod.status?.phase === 'Succeeded') return [];
    const evicted = evictedSign(look, pod);
    if (evicted !== undefined) return evicted ?? [];
    const dead = deadSign(look, pod);
    if (dead !== undefined) return dead ?? [];
    // Exits of a Job's pods are reported by the Job detector.
    const ends = jobOf(pod) === undefined;
    const signs = statusesOf(pod).flatMap(
      (status) =>
        memorySign(look, pod, status) ??
        (ends ? (livenessSign(look, pod, status) ?? crashSign(look, pod, status)) : null) ??
        readinessSign(look, pod, status) ??
        [],
    );
    return signs.length > 0 ? signs : (mountSign(look, pod) ?? []);
  });
}

const base = (look: DiagnosisContext, pod: V1Pod, container: string) => ({
  subject: podName(pod),
  component: look.componentOf(pod),
  same: `${look.componentOf(pod)} ${container}`,
});

/** Detects an eviction. Returns undefined if the pod wasn't evicted, or null if it has been replaced. */
function evictedSign(look: DiagnosisContext, pod: V1Pod): Symptom | null | undefined {
  if (pod.status?.reason !== 'Evicted') return undefined;
  if (isReplaced(look, pod)) return null;
  const message = pod.status.message ?? '';
  const resource = /low on resource: (\S+?)\./.exec(message)?.[1] ?? '';
  return {
    kind: resource === 'memory' ? 'memory' : 'storage',
    variant: resource === 'memory' ? 'evicted' : 'disk-pressure',
    ...base(look, pod, ''),
    since: timeOf(pod.status.startTime) || createdAt(pod),
    values: { node: pod.spec?.nodeName ?? '', resource },
    evidence: look.clean(message),
  };
}

function isReplaced(look: DiagnosisContext, pod: V1Pod): boolean {
  const component = look.componentOf(pod);
  return look.objects.pods.some(
    (other) => !isDead(other) && look.componentOf(other) === component && statusesOf(other).some(({ ready }) => ready),
  );
}

/**
 * Reasons for which the kubelet rejects a pod, for example after a reboot: scheduler filters that it rechecks
 * (NodeAffinity, NodePorts, …) and its own. Newer kubelets start the message with "Pod was rejected".
 */
const rejected = /^(Node(Affinity|Name|Ports|Unschedulable)|TaintToleration|OutOf\w+|\w*AdmissionError|PodOS\w+)$/;
const shutdown = /^(Terminated|NodeShutdown|Shutdown)$/;

/**
 * Detects a failed pod. Returns undefined if the pod hasn't failed or belongs to a Job, or null if it has been
 * replaced.
 */
function deadSign(look: DiagnosisContext, pod: V1Pod): Symptom | null | undefined {
  if (!isDead(pod) || jobOf(pod) !== undefined) return undefined;
  if (isReplaced(look, pod)) return null;
  const { reason = '', message = '' } = pod.status ?? {};
  const variant = shutdown.test(reason)
    ? 'shutdown'
    : rejected.test(reason) || message.startsWith('Pod was rejected')
      ? 'rejected'
      : reason === 'NodeLost'
        ? 'lost'
        : 'other';
  const ends = statusesOf(pod).flatMap((status) => {
    const end = status.state?.terminated;
    return end ? [{ end, said: `${status.name}: ${end.reason ?? 'Terminated'}, exit code ${end.exitCode}` }] : [];
  });
  const own = [reason, message].filter(Boolean).join(': ');
  return {
    kind: 'pod-failed',
    variant,
    ...base(look, pod, ''),
    since:
      Math.max(0, ...ends.map(({ end }) => timeOf(end.finishedAt))) || timeOf(pod.status?.startTime) || createdAt(pod),
    values: { node: pod.spec?.nodeName ?? '', reason },
    evidence: look.clean(own || ends.map(({ said }) => said).join('; ') || 'phase Failed'),
  };
}

/** The termination message, or else the log tail; null while the log is being fetched. */
function lastSaid(
  { objects: { lastWords } }: DiagnosisContext,
  pod: V1Pod,
  status: V1ContainerStatus,
  { exitCode, message }: NonNullable<V1ContainerState['terminated']>,
): string | null {
  if (message || exitCode === 0 || !lastWords) return message ?? '';
  return lastWords.get(containerKey(pod, status)) ?? null;
}

const over = (look: DiagnosisContext, status: V1ContainerStatus) =>
  status.ready && look.now - timeOf(lastTermination(status)?.finishedAt) >= afterMs;

function memorySign(look: DiagnosisContext, pod: V1Pod, status: V1ContainerStatus): Symptom | null {
  const end = lastTermination(status);
  if (end?.reason !== 'OOMKilled' || over(look, status)) return null;
  const limit = pod.spec?.containers.find(({ name }) => name === status.name)?.resources?.limits?.memory ?? '';
  return {
    kind: 'memory',
    variant: limit ? 'limit' : 'node',
    ...base(look, pod, status.name),
    since: timeOf(end.finishedAt) || createdAt(pod),
    values: { container: status.name, limit, node: pod.spec?.nodeName ?? '', restarts: status.restartCount },
    evidence: look.clean(`${status.name}: OOMKilled, exit code ${end.exitCode}, ${status.restartCount} restarts`),
  };
}

function crashSign(look: DiagnosisContext, pod: V1Pod, status: V1ContainerStatus): Symptom | null {
  const { reason = '', message: refused = '' } = status.state?.waiting ?? {};
  const own = base(look, pod, status.name);
  const common = { container: status.name, restarts: status.restartCount, node: pod.spec?.nodeName ?? '' };
  if (reason === 'CreateContainerConfigError' || reason === 'CreateContainerError' || reason === 'RunContainerError') {
    const since = timeOf(pod.status?.conditions?.find(({ type }) => type === 'PodScheduled')?.lastTransitionTime);
    if (look.now - since < mountGracePeriod(look, refused)) return null;
    const variant = reason === 'CreateContainerConfigError' ? 'config' : 'start';
    return { kind: 'crash', variant, ...own, since, values: common, evidence: look.clean(`${reason}: ${refused}`) };
  }
  const end = lastTermination(status);
  if (!end || over(look, status) || (end.exitCode === 0 && status.state?.terminated && !status.restartCount))
    return null;
  const ends = status.restartCount + (status.state?.running ? 0 : 1);
  if (ends < crashEnds) return null;
  const message = lastSaid(look, pod, status, end);
  // Wait for the log, which may reveal the cause.
  if (message === null) return null;
  const said = look.clean(lastLine(message));
  const since = timeOf(end.finishedAt) || createdAt(pod);
  const values = { ...common, exitCode: end.exitCode, said };
  const evidence = said || look.clean(`${status.name}: ${end.reason ?? 'ended'}, exit code ${end.exitCode}`);
  const fault = message.split('\n').findLast(isDatabaseFault);
  if (fault !== undefined) {
    const { values: found, ...of } = databaseSymptom(look, status.name === 'rbd-app-ui' ? 'console' : 'region', fault);
    return { ...own, since, ...of, values: { ...values, ...found }, evidence: look.clean(fault) };
  }
  return {
    kind: 'crash',
    variant: end.signal || end.exitCode > 128 ? 'signal' : 'exit',
    ...own,
    since,
    values,
    evidence,
  };
}

/** When the kubelet kills a container for a failed probe, the probe is the cause rather than the crash. */
function livenessSign(look: DiagnosisContext, pod: V1Pod, status: V1ContainerStatus): Symptom | null {
  if (over(look, status)) return null;
  const killed = look
    .eventsOf('Pod', nameOf(pod), 'Killing')
    .some(({ message }) => message?.includes('failed liveness probe') && message.includes(status.name));
  return probeSign(look, pod, status, 'liveness', killed) ?? probeSign(look, pod, status, 'startup', killed);
}

function readinessSign(look: DiagnosisContext, pod: V1Pod, status: V1ContainerStatus): Symptom | null {
  return status.ready || !status.state?.running ? null : probeSign(look, pod, status, 'readiness', false);
}

function probeSign(
  look: DiagnosisContext,
  pod: V1Pod,
  status: V1ContainerStatus,
  probe: 'liveness' | 'readiness' | 'startup',
  killed: boolean,
): Symptom | null {
  if (status.ready) return null;
  const prefix = `${probe[0]?.toUpperCase()}${probe.slice(1)} probe `;
  const failures = look
    .eventsOf('Pod', nameOf(pod), 'Unhealthy')
    .filter(
      ({ message, involvedObject }) => message?.startsWith(prefix) && isOf(involvedObject.fieldPath, status.name),
    );
  const last = failures.at(-1);
  if (!last) return null;
  // Events accumulate across restarts, but readiness concerns only the current container.
  const started = probe === 'readiness' ? timeOf(status.state?.running?.startedAt) : 0;
  if (eventLastTimestamp(last) < started) return null;
  const since = Math.max(Math.min(...failures.map(firstSeen)), started);
  if (!killed && look.now - since < probeGracePeriod(look, pod)) return null;
  const said = look.clean((last.message ?? '').replace(/^\w+ probe (?:failed|errored)[^:]*: ?/, ''));
  return {
    kind: 'probe',
    variant: probe,
    ...base(look, pod, status.name),
    since,
    values: { container: status.name, said, node: pod.spec?.nodeName ?? '', restarts: status.restartCount },
    evidence: look.clean(last.message ?? ''),
  };
}

const isOf = (fieldPath: string | undefined, container: string) =>
  fieldPath === undefined || fieldPath.includes(`{${container}}`);

/** Detects mount failures from events, since the pod status doesn't report them. */
function mountSign(look: DiagnosisContext, pod: V1Pod): Symptom | null {
  if (!statusesOf(pod).some(({ state }) => state?.waiting)) return null;
  const last = look.eventsOf('Pod', nameOf(pod), 'FailedMount', 'FailedAttachVolume', 'FailedCreatePodSandBox').at(-1);
  const message = last?.message ?? '';
  if (!last || look.now - firstSeen(last) < mountGracePeriod(look, message)) return null;
  const variant =
    last.reason === 'FailedCreatePodSandBox'
      ? 'sandbox'
      : /hostPath type check failed/.test(message)
        ? 'host-path'
        : /(?:secret|configmap) "?[^"]+"? not found/i.test(message)
          ? 'mount-object'
          : 'mount';
  return {
    kind: 'storage',
    variant,
    ...base(look, pod, ''),
    since: firstSeen(last),
    values: {
      node: pod.spec?.nodeName ?? '',
      volume: /volume "([^"]+)"/.exec(message)?.[1] ?? '',
      path: /hostPath type check failed: (\S+)/.exec(message)?.[1] ?? '',
    },
    evidence: look.clean(message),
  };
}

const lastLine = (text: string) => text.trimEnd().split('\n').at(-1) ?? '';
