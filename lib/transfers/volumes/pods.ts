import type { V1Pod } from '@kubernetes/client-node';

export const uidOf = (pod: V1Pod): string => pod.metadata?.uid ?? '';
export const nodeOf = (pod: V1Pod): string => pod.spec?.nodeName ?? '';

/** Where the pod's containers mount the claim. */
export function mountsOf({ spec }: V1Pod, claim: string) {
  const volumes = (spec?.volumes ?? []).filter((each) => each.persistentVolumeClaim?.claimName === claim);
  return [...(spec?.containers ?? []), ...(spec?.initContainers ?? [])].flatMap((container) =>
    (container.volumeMounts ?? []).flatMap(({ name, mountPath: path, readOnly }) => {
      const source = volumes.find((each) => each.name === name)?.persistentVolumeClaim;
      return source ? [{ container: container.name, path, writable: !readOnly && !source.readOnly }] : [];
    }),
  );
}

/** The scheduled pods that mount any of the claims, including those that haven't started or have finished. */
export const podsMountingClaims = (pods: V1Pod[], claims: string[]): V1Pod[] =>
  pods.filter((pod) => nodeOf(pod) && claims.some((claim) => mountsOf(pod, claim).length > 0));

export const isActive = ({ status }: V1Pod): boolean =>
  status?.phase === 'Pending'
    ? [...(status.initContainerStatuses ?? []), ...(status.containerStatuses ?? [])].some(
        ({ state, restartCount }) => !state?.waiting || restartCount > 0,
      )
    : status?.phase !== 'Succeeded' && status?.phase !== 'Failed';

/** Whether any pod started since `before` and so may have written data, even if it has already finished. */
export function anyPodStarted(before: V1Pod[], now: V1Pod[]): boolean {
  return now.some((pod) => {
    const earlier = before.find((each) => uidOf(each) === uidOf(pod));
    return !earlier || (!isActive(earlier) && (isActive(pod) || pod.status?.phase !== earlier.status?.phase));
  });
}

export const awaitsStartupProbe = ({ status }: V1Pod): boolean =>
  (status?.containerStatuses ?? []).some(({ state, started }) => state?.running && started === false);

/** Returns the probes that would restart a paused container. TCP probes still pass, because the kernel handles them. */
const fatalProbes = ({ spec }: V1Pod) =>
  [...(spec?.containers ?? []), ...(spec?.initContainers ?? [])].flatMap(({ livenessProbe: probe }) =>
    probe && !probe.tcpSocket ? [probe] : [],
  );

/** The longest pause that no liveness probe can turn into a restart. The first probe may fail as the pause begins. */
export const maxSafePauseSeconds = (pods: V1Pod[]): number =>
  Math.min(
    ...pods
      .flatMap(fatalProbes)
      .map(({ failureThreshold = 3, periodSeconds = 10 }) => (failureThreshold - 1) * periodSeconds - 1),
  );

/** After this time, each liveness probe has run again and reset its count of failures. */
export const recoverySeconds = (pods: V1Pod[]): number =>
  Math.max(0, ...pods.flatMap(fatalProbes).map(({ periodSeconds = 10 }) => periodSeconds + 1));
