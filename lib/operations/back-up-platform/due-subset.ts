const daysOf = (every: string) => (every === 'day' ? 1 : 7);

/**
 * Selects the share of the data that a scheduled check reads. Consecutive checks cover all data within the retention period, and within
 * seven daily or four weekly checks.
 */
export function dueSubset(every: string, backups: { every: string; keep: number } | undefined, now: number): string {
  const retainedDays = backups ? backups.keep * daysOf(backups.every) : Number.POSITIVE_INFINITY;
  const subsets = Math.max(1, Math.min(every === 'day' ? 7 : 4, Math.floor(retainedDays / daysOf(every))));
  const period = Math.floor(now / (daysOf(every) * 86_400_000));
  return `${(period % subsets) + 1}/${subsets}`;
}
