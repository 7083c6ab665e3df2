import type { V1Pod } from '@kubernetes/client-node';
import { type DiagnosisContext, nameOf } from '../diagnosis-context';

/** Grace period in milliseconds for volumes, Secrets and ConfigMaps created shortly after the pod. */
export const mountGraceMs = 15_000;
/**
 * Grace period in milliseconds for Secrets that the operator creates only when it reconciles their component. That can
 * take 75 s on a busy host, by which time the kubelet retries only every two minutes.
 */
export const operatorSecretMs = 5 * 60_000;
/**
 * Grace period in milliseconds for probe failures during startup. The operator's probes start after 5 s, run every 5 s
 * and need 3 failures, so a pod counts as unready after 20 s.
 */
export const probeGraceMs = 20_000;
/**
 * Grace period in milliseconds for a component's first start, when the Rainbond console creates its tables and
 * rbd-chaos waits for a mirror list. The operator allows an unresponsive Rainbond console this long before it is
 * killed.
 */
export const firstStartMs = 120_000;

/** The grace period for the missing object named in `message`. */
export function mountGracePeriod({ objects }: DiagnosisContext, message: string): number {
  const missing = /(?:secret|configmap) "([^"]+)" not found/i.exec(message)?.[1] ?? '';
  const made = objects.components.some((component) => missing.startsWith(`${nameOf(component)}-`));
  return made ? operatorSecretMs : mountGraceMs;
}

/** The grace period for the pod's failing probes. */
export function probeGracePeriod(look: DiagnosisContext, pod: V1Pod): number {
  const component = look.objects.components.find((each) => nameOf(each) === look.componentOf(pod));
  const wasReady = component?.status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True');
  return component && !wasReady ? firstStartMs : probeGraceMs;
}
