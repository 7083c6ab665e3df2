import type { Health } from '@/lib/cluster/health/health';
import type { ClusterView } from '@/lib/cluster/view';
import { db } from '@/lib/store/db';

/** A cluster's stored health, for the start page, the API and metrics. */
export type HealthReport = Omit<Health, 'undecided'> &
  Pick<ClusterView, 'disks' | 'certificates'> & {
    capabilities: Pick<ClusterView['capabilities'][number], 'id' | 'state'>[];
    /** Empty while the cluster can't be read. */
    hosts: string[];
    /** Time of the latest successful backup; null if there is none. */
    backupAt: number | null;
    /** The number of parts missing from the latest platform backup. */
    backupMissing?: number;
    /** The kind of the operation that is running. */
    operation: string | null;
    /** IDs of the problems attributed to an operation or to host maintenance. */
    planned?: string[];
  };

export type StoredReport = HealthReport & { planId: string; name: string; checkedAt: number };

/** Age at which a report is stale. Monitoring stores a report at least once a minute. */
const staleMs = 180_000;

/** Returns the latest report of one or all clusters. A stale report gets the state `unknown`. */
export async function readReports(planId?: string, now = Date.now()): Promise<StoredReport[]> {
  const rows = await db().clusterHealth.findMany({
    where: { planId },
    select: { planId: true, checkedAt: true, report: true, plan: { select: { name: true } } },
    orderBy: { planId: 'asc' },
  });
  return rows.map((row) => {
    const report = row.report as HealthReport;
    const checkedAt = row.checkedAt.getTime();
    const head = { planId: row.planId, name: row.plan.name, checkedAt };
    if (Math.abs(now - checkedAt) < staleMs) return { ...report, ...head };
    const nothing = { problems: [], working: [], hostsDown: [], hosts: [], capabilities: [], disks: [], next: null };
    return { ...report, ...head, ...nothing, state: 'unknown', whole: false, applications: null, operation: null };
  });
}
