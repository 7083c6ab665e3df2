import { type Component, type Warning, warnings } from './component';
import { isStateful, type PredictionInput } from './predict';

/** Finds unsafe settings, and the facts that decide which remedy is safe. */
export function adviceFor(subject: PredictionInput): Pick<Component, 'storesData' | 'fromRainbond' | 'warnings'> {
  const { workload, pods, volumes, unplaceable } = subject;
  const { database = false, maxUnavailable, replicas, claims, labels, fixedNode } = workload;
  const rolling = maxUnavailable !== undefined;
  const exclusive = volumes.filter((volume) => volume.exclusive || volume.localTo);
  // On a shared volume, even `Recreate` starts a second writer while the first one's host is only cut off.
  const oneWriter = !rolling && replicas <= 1 && exclusive.length > 0;
  // Pods on one node can share a ReadWriteOnce volume.
  const oneNode = fixedNode || unplaceable === 'placement' || volumes.some(({ localTo }) => localTo);
  const found: Record<Warning, boolean> = {
    'stateless-database': database && !oneWriter,
    'blocked-update': rolling && maxUnavailable < replicas && exclusive.length > 0 && !oneNode,
  };
  return {
    storesData: database || isStateful(workload) || claims.length > 0 || pods.some(({ hostPath }) => hostPath),
    fromRainbond: Boolean(labels.service_id),
    warnings: warnings.filter((warning) => found[warning]),
  };
}
