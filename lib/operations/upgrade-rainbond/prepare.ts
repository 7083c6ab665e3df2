import type { z } from 'zod';
import { listArtifacts } from '@/lib/artifacts/list-artifacts';
import { readCurrentApplications } from '@/lib/cluster/cluster-now';
import { loadInstalledState } from '@/lib/cluster/installed';
import { lineOf, onExistingCluster } from '@/lib/modules/of-plan';
import { emptyBundle } from '@/lib/plan/images/bundle-index';
import type { InstallFix } from '@/lib/plan/releases/install-fixes';
import { releaseName } from '@/lib/plan/releases/rainbond-releases';
import { withRelease } from '@/lib/plan/releases/with-release';
import { withVersions } from '@/lib/plan/releases/with-versions';
import { fixesOfNextInstall } from '@/lib/plan/rules/update';
import { CompileError } from '@/lib/runbook/compile-error';
import { factsOf } from '@/lib/store/facts';
import { getPlan } from '@/lib/store/plans';
import { withAffectedApplications } from '../affected-applications';
import { fixSections } from '../install/change-section';
import type { PreparedOperation } from '../prepared';
import { unappliedPlanSections } from '../upgrade-kubernetes/judge';
import { bundleOf, resolveOnlineArtifacts, type Supplies } from '../upgrade-kubernetes/supplies';
import { compileRainbondUpgrade } from './compile';
import { readRainbond } from './inspect';
import { type Refusal, risksOf, upgradeSections } from './judge';
import type { upgradeRainbond } from './operation';
import { availableReleases, nextReleases } from './releases';

type Form = z.output<typeof upgradeRainbond.form>;

/** An upgrade repeats Rainbond's install steps, so it also applies these fixes to a cluster that lacks them. */
const includedFixes: InstallFix[] = ['build-cache', 'single-api', 'shared-packages'];

/** Uses the cluster's current state, and the bundle or mirrors of the latest plan revision. */
export async function prepareRainbondUpgrade(planId: string, asked: Form): Promise<PreparedOperation> {
  const [{ document: newest, revision }, installed] = await Promise.all([getPlan(planId), loadInstalledState(planId)]);
  const refuse = (
    code: Refusal,
    values: Record<string, string | number> = {},
    known: Partial<PreparedOperation> = {},
  ) => ({
    ...{ plan: newest, revision, form: asked, runbook: null, refused: { code: 'not-compiled' }, why: { code, values } },
    ...known,
  });
  if (!installed) return refuse('no-cluster');
  const { rainbond: before, kubernetes } = installed.plan;
  const { rainbond } = newest;
  if (before.kind === 'none') return refuse('no-rainbond');
  if (!lineOf(before.kind).upgrades) return refuse('old-line', { found: releaseName(before) });
  // Ignore a changed release in the plan, because this upgrade applies it.
  const { version: chart, installVersion } = before;
  const changes = unappliedPlanSections(
    installed,
    withVersions(newest, { rainbond: { version: chart, installVersion } }),
  );
  if (kubernetes.version !== newest.kubernetes.version) changes.push('kubernetes');
  if (changes.length > 0 || rainbond.kind === 'none')
    return refuse('changed', { parts: [...new Set(changes)].join(', ') });

  const [reading, bundle, facts] = await Promise.all([readRainbond(planId), bundleOf(newest), factsOf(newest.hosts)]);
  if (!reading.ok) return refuse('unasked', { problem: reading.problem });
  if (bundle && !bundle.ok) return refuse(bundle.code, bundle.values);
  const { look } = reading;
  const running = look.running ?? { oldest: releaseName(before), newest: releaseName(before) };
  const found = running.oldest;
  const available = availableReleases(newest, rainbond, bundle?.index ?? null, asked.version);
  const fit = nextReleases(available, running, before);
  const wished = fit.find((release) => release === releaseName(rainbond));
  const version = asked.version || wished || fit[0] || '';
  const known = { form: { ...asked, version }, choices: { version: fit.map((each) => ({ value: each, text: each })) } };
  if (version === '') return refuse('no-version', { found, source: newest.artifacts.kind });
  if (!fit.includes(version))
    return refuse('no-such-version', { version, versions: fit.join(', ') || '-', found }, known);

  const plan = withRelease(newest, version);
  const pullsAll = onExistingCluster(newest) && !bundle;
  const supplies: Supplies =
    bundle ??
    (pullsAll
      ? { ok: true, index: emptyBundle }
      : await resolveOnlineArtifacts(plan, { ...listArtifacts(plan, facts), packages: [] }));
  if (!supplies.ok) return refuse(supplies.code, supplies.values, known);
  const { index } = supplies;
  try {
    const runbook = compileRainbondUpgrade(plan, facts, index);
    const about = { plan, rainbond, found, version, look, index, runbook };
    const count = risksOf(about).length;
    const accepted = count === 0 || asked.accept === 'yes';
    const missing = fixesOfNextInstall({ plan, facts, installed: installed.plan, installedFixes: installed.fixes });
    return {
      ...{ plan: newest, revision, ...known, runbook },
      refused: accepted ? null : { code: 'not-compiled' },
      why: accepted ? null : { code: 'risks', values: { count } },
      sections: async () => [
        ...withAffectedApplications(upgradeSections(about), await readCurrentApplications(planId), 'gateway-restart'),
        ...fixSections(missing.filter((fix) => includedFixes.includes(fix))),
      ],
    };
  } catch (error) {
    if (error instanceof CompileError) return refuse(error.code, error.values, known);
    throw error;
  }
}
