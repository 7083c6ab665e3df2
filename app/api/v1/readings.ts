import { getTranslations } from 'next-intl/server';
import { z } from 'zod';
import { checkHostAndSaveFacts } from '@/app/plans/[planId]/check-host/check-host-and-save-facts';
import { checkPlan } from '@/app/plans/check-plan';
import { resolveEdit } from '@/app/plans/resolve-edit';
import { ActionFailure } from '@/lib/auth/action-failure';
import { listPendingLinks } from '@/lib/auth/open-links';
import { listPeople } from '@/lib/auth/people';
import { allowed } from '@/lib/auth/permissions';
import { lastRestore } from '@/lib/backups/restore';
import { backupFolders, backupState, readSchedule } from '@/lib/backups/worker';
import { readCurrentClusterView } from '@/lib/cluster/cluster-now';
import { backupOverview } from '@/lib/operations/back-up-platform/overview';
import { describeChangeEffect, effectOfFix } from '@/lib/operations/install/change-section';
import { loadReview, type Review } from '@/lib/operations/install/load-review';
import { unloadedVolumes } from '@/lib/operations/restore-platform/unloaded';
import { schedulesOf } from '@/lib/operations/schedules/schedules';
import { backupList } from '@/lib/operations/snapshots/backup-list';
import { copiesOf } from '@/lib/operations/snapshots/copies/schedule';
import { snapshotsOf } from '@/lib/operations/snapshots/snapshots-of';
import { volumeMethods } from '@/lib/operations/volumes/methods';
import { describeChange } from '@/lib/plan/changes/changes';
import { planInputSchema } from '@/lib/plan/document/plan-input';
import type { Finding } from '@/lib/plan/finding';
import { blocking } from '@/lib/plan/findings';
import { hostSchema } from '@/lib/plan/schema';
import { findingText, type Texts } from '@/lib/preflight/finding-text';
import { preflightFindings } from '@/lib/preflight/findings';
import { latestReport } from '@/lib/preflight/store';
import { backupDataKinds } from '@/lib/runbook/kept-data';
import { linesAfter, listRuns, runView } from '@/lib/runs/runs';
import type { RunView } from '@/lib/runs/view';
import { runStates } from '@/lib/runs/view';
import { listBackups } from '@/lib/store/backup/kept-backups';
import { listCredentials } from '@/lib/store/credentials';
import { listDeletedPlans } from '@/lib/store/deleted-plans';
import { listHostKeys } from '@/lib/store/host-keys';
import { isPassive } from '@/lib/store/passive';
import { getPlan, listPlans, type StoredPlan } from '@/lib/store/plans';
import { draftPlansByCredential } from './draft-credentials';
import { readOnlyAction } from './operation';
import { plainText } from './plain-text';

const ofPlan = z.object({ planId: z.string() });
const nothing = z.object({});

const headOf = ({ id, name, revision, updatedAt, updatedBy, installed }: Omit<StoredPlan, 'document'>) => ({
  ...{ id, name, revision, updatedBy, installed },
  updatedAt: updatedAt.getTime(),
});

/** Adds translated messages, because API clients can't look them up. */
async function withTexts(findings: Finding[]) {
  const t = (await getTranslations()) as unknown as Texts;
  return findings.map((finding) => {
    const { id, severity, risk = false, hosts, path = '' } = finding;
    const { title, detail } = findingText(t, finding);
    return { id, severity, risk, hosts, path, title, detail };
  });
}

export const readPlans = readOnlyAction('plan:read', nothing, async () => (await listPlans()).map(headOf));

export const readPlan = readOnlyAction('plan:read', ofPlan, async ({ planId }) => {
  const stored = await getPlan(planId);
  return { ...headOf(stored), plan: stored.document };
});

export const readReview = readOnlyAction('plan:read', ofPlan, async ({ planId }) =>
  reviewAnswer(await loadReview(planId)),
);

export const previewPlan = readOnlyAction(
  'plan:write',
  ofPlan.extend({ plan: planInputSchema }),
  async ({ planId, plan: given }, user) => {
    const plan = await resolveEdit(planId, given);
    await checkPlan(user, plan, (await getPlan(planId)).document);
    const { findings, refused, changes, fixes } = await reviewAnswer(await loadReview(planId, plan));
    return { findings, refused, changes, fixes };
  },
);

async function reviewAnswer({ stored, findings, report, artifacts, runbook, sha256, changes, fixes, beyond }: Review) {
  const render = await plainText('install');
  const free = blocking(findings).length === 0 && !beyond && report?.state !== 'running';
  return {
    revision: stored.revision,
    runbookSha256: runbook && sha256,
    ready: runbook !== null && free,
    artifacts: artifacts ? (artifacts.found ? ('found' as const) : ('search-first' as const)) : ('none' as const),
    findings: await withTexts(findings),
    refused: beyond && render({ text: `refused.${beyond.code}`, values: beyond.values }),
    fixes: fixes.map((id) => ({ id, detail: render(effectOfFix(id)) })),
    changes: changes.map((change) => ({
      path: change.path,
      class: change.verdict.class,
      title: render({ text: 'review.changes.change', values: describeChange(change) }),
      detail: render(describeChangeEffect(change)),
    })),
  };
}

export const readPreflight = readOnlyAction('plan:read', ofPlan, async ({ planId }) => {
  const [{ document }, report] = await Promise.all([getPlan(planId), latestReport(planId)]);
  if (!report) throw new ActionFailure('no-preflight');
  return { report, findings: await withTexts(preflightFindings(document, report)) };
});

export const readCluster = readOnlyAction('run:read', ofPlan, async ({ planId }) => {
  await getPlan(planId);
  const view = await readCurrentClusterView(planId);
  if (!view) throw new ActionFailure('no-cluster');
  return view;
});

/**
 * Scripts check only `state` before they rely on a backup. Restores aren't listed, because the user has requested or
 * reviewed what they skip.
 */
const failIfPartial = ['back-up-platform'];

export const readRuns = readOnlyAction(
  'run:read',
  z.object({
    planId: z.string().optional(),
    kind: z.string().max(100).optional().meta({ description: 'Name of an operation' }),
    state: z.enum(runStates).optional(),
    before: z.string().max(36).optional().meta({ description: 'Id of the last run of the previous page' }),
    limit: z.number().int().min(1).max(1000).default(50),
  }),
  (filter) => listRuns({ ...filter, failIfPartial }),
);

export const readRun = readOnlyAction('run:read', z.object({ runId: z.string() }), async ({ runId }) => {
  const view = await runView(runId);
  if (!view) throw new ActionFailure('no-such-run');
  return summaryOf(view);
});

function summaryOf({ steps, cluster: _, hosts: _hosts, phases: _phases, version: _version, ...run }: RunView) {
  const partial = steps.some(({ skipped }) => skipped);
  return {
    ...run,
    state: partial && run.state === 'succeeded' && failIfPartial.includes(run.kind) ? ('failed' as const) : run.state,
    steps: steps.length,
    stepsDone: steps.filter(({ state }) => state === 'succeeded' || state === 'satisfied').length,
    partial,
    ...(run.kind === 'restore-platform' && { unloadedVolumes: unloadedVolumes(steps) }),
    failedSteps: steps.flatMap(({ id, host, state, attempts, skippable = false, skipped = false }) => {
      const error = attempts.at(-1)?.error;
      return state === 'failed' && error
        ? [{ id, host, code: error.code, message: error.message, seq: error.seq, skippable, skipped }]
        : [];
    }),
  };
}

export const readLines = readOnlyAction(
  'run:read',
  z.object({
    runId: z.string(),
    after: z.int32().min(0).default(0).meta({ description: 'Number of the last line that you have' }),
    limit: z.number().int().min(1).max(5000).default(1000),
  }),
  async ({ runId, after, limit }) => {
    if (!(await runView(runId))) throw new ActionFailure('no-such-run');
    return linesAfter(runId, after, limit);
  },
);

export const checkHost = readOnlyAction('host:connect', z.object({ host: hostSchema }), ({ host }, user) =>
  checkHostAndSaveFacts(host, user),
);

export const readCredentials = readOnlyAction('credential:read', nothing, async (_input, user) => {
  const drafts = allowed(user, 'credential:write') ? await draftPlansByCredential() : null;
  return (await listCredentials()).map((each) => ({ ...each, replaceableFor: drafts?.get(each.id) ?? null }));
});
export const readHostKeys = readOnlyAction('credential:read', nothing, () => listHostKeys());
export const readPeople = readOnlyAction('people:write', nothing, () => listPeople());
export const readLinks = readOnlyAction('people:write', nothing, () => listPendingLinks());

export const readDeletedPlans = readOnlyAction('run:read', nothing, () => listDeletedPlans());
export const readCopies = readOnlyAction('run:read', ofPlan, ({ planId }) => copiesOf(planId));
export const readPlatformBackups = readOnlyAction('run:read', ofPlan, async ({ planId }) => {
  const overview = await backupOverview(planId);
  return {
    ...overview,
    // Scripts treat every entry of `backups` as complete.
    backups: overview.backups.filter(({ partial }) => !partial),
    list: (await backupList(planId)).map((backup) => ({ ...backup, partial: backup.missing.length > 0 })),
  };
});
export const readVolumeMethods = readOnlyAction('run:read', ofPlan, ({ planId }) => volumeMethods(planId));
export const readSchedules = readOnlyAction('run:read', ofPlan, ({ planId }) => schedulesOf(planId));
export const readSnapshots = readOnlyAction(
  'run:read',
  ofPlan.extend({ of: z.enum(backupDataKinds).default('etcd').meta({ description: 'Which data' }) }),
  ({ planId, of }) => snapshotsOf(planId, of),
);

export const readInstance = readOnlyAction('plan:read', nothing, async () => ({ passive: await isPassive() }));

export const readBackups = readOnlyAction('backup:write', nothing, async () => ({
  state: await backupState(),
  schedule: await readSchedule(),
  backups: await listBackups(await backupFolders()),
  restore: await lastRestore(),
}));
