import type { ActivityEntry } from '@/components/cluster/activity/activity-tab';
import type { RunListQuery } from '@/components/runs/list-place';
import { listRuns } from '@/lib/runs/runs';
import { timelineOf } from '@/lib/watch/timeline';

/**
 * Returns one page of runs and health changes, newest first. The cursor `RUN.CHANGE` identifies the last run and the
 * last change shown, so entries with the same timestamp are neither skipped nor repeated.
 */
export async function activityOf(
  planId: string,
  { kind, state, before = '' }: Omit<RunListQuery, 'address'>,
  pageSize = 50,
): Promise<{ entries: ActivityEntry[]; older: string | null }> {
  const [afterRun = '', afterChange = ''] = before.split('.');
  const limit = pageSize + 1;
  const [runs, changes] = await Promise.all([
    kind === 'health' ? [] : listRuns({ planId, kind, state, limit, before: afterRun || undefined }),
    kind === 'health' || (!kind && !state)
      ? timelineOf(planId, { limit, before: /^\d{1,9}$/.test(afterChange) ? Number(afterChange) : undefined })
      : [],
  ]);
  const entries: ActivityEntry[] = [];
  const last = { run: afterRun, change: afterChange };
  // Merge without reordering either list, because the cursors depend on that order.
  while (entries.length < pageSize) {
    const [run, change] = [runs[0], changes[0]];
    if (run && !(change && change.at > run.createdAt)) {
      entries.push({ run });
      last.run = run.id;
      runs.shift();
    } else if (change) {
      entries.push({ change });
      last.change = String(change.id);
      changes.shift();
    } else break;
  }
  return { entries, older: runs.length + changes.length > 0 ? `${last.run}.${last.change}` : null };
}
