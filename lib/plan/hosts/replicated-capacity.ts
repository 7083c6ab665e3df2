/**
 * Returns the usable capacity when each replica must be on a different host. Space on the largest hosts counts only as
 * far as the other hosts can replicate it.
 */
export function replicatedCapacity(hosts: number[], copies: number): number {
  const sorted = hosts.toSorted((a, b) => b - a);
  const limits = sorted
    .slice(0, copies)
    .map((_, skipped, { length }) => sorted.slice(skipped).reduce((sum, bytes) => sum + bytes) / (length - skipped));
  return Math.min(...limits);
}
