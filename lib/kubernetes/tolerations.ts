import type { V1Pod, V1Taint, V1Toleration } from '@kubernetes/client-node';

export const tolerates = ({ key, operator, value = '', effect }: V1Toleration, taint: V1Taint): boolean =>
  (!key || key === taint.key) &&
  (!effect || effect === taint.effect) &&
  (operator === 'Exists' || value === (taint.value ?? ''));

/** How long a pod stays on an unreachable node; null if it is never evicted. Kubernetes uses the first matching toleration. */
export function tolerationSeconds(tolerations: V1Toleration[] = []): number | null {
  const taint = { key: 'node.kubernetes.io/unreachable', effect: 'NoExecute' };
  const found = tolerations.find((each) => tolerates(each, taint));
  if (!found) return 0;
  return found.tolerationSeconds === undefined ? null : Math.max(0, found.tolerationSeconds);
}

/** Whether Kubernetes evicts the pod from an unreachable node, or already has. */
export const isEvictable = ({ metadata, spec }: V1Pod): boolean =>
  Boolean(metadata?.deletionTimestamp) || tolerationSeconds(spec?.tolerations) !== null;
