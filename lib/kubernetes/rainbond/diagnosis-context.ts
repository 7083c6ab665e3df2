import type { CoreV1Event, V1ContainerState, V1ContainerStatus, V1Pod } from '@kubernetes/client-node';
import { eventLastTimestamp } from '../cluster-state';
import { operatorName, type RainbondObjects, timeOf } from './objects';
import type { CauseKind } from './state';
import { createSecretRedactor, secretsOf } from './without-secrets';

/** A symptom found by a detector, before root cause analysis. */
export type Symptom = {
  kind: CauseKind;
  /** The variant of this kind of symptom, which selects the displayed message. */
  variant: string;
  subject: string;
  component: string;
  since: number;
  values: Record<string, string | number>;
  /** The API's message, or else raw fields and values, because this is shown untranslated. */
  evidence: string;
  /** Grouping key: symptoms with the same kind, variant and key form one cause. */
  same: string;
  /** Names of the pending claims, or of the claims that a pod is waiting for. */
  claims?: string[];
};

/** A snapshot of the objects, with lookups shared by all detectors. */
export class DiagnosisContext {
  readonly objects: RainbondObjects;
  readonly now: number;
  /** Redacts secrets from API text. */
  readonly clean: (text: string) => string;
  readonly #events: Map<string, CoreV1Event[]>;
  readonly #names: Set<string>;

  constructor(objects: RainbondObjects, now: number) {
    this.objects = objects;
    this.now = now;
    this.clean = createSecretRedactor(secretsOf(objects));
    this.#names = new Set(objects.components.map((component) => component.metadata?.name ?? ''));
    this.#events = Map.groupBy(
      objects.events.toSorted((a, b) => eventLastTimestamp(a) - eventLastTimestamp(b)),
      ({ involvedObject: { kind, name } }) => `${kind}/${name}`,
    );
  }

  /** Returns an object's events, oldest first. */
  eventsOf(kind: string, name: string | undefined, ...reasons: string[]): CoreV1Event[] {
    return (this.#events.get(`${kind}/${name}`) ?? []).filter((event) => reasons.includes(event.reason ?? ''));
  }

  /** The pod's RbdComponent, or `rainbond-operator`. Falls back to the name in the pod's labels. */
  componentOf(pod: V1Pod): string {
    const labels = pod.metadata?.labels ?? {};
    const name = labels.name ?? labels.app ?? '';
    if (this.#names.has(name)) return name;
    if (isOperator(pod)) return operatorName;
    const job = jobOf(pod);
    const own = job ?? name;
    return [...this.#names].find((known) => known !== '' && own.startsWith(`${known}-`)) ?? own ?? '';
  }
}

/**
 * Identifies the operator pod by the chart's label or by its default name, which is configurable but rarely changed.
 */
export function isOperator(pod: V1Pod): boolean {
  const labels = pod.metadata?.labels ?? {};
  return (
    labels['control-plane'] !== undefined || labels.name === operatorName || nameOf(pod).startsWith(`${operatorName}-`)
  );
}

/** Returns the name of the Job that created the pod, if any. */
export function jobOf(pod: V1Pod): string | undefined {
  const labels = pod.metadata?.labels ?? {};
  return labels['batch.kubernetes.io/job-name'] ?? labels['job-name'];
}

/** Whether the kubelet will never restart this pod, regardless of its container states. */
export const isDead = ({ status }: V1Pod) => status?.phase === 'Failed' || status?.reason === 'NodeLost';

export const nameOf = (object: { metadata?: { name?: string } }) => object.metadata?.name ?? '';

export const statusesOf = (pod: V1Pod): V1ContainerStatus[] => [
  ...(pod.status?.initContainerStatuses ?? []),
  ...(pod.status?.containerStatuses ?? []),
];

/** The container's last termination; null if it never exited. */
export const lastTermination = ({
  state,
  lastState,
}: V1ContainerStatus): NonNullable<V1ContainerState['terminated']> | null =>
  state?.terminated ?? lastState?.terminated ?? null;

/** When the event first occurred. `eventLastTimestamp` gives the last occurrence. */
export function firstSeen(event: CoreV1Event): number {
  return (
    timeOf(event.firstTimestamp ?? event.eventTime ?? event.metadata.creationTimestamp) || eventLastTimestamp(event)
  );
}

export const createdAt = (object: { metadata?: { creationTimestamp?: Date } }) =>
  timeOf(object.metadata?.creationTimestamp);
