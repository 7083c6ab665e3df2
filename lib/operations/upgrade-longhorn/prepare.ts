import type { z } from 'zod';
import { loadInstalledState } from '@/lib/cluster/installed';
import { askCluster } from '@/lib/cluster/open-reader';
import { type LonghornRelease, longhornReleases, releaseOf } from '@/lib/modules/storage/longhorn/release';
import type { BundleIndex } from '@/lib/plan/images/bundle-index';
import { kubernetesMinor } from '@/lib/plan/releases/version';
import type { Plan } from '@/lib/plan/schema';
import { CompileError } from '@/lib/runbook/compile-error';
import { factsOf } from '@/lib/store/facts';
import { getPlan } from '@/lib/store/plans';
import { type PreparedOperation, refusal } from '../prepared';
import { problemOf } from '../problem-of';
import { unappliedPlanSections } from '../upgrade-kubernetes/judge';
import { bundleOf, resolveOnlineArtifacts } from '../upgrade-kubernetes/supplies';
import { longhornArtifacts } from './artifacts';
import { backupRisks } from './backup-risks';
import { compileLonghornUpgrade, type TargetStorage } from './compile';
import { inspectLonghorn, type LonghornState, upgradeProblems } from './inspect';
import type { upgradeLonghorn } from './operation';
import { upgradeSections } from './sections';
import { pathRefusal } from './upgrade-path';

type Form = z.output<typeof upgradeLonghorn.form>;

function hasManifest({ files }: BundleIndex, release: LonghornRelease): boolean {
  const { manifest } = releaseOf({ release });
  return files.some(({ path, sha256 }) => path === manifest.path && sha256 === manifest.sha256);
}

/** Uses the cluster's current state, and the bundle or mirrors of the latest plan revision. */
export async function prepareLonghornUpgrade(planId: string, asked: Form): Promise<PreparedOperation> {
  const [{ document: plan, revision }, installed] = await Promise.all([getPlan(planId), loadInstalledState(planId)]);
  const base = { plan, revision, form: asked };
  if (!installed) return { ...base, ...refusal('no-cluster') };
  const { storage: before, kubernetes } = installed.plan;
  if (before.kind !== 'longhorn') return { ...base, ...refusal('other-storage') };
  const { storage } = plan;
  if (storage.kind !== 'longhorn') return { ...base, ...refusal('changed', { parts: 'storage' }) };
  // Ignore a changed release in the plan, because this upgrade applies it.
  const changes = unappliedPlanSections(
    { ...installed, plan: { ...installed.plan, storage: { ...before, release: undefined } } },
    { ...plan, storage: { ...storage, release: undefined } },
  );
  if (kubernetes.version !== plan.kubernetes.version) changes.push('kubernetes');
  if (changes.length > 0) return { ...base, ...refusal('changed', { parts: [...new Set(changes)].join(', ') }) };

  const [state, bundle] = await Promise.all([askCluster(planId, inspectLonghorn).catch(problemOf), bundleOf(plan)]);
  if (!state || typeof state === 'string') return { ...base, ...refusal('unasked', { problem: state ?? '' }) };
  const { running } = state;
  const found = running.join(', ');
  // An upgrade is finished when the plan records it.
  const isFinished = (version: string) => [releaseOf(before).release, ...running].every((each) => each === version);
  const eligible = longhornReleases.filter((each) => !isFinished(each) && !pathRefusal(running, each)).toReversed();
  const preferred =
    eligible.find((each) => running.includes(each) || each === storage.release) ??
    eligible.find((each) => bundle?.ok && hasManifest(bundle.index, each));
  const version = asked.version.replace(/^v(?=\d)/, '') || (preferred ?? eligible[0]);
  if (!version) return { ...base, ...refusal('no-version', { found }) };
  const choices = { version: eligible.map((value) => ({ value, text: value })) };
  const known = { ...base, form: { ...asked, version }, choices };
  const release = eligible.find((each) => each === version);
  if (!release) {
    const path = /^\d+\.\d+\.\d+$/.test(version) ? pathRefusal(running, version) : null;
    if (path) return { ...known, ...refusal(path.code, path.values) };
    const code = isFinished(version) ? 'current' : 'no-such-version';
    return { ...known, ...refusal(code, { version, versions: eligible.join(', ') || '-' }) };
  }
  if (bundle && !bundle.ok) return { ...known, ...refusal(bundle.code, bundle.values) };
  const upgrade = { planId, plan, storage: { ...storage, release }, state, bundle: bundle?.index };
  try {
    return { ...known, ...(await review(upgrade, asked.accept === 'yes')) };
  } catch (error) {
    if (error instanceof CompileError) return { ...known, ...refusal(error.code, error.values) };
    throw error;
  }
}

type Upgrade = {
  planId: string;
  plan: Plan;
  storage: TargetStorage;
  state: LonghornState;
  bundle: BundleIndex | undefined;
};

/** @throws CompileError */
async function review(
  { planId, plan, storage, state, bundle }: Upgrade,
  accepted: boolean,
): Promise<Omit<PreparedOperation, 'plan' | 'revision' | 'form'>> {
  const { release: version, manifest, oldestKubernetes, kubernetes } = releaseOf(storage);
  const minor = kubernetesMinor(plan.kubernetes.version) ?? 0;
  if (minor < oldestKubernetes) return refusal('kubernetes', { version, needed: `1.${oldestKubernetes}` });
  if (bundle && !hasManifest(bundle, version)) return refusal('not-in-bundle', { version, file: manifest.path });
  const facts = await factsOf(plan.hosts);
  const supplies = bundle
    ? { ok: true as const, index: bundle }
    : await resolveOnlineArtifacts(plan, longhornArtifacts(plan, facts, version));
  if (!supplies.ok) return refusal(supplies.code, supplies.values);
  const { index } = supplies;
  const runbook = compileLonghornUpgrade(plan, storage, facts, index);

  const problems = upgradeProblems(state, version);
  // An interrupted upgrade may cause the problems, and can only be completed.
  const resumes = state.running.includes(version);
  const blockers = resumes ? [] : problems;
  const risks = [
    ...(resumes && problems.length > 0 ? [{ text: 'risk.unhealthy', below: problems }] : []),
    ...(await backupRisks(planId, state.volumes)),
    ...(minor > kubernetes ? [{ text: 'risk.untested', values: { version, limit: `1.${kubernetes}` } }] : []),
  ];
  return {
    ...(risks.length > 0 && !accepted && refusal('risks', { count: risks.length })),
    ...(blockers.length > 0 && refusal('unhealthy', { count: blockers.length })),
    runbook,
    sections: async () => upgradeSections({ plan, storage, state, index, runbook, blockers, risks }),
  };
}
