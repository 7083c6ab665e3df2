import { readBundle } from '@/lib/artifacts/read-bundle';
import type { CachedArtifacts } from '@/lib/artifacts/resolve/find-artifacts';
import { baselineOf, otherClusters, partialBaseline } from '@/lib/cluster/baseline';
import { loadInstalledState } from '@/lib/cluster/installed';
import { releasesOf, withPinnedReleases } from '@/lib/cluster/pinned-releases';
import { type Change, changesOf } from '@/lib/plan/changes/changes';
import type { FactsByHost } from '@/lib/plan/facts';
import type { Finding } from '@/lib/plan/finding';
import { blocking, findingsOf } from '@/lib/plan/findings';
import { emptyBundle } from '@/lib/plan/images/bundle-index';
import type { InstallFix } from '@/lib/plan/releases/install-fixes';
import { fixesAfterInstall, fixesOfNextInstall } from '@/lib/plan/rules/update';
import type { Plan } from '@/lib/plan/schema';
import { loadChangesSinceReport } from '@/lib/preflight/changes-since-report';
import { withPreflight } from '@/lib/preflight/findings';
import type { Report } from '@/lib/preflight/result';
import { latestReport } from '@/lib/preflight/store';
import { compile } from '@/lib/runbook/compile';
import { CompileError, type CompileErrorCode } from '@/lib/runbook/compile-error';
import type { Runbook } from '@/lib/runbook/runbook';
import { runbookSha256 } from '@/lib/runbook/sha256';
import { listCredentials } from '@/lib/store/credentials';
import { bundleCacheDir } from '@/lib/store/data-dir';
import { factsOf } from '@/lib/store/facts';
import { getPlan, type StoredPlan } from '@/lib/store/plans';
import { findRequiredUpgrade, type RequiredUpgrade } from './required-upgrade';
import { artifactsToDownload, knownArtifacts } from './wanted-artifacts';

export type Review = {
  stored: StoredPlan;
  facts: FactsByHost;
  /** Findings from plan validation and the preflight. Any blocking finding prevents the install. */
  findings: Finding[];
  /** The newest preflight; null when there was none. */
  report: Report | null;
  /** Artifacts to download; null if there are none. `found` is null until the sources have been queried. */
  artifacts: { found: CachedArtifacts | null } | null;
  /** Null if plan validation has a blocking finding or compilation fails. */
  runbook: Runbook | null;
  /** The runbook's hash; '' if there is no runbook. */
  sha256: string;
  /** The plan as it was installed; null while it has no cluster. */
  before: Plan | null;
  /** Differences from the installed state. */
  changes: Change[];
  /** Fixes that the install applies to a cluster created by an earlier Slipway release. */
  fixes: InstallFix[];
  /** A version change that requires an upgrade instead of an install, or null. */
  beyond: RequiredUpgrade | null;
  /** The compile error; null if compilation succeeded or was skipped because of a blocking finding. */
  refused: { code: CompileErrorCode; values: Record<string, string> } | null;
};

/**
 * Loads and compiles the latest plan revision for review. The page, the export and the start of a run all use this
 * function, so they get an identical runbook.
 * @param unsaved reviewed in place of the latest revision, for a dry run.
 * @throws PlanStoreError `not-found`; PlanDocumentError if a newer Slipway wrote the plan.
 */
export async function loadReview(planId: string, unsaved?: Plan): Promise<Review> {
  const stored = { ...(await getPlan(planId)), ...(unsaved && { document: unsaved }) };
  const cluster = await loadInstalledState(planId);
  const plan = withPinnedReleases(stored.document, cluster);
  const before = cluster && withPinnedReleases(cluster.plan, cluster);
  const installed = await (before ? baselineOf({ ...cluster, plan: before }) : partialBaseline(planId, plan));
  const [facts, bundle, report, credentials, beyond, others] = await Promise.all([
    factsOf(plan.hosts),
    plan.artifacts.kind === 'bundle' && plan.artifacts.folder !== ''
      ? readBundle(plan.artifacts.folder, { cacheDir: bundleCacheDir() })
      : null,
    latestReport(planId),
    listCredentials(),
    // Storage that an unfinished install never started has nothing to upgrade.
    findRequiredUpgrade(planId, before && { ...before, storage: (installed ?? before).storage }, plan),
    otherClusters(planId),
  ]);
  const installedFixes = cluster?.fixes;
  const own = findingsOf({ plan, facts, bundle, credentials, now: Date.now(), installed, installedFixes, others });
  const since = await loadChangesSinceReport(planId, stored.document, report, facts);
  const findings = withPreflight(stored.document, own, report, undefined, since);
  const none = {
    stored,
    facts,
    findings,
    report,
    before,
    changes: installed ? changesOf(installed, plan) : [],
    fixes: fixesOfNextInstall({ plan, facts, installed, installedFixes }),
    beyond,
    artifacts: null,
    runbook: null,
    sha256: '',
    refused: null,
  };
  // A preflight check supersedes the matching plan rule, so accepting the check's risk is enough.
  if (blocking(own).length > 0 && blocking(findings).length > 0) return none;
  const list = artifactsToDownload(plan, facts);
  const found = list && (await knownArtifacts(plan, list));
  const artifacts = list && { found };
  const index = list ? found?.index : plan.artifacts.kind === 'online' ? emptyBundle : bundle?.index;
  if (!index) return { ...none, artifacts };
  try {
    // After a failed install too, the first control plane retains its old settings until the new ones are rolled out.
    const runbook = {
      ...compile(plan, facts, index, planId, before ?? installed),
      releases: releasesOf(plan),
      fixes: fixesAfterInstall({ plan, installed, installedFixes }),
    };
    return { ...none, artifacts, runbook, sha256: runbookSha256(runbook) };
  } catch (error) {
    // Plan validation missed this error. The page shows it instead of the files.
    if (error instanceof CompileError)
      return { ...none, artifacts, refused: { code: error.code, values: error.values } };
    throw error;
  }
}
