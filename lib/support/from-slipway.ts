import { planToYaml } from '@/lib/plan/document/plan-yaml';
import type { Plan } from '@/lib/plan/schema';
import { latestReport } from '@/lib/preflight/store';
import { logText } from '@/lib/runs/logs/log-text';
import { linesAfter, listRuns, runView } from '@/lib/runs/runs';
import { factsOf } from '@/lib/store/facts';
import { timelineOf } from '@/lib/watch/timeline';
import { type Collection, fileName, json } from './collection';

/** Maximum lines collected from the end of each run's log. */
const mostLines = 20_000;

/** Collects Slipway's own records without contacting hosts: the plan, the last preflight and relevant runs. */
export async function collectRecords(
  collection: Collection,
  planId: string,
  { edited, installed }: { edited: Plan; installed: Plan | null },
): Promise<void> {
  const keep = (file: string, read: () => Promise<string | null>) =>
    collection.attempt(`slipway/${file}`, async () => {
      const text = await read();
      if (text !== null) collection.add(`slipway/${file}`, text);
    });
  await keep('plan.yaml', async () => planToYaml(edited));
  await keep('plan-installed.yaml', async () => installed && planToYaml(installed));
  await keep('host-facts.json', async () => json(await factsOf(edited.hosts)));
  await keep('preflight.json', () => latestReport(planId).then((report) => report && json(report)));
  await keep('health-timeline.json', async () => json(await timelineOf(planId, { limit: 500 })));
  await keep('runs.json', async () => json(await listRuns({ planId, limit: 200 })));
  await collection.attempt('slipway/runs', async () => {
    const chosen = await Promise.all([
      listRuns({ planId, limit: 3 }),
      listRuns({ planId, state: 'failed', limit: 3 }),
      listRuns({ planId, kind: 'install', limit: 1 }),
    ]);
    for (const id of new Set(chosen.flat().map((run) => run.id))) {
      const view = await runView(id);
      if (!view) continue;
      const name = `slipway/runs/${view.number}-${fileName(view.kind)}`;
      collection.add(`${name}.json`, json(view));
      collection.add(`${name}.log`, logText(await linesAfter(id, Math.max(0, view.lastSeq - mostLines), mostLines)));
    }
  });
}
