import { madeCluster } from '@/lib/cluster/installed';
import { readLiveVersions } from '@/lib/cluster/open-reader';
import { withPinnedReleases } from '@/lib/cluster/pinned-releases';
import type { LiveVersions } from '@/lib/cluster/versions/live-versions';
import { patchableComponents } from '@/lib/plan/releases/component-releases';
import { withVersions } from '@/lib/plan/releases/with-versions';
import { CompileError } from '@/lib/runbook/compile-error';
import { factsOf } from '@/lib/store/facts';
import { getPlan } from '@/lib/store/plans';
import { type PreparedOperation, refusal, type Section } from '../prepared';
import { unappliedPlanSections } from '../upgrade-kubernetes/judge';
import { bundleOf, kubernetesArtifacts, resolveOnlineArtifacts, versionsIn } from '../upgrade-kubernetes/supplies';
import { compilePatches } from './compile';
import { patchComponents } from './operation';
import { newestPatches, type Patches, patchesFrom, patchRefusal, suppliedPatches } from './versions';

/** Uses the running versions, and the bundle or mirrors of the latest plan revision. */
export async function preparePatches(planId: string, asked: Patches): Promise<PreparedOperation> {
  const [{ document, revision }, made] = await Promise.all([getPlan(planId), madeCluster(planId)]);
  const refuse = (code: string, values: Record<string, string> = {}, form = asked) => ({
    ...{ plan: document, revision, form },
    ...refusal(code, values),
  });
  if (!patchComponents.offered({ plan: document })) return refuse('not-ours');
  if (!made) return refuse('no-cluster');
  const { installed } = made;
  const kubernetes = installed.plan.kubernetes.version;
  const changes = unappliedPlanSections(installed, document);
  if (document.kubernetes.version !== kubernetes) changes.push('kubernetes.version');
  if (changes.length > 0) return refuse('changed', { parts: changes.join(', ') });

  const [live, bundle, facts] = await Promise.all([
    readLiveVersions(made).catch((error: Error) => error.message),
    bundleOf(document),
    factsOf(document.hosts),
  ]);
  if (typeof live === 'string') return refuse('unasked', { problem: live });
  if (bundle && !bundle.ok) return refuse(bundle.code, bundle.values);
  if (bundle && !versionsIn(bundle.index).includes(kubernetes)) return refuse('other-kubernetes', { kubernetes });
  const running = patchesFrom((name) => live[name]?.at(-1));
  const component = patchableComponents.find((name) => running[name] === '');
  if (component) return refuse('unknown', { component });

  const defaults = bundle ? suppliedPatches(document, bundle.index) : newestPatches(document, running);
  const wanted = patchesFrom((name) => asked[name] || defaults[name]);
  const invalid = patchRefusal(wanted, running);
  if (invalid) return refuse(invalid.code, invalid.values, wanted);
  // A run that failed after its last host must still be able to record the versions.
  const done = patchableComponents.every(
    (name) => live[name]?.[0] === wanted[name] && installed.releases[name] === wanted[name],
  );
  if (done) return refuse('up-to-date', wanted, wanted);

  const online = withVersions(withPinnedReleases(document, installed), { components: wanted });
  const supplies =
    bundle ?? (await resolveOnlineArtifacts(online, { ...kubernetesArtifacts(online, facts, null), packages: [] }));
  if (!supplies.ok) return refuse(supplies.code, supplies.values, wanted);
  const { index } = supplies;
  const missing = patchRefusal(wanted, running, suppliedPatches(document, index));
  if (missing) return refuse(missing.code, missing.values, wanted);
  try {
    // The plan's flannel version determines which image stays pinned.
    const plan = withVersions(document, { components: { flannel: wanted.flannel } });
    const runbook = compilePatches({ plan, facts, index, wanted, running });
    const sections = async () => sectionsOf(wanted, live, document.artifacts.kind);
    return { plan: document, revision, form: wanted, runbook, sections };
  } catch (error) {
    if (error instanceof CompileError) return refuse(error.code, error.values, wanted);
    throw error;
  }
}

function sectionsOf(wanted: Patches, live: LiveVersions, source: string): Section[] {
  const versions = patchableComponents.map((component) => {
    const [found, version] = [live[component]?.join(', ') ?? '', wanted[component]];
    const change = version === found ? 'same' : 'newer';
    return { text: `version.${version === '' ? 'bundled' : change}`, values: { component, found, version } };
  });
  const steps = [source, 'check', 'runtime', 'network', 'plan'].map((text) => ({ text: `does.${text}` }));
  return [
    { title: { text: 'section.versions' }, lines: versions },
    { title: { text: 'section.happens' }, lines: steps, inOrder: true },
    { title: { text: 'section.back' }, lines: [{ text: 'rollback' }] },
  ];
}
