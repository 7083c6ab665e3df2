import type { Metadata } from 'next';
import { getTranslations } from 'next-intl/server';
import { AlertsNotice } from '@/components/alerts/alerts-notice';
import { PausedSchedules } from '@/components/plans/paused-schedules';
import { PlansPage } from '@/components/plans/plans-page';
import { listChannels } from '@/lib/alerts/channels';
import { mutedUntil, readMutes } from '@/lib/alerts/mutes';
import { requireUser } from '@/lib/auth/current-user';
import { allowed } from '@/lib/auth/permissions';
import { backupState } from '@/lib/backups/worker';
import { baselineOf } from '@/lib/cluster/baseline';
import { loadInstalledState } from '@/lib/cluster/installed';
import { plansWithPausedSchedules } from '@/lib/operations/schedules/schedules';
import { findingsOf } from '@/lib/plan/findings';
import { runCertificateExpiry } from '@/lib/runs/runs';
import { listCredentials } from '@/lib/store/credentials';
import { factsOf } from '@/lib/store/facts';
import { isPassive } from '@/lib/store/passive';
import { listPlans } from '@/lib/store/plans';
import { snapshotIds } from '@/lib/store/snapshots';
import { readReports } from '@/lib/watch/reports';
import { acceptHostKeys, createHostCredential } from './[planId]/actions';
import { createPlanFromTemplate, duplicatePlan, importPlan, removePlan } from './actions';
import { createPlanOfCluster, previewExistingCluster } from './cluster-actions';
import { resumeSchedules } from './schedule-actions';

const dayMs = 24 * 3600 * 1000;

export async function generateMetadata(): Promise<Metadata> {
  return { title: (await getTranslations('plans'))('title') };
}

export default async function Plans() {
  const user = await requireUser('plan:read');
  const [plans, credentials] = await Promise.all([listPlans(), listCredentials()]);
  const [reports, mutes, channels] = await Promise.all([readReports(), readMutes(), listChannels()]);
  const healthOf = (planId: string) => {
    const report = reports.find((each) => each.planId === planId);
    if (!report) return undefined;
    const { state, whole, problems, next, operation, checkedAt } = report;
    return { state, whole, problems, next, operation, checkedAt, mutedUntil: mutedUntil(mutes, planId) };
  };
  const now = Date.now();
  const rows = await Promise.all(
    plans
      .flatMap(({ document, ...plan }) => (document ? [{ ...plan, document }] : []))
      .map(async (plan) => {
        const { id, revision, document, updatedAt, updatedBy, lastRun } = plan;
        const facts = await factsOf(document.hosts);
        // A revision written by a newer Slipway version must not break the whole list.
        const cluster = await loadInstalledState(id).catch(() => null);
        const installed = cluster && (await baselineOf(cluster).catch(() => null));
        // Skip the bundle: reading it can be slow, and the plan page reports its problems.
        const findings = findingsOf({
          plan: document,
          facts,
          bundle: null,
          credentials,
          now,
          installed,
          installedFixes: cluster?.fixes,
        });
        const endsAt = cluster && (await runCertificateExpiry(cluster.runId).catch(() => null));
        const count = (severity: string) => findings.filter((finding) => finding.severity === severity).length;
        return {
          id,
          revision,
          plan: document,
          changedAt: updatedAt.getTime(),
          changedBy: updatedBy,
          findings: { block: count('block'), warn: count('warn'), info: count('info') },
          certificateDays: endsAt === null ? null : Math.ceil((endsAt - now) / dayMs),
          snapshots: (await snapshotIds(id)).length,
          health: healthOf(id),
          lastRun: lastRun && {
            id: lastRun.id,
            number: lastRun.number,
            state: lastRun.state,
            at: (lastRun.finishedAt ?? lastRun.createdAt).getTime(),
          },
        };
      }),
  );
  const lastBackup = allowed(user, 'backup:write') ? (await backupState()).last : null;
  return (
    <PlansPage
      lastBackup={lastBackup}
      notices={
        <>
          {reports.length > 0 && allowed(user, 'alert:write') && (
            <AlertsNotice
              channels={channels.length}
              failing={channels.filter(({ failure }) => failure).map(({ name }) => name)}
            />
          )}
          <PausedSchedules
            plans={allowed(user, 'backup:write') && (await isPassive()) ? [] : await plansWithPausedSchedules()}
            resume={allowed(user, 'run:start') ? resumeSchedules : null}
          />
        </>
      }
      rows={rows}
      unreadable={plans.filter(({ document }) => document === null).map(({ name }) => name)}
      canRecover={allowed(user, 'backup:write')}
      canWrite={allowed(user, 'plan:write')}
      credentials={allowed(user, 'credential:read') ? credentials : []}
      actions={{ create: createPlanFromTemplate, importPlan, duplicate: duplicatePlan, remove: removePlan }}
      cluster={{
        look: previewExistingCluster,
        create: createPlanOfCluster,
        acceptHostKeys,
        createCredential: createHostCredential,
      }}
      canUseCluster={allowed(user, 'host:connect') && allowed(user, 'credential:write')}
    />
  );
}
