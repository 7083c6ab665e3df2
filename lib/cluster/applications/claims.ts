import { isPlatform, type WorkloadsSnapshot } from '@/lib/kubernetes/workloads/reading';

export type ClaimSummary = {
  /** The number of application volumes that need a backup. */
  toBackUp: number;
  /** Deleted claims that exist only until their pods are replaced. `volume` is NAMESPACE/CLAIM. */
  terminating: { volume: string; pod: string }[];
};

export function claimSummaryOf({ claims, pods }: Pick<WorkloadsSnapshot, 'claims' | 'pods'>): ClaimSummary {
  const bound = claims.filter(({ volume }) => volume);
  const terminating = bound
    .filter((claim) => claim.terminating)
    .flatMap(({ namespace, name }) => {
      const user = pods.find((pod) => pod.namespace === namespace && !pod.terminating && pod.claims.includes(name));
      return user ? [{ volume: `${namespace}/${name}`, pod: user.name }] : [];
    });
  return { toBackUp: bound.filter((claim) => !isPlatform(claim) && !claim.needsNoBackup).length, terminating };
}
