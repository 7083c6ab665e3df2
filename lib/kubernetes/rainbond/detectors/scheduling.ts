import type { V1Pod } from '@kubernetes/client-node';
import { eventLastTimestamp, podName } from '../../cluster-state';
import { createdAt, type DiagnosisContext, firstSeen, isOperator, nameOf, type Symptom } from '../diagnosis-context';
import { operatorName, timeOf } from '../objects';

/**
 * Grace period in milliseconds for transient scheduling failures: a node that isn't ready, a claim that doesn't exist
 * yet, or an old pod that still uses the port. The kubelet reports Ready within 10 s of its network starting; the
 * operator creates claims in its next pass, after 3 to 5 s.
 */
export const schedulingGraceMs = 20_000;

/** Scheduler message patterns. If reasons affect equally many nodes, the first in this list wins. */
const reasons: [variant: string, pattern: RegExp][] = [
  [
    'node-names',
    /didn't match Pod's node affinity|node selector|didn't match PersistentVolume's node affinity\/selector/,
  ],
  ['volume-node', /volume node affinity conflict|didn't find available persistent volumes to bind/],
  ['ports', /didn't have free ports/],
  ['memory', /Insufficient memory/],
  ['cpu', /Insufficient cpu/],
  ['spread', /anti-affinity rules|topology spread constraints/],
  ['claim', /unbound immediate PersistentVolumeClaims/],
  ['missing-claim', /persistentvolumeclaim "[^"]+" not found/],
  [
    'not-ready',
    /taint \{node\.kubernetes\.io\/(?:not-ready|unreachable|network-unavailable|unschedulable)|were unschedulable/,
  ],
  ['pressure', /taint \{node\.kubernetes\.io\/(?:disk|memory|pid)-pressure/],
  ['taints', /taint/],
  ['too-many-pods', /Too many pods/],
];
const unsettled = new Set(['claim', 'missing-claim', 'not-ready', 'ports']);

export function detectSchedulingSymptoms(look: DiagnosisContext): Symptom[] {
  return [...look.objects.pods.flatMap((pod) => unscheduled(look, pod) ?? []), ...refusedSigns(look)];
}

function unscheduled(look: DiagnosisContext, pod: V1Pod): Symptom | null {
  if (pod.metadata?.deletionTimestamp || pod.spec?.nodeName) return null;
  const condition = pod.status?.conditions?.find(({ type }) => type === 'PodScheduled');
  if (condition?.status !== 'False' || condition.reason === 'SchedulingGated') return null;
  const event = look.eventsOf('Pod', nameOf(pod), 'FailedScheduling').at(-1);
  const message = condition.message ?? event?.message ?? '';
  const variant = mainReason(message);
  const since = timeOf(condition.lastTransitionTime) || createdAt(pod);
  if (unsettled.has(variant) && look.now - since < schedulingGraceMs) return null;
  const taint = /taint \{([^}:]+)/.exec(message)?.[1]?.trim() ?? '';
  return {
    kind: 'scheduling',
    variant,
    subject: podName(pod),
    component: look.componentOf(pod),
    since,
    values: {
      wanted: wantedNodes(pod).join(', '),
      nodes: look.objects.nodes.map(nameOf).sort().join(', '),
      taint,
      claim: /persistentvolumeclaim "([^"]+)"/.exec(message)?.[1] ?? '',
      cpu: asked(pod, 'cpu'),
      memory: asked(pod, 'memory'),
      ports: hostPorts(pod).join(', '),
    },
    evidence: look.clean(message.split(/\.? preemption: /)[0] ?? message),
    same: look.componentOf(pod),
    claims: claimsOf(pod),
  };
}

/**
 * Returns the reason that affects the most nodes in a message such as
 * `0/3 nodes are available: 1 node(s) had untolerated taint {…}, 2 Insufficient memory. preemption: …`.
 * A reason without a count applies to all nodes.
 */
export function mainReason(message: string): string {
  const list = /nodes are available: (.*?)\.?(?: preemption: | no new claims|$)/.exec(message)?.[1] ?? message;
  let best = { variant: 'other', nodes: 0, rank: reasons.length };
  for (const part of list.split(/, (?=\d+ )|; /)) {
    const rank = reasons.findIndex(([, pattern]) => pattern.test(part));
    if (rank < 0) continue;
    const nodes = Number(/^\d+/.exec(part)?.[0] ?? Number.MAX_SAFE_INTEGER);
    if (nodes > best.nodes || (nodes === best.nodes && rank < best.rank))
      best = { variant: reasons[rank]?.[0] ?? 'other', nodes, rank };
  }
  return best.variant;
}

/** Node names and labels required by the pod's affinity or selector. rbd-gateway and rbd-chaos are pinned to nodes. */
function wantedNodes(pod: V1Pod): string[] {
  const terms = pod.spec?.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms;
  const named = (terms ?? []).flatMap((term) =>
    (term.matchExpressions ?? []).filter(({ key }) => key.endsWith('/hostname')).flatMap(({ values }) => values ?? []),
  );
  const labels = Object.entries(pod.spec?.nodeSelector ?? {}).map(([key, value]) => `${key}=${value}`);
  return [...new Set([...named, ...labels])].sort();
}

function asked(pod: V1Pod, resource: 'cpu' | 'memory'): string {
  const requests = (pod.spec?.containers ?? []).flatMap(({ resources }) => resources?.requests?.[resource] ?? []);
  return requests.join(' + ');
}

const hostPorts = (pod: V1Pod) =>
  (pod.spec?.containers ?? []).flatMap(({ ports = [] }) =>
    ports.flatMap(({ hostPort, containerPort }) => hostPort ?? (pod.spec?.hostNetwork ? containerPort : [])),
  );

const claimsOf = (pod: V1Pod) =>
  (pod.spec?.volumes ?? []).flatMap(({ persistentVolumeClaim }) => persistentVolumeClaim?.claimName ?? []);

/** Detects pods rejected by Pod Security or a quota, which shows only in their owner's events. */
function refusedSigns(look: DiagnosisContext): Symptom[] {
  const owners = ['ReplicaSet', 'StatefulSet', 'DaemonSet', 'Job'];
  const refused = look.objects.events.filter(
    ({ reason, involvedObject }) => reason === 'FailedCreate' && owners.includes(involvedObject.kind ?? ''),
  );
  return refused.flatMap((event) => {
    const { kind = '', name = '', namespace } = event.involvedObject;
    const component = kind === 'ReplicaSet' ? name.replace(/-[a-z0-9]+$/, '') : name;
    // Resolved once the owner has created a pod after the event.
    const over = look.objects.pods.some(
      (pod) => nameOf(pod).startsWith(`${name}-`) && createdAt(pod) >= eventLastTimestamp(event),
    );
    if (over) return [];
    const operator =
      component === operatorName ||
      look.objects.pods.some((pod) => isOperator(pod) && nameOf(pod).startsWith(component));
    return {
      kind: operator ? 'operator' : 'scheduling',
      variant: 'refused',
      subject: `${kind.toLowerCase()} ${namespace}/${name}`,
      component,
      since: firstSeen(event),
      values: {},
      evidence: look.clean(event.message ?? ''),
      same: component,
    } satisfies Symptom;
  });
}
