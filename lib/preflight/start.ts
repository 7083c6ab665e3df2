import { preflightQueue, queue } from '@/lib/runs/worker/queue';
import { databaseUrl } from '@/lib/store/database-url';
import { getPlan } from '@/lib/store/plans';
import type { CheckFilter } from './planned-cells';
import { PreflightError } from './preflight-error';
import { firstReport } from './session';
import { insertReport, latestReport, newReportId } from './store';
import { assertHostsNotBusy, inputOf, type PreflightDependencies, type PreflightJob } from './work';

type StartOptions = PreflightDependencies & { planId: string; user: { name: string }; only?: CheckFilter | undefined };

/**
 * Stores the initial report for the latest saved revision and queues a job for any Slipway instance on this database
 * (`work.ts`). Refused while a run is changing one of the hosts, because the readings would be transient.
 *
 * @throws PreflightError `preflight-running`, `no-hosts`, `nothing-asked`, `no-such-plan`; RunError `cluster-busy`;
 *   PlanStoreError `not-found`
 */
export async function startPreflight({ planId, user, only, ...ways }: StartOptions): Promise<{ reportId: string }> {
  const { document: plan, revision } = await getPlan(planId);
  if (plan.hosts.length === 0) throw new PreflightError('no-hosts');
  const [input, previous, boss] = await Promise.all([
    inputOf({ planId, plan, revision, ways }),
    latestReport(planId),
    queue(databaseUrl()),
  ]);
  const id = newReportId();
  const first = firstReport({ ...input, startedBy: user.name, only, previous, id });
  if (only && !first.results.some(({ state }) => state === 'waiting')) throw new PreflightError('nothing-asked');
  await insertReport(first, async (client) => {
    await assertHostsNotBusy(client, planId, plan);
    const db = { executeSql: (text: string, values?: unknown[]) => client.query(text, values) };
    await boss.send(preflightQueue, { planId, reportId: id } satisfies PreflightJob, { db });
  });
  return { reportId: id };
}
