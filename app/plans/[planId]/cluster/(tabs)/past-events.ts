import type { PastEvent } from '@/components/cluster/activity/event-list';
import { passedCount } from '@/components/preflight/matrix';
import type { Report } from '@/lib/preflight/result';
import type { RunSummary } from '@/lib/runs/run-view';

/** Lists a plan's finished runs and its latest preflight, if finished. */
export function pastEvents(runs: RunSummary[], report: Report | null): PastEvent[] {
  const over = runs.flatMap(({ number, kind, state, finishedAt }): PastEvent[] =>
    finishedAt === null ? [] : [{ kind: 'run', at: finishedAt, number, runKind: kind, state }],
  );
  if (report?.state !== 'finished' || report.finishedAt === null) return over;
  const { results } = report;
  const found = results.filter((result) => result.state === 'finding' && result.severity !== 'info').length;
  return [...over, { kind: 'preflight', at: report.finishedAt, passed: passedCount(results), found }];
}
