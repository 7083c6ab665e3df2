import type { z } from 'zod';
import { readCurrentApplications } from '@/lib/cluster/cluster-now';
import { loadInstalledState, madeCluster } from '@/lib/cluster/installed';
import { withPinnedReleases } from '@/lib/cluster/pinned-releases';
import { onExistingCluster } from '@/lib/modules/of-plan';
import type { FactsByHost } from '@/lib/plan/facts';
import { hostsLosingCgroupV1 } from '@/lib/plan/hosts/cgroup-need';
import type { BundleIndex } from '@/lib/plan/images/bundle-index';
import { hasUnmanagedEtcd } from '@/lib/plan/kubernetes/etcd-layout';
import { etcdStepFor } from '@/lib/plan/kubernetes/etcd-step';
import { isKubeadmCluster } from '@/lib/plan/kubernetes/kubeadm-cluster';
import { withVersions } from '@/lib/plan/releases/with-versions';
import type { Plan } from '@/lib/plan/schema';
import { CompileError } from '@/lib/runbook/compile-error';
import { factsOf } from '@/lib/store/facts';
import { getPlan } from '@/lib/store/plans';
import { acceptedPods } from '../accepted-pods';
import { withAffectedApplications } from '../affected-applications';
import { withKubeadmSettings } from '../kubeadm-settings';
import { type PreparedOperation, refusal } from '../prepared';
import { compileUpgrade, customEtcdTag, isNewMinor } from './compile';
import { type PreUpgradeState, readCluster } from './inspect';
import { type Refusal, risksOf, shouldUpgradeRuntime, unappliedPlanSections, upgradeSections } from './judge';
import type { upgradeKubernetes } from './operation';
import { bundleOf, kubernetesArtifacts, resolveOnlineArtifacts, versionsIn } from './supplies';
import {
  classifyUpgradeVersions,
  defaultUpgradeVersion,
  findEtcdImageTag,
  type IneligibleVersion,
  onlineReleases,
} from './versions';

type Form = z.output<typeof upgradeKubernetes.form>;

/** Uses the cluster's current state, and the bundle or mirrors of the latest plan revision. */
export async function prepareUpgrade(planId: string, asked: Form): Promise<PreparedOperation> {
  const [{ document, revision }, installed] = await Promise.all([getPlan(planId), loadInstalledState(planId)]);
  const newest = withPinnedReleases(document, installed);
  const refuse = (
    code: Refusal['code'],
    values: Refusal['values'] = {},
    known: Partial<PreparedOperation> = {},
  ): PreparedOperation => ({
    ...{ plan: newest, revision, form: asked, ...refusal(code, values) },
    ...known,
  });
  if (!isKubeadmCluster(newest)) return refuse('not-ours');
  const made = installed && (await madeCluster(planId));
  if (!made) return refuse('no-cluster');
  const changes = unappliedPlanSections(installed, newest);
  if (changes.length > 0) return refuse('changed', { parts: changes.join(', ') });

  const [reading, bundle, facts] = await Promise.all([readCluster(made), bundleOf(newest), factsOf(newest.hosts)]);
  if (!reading.ok) return refuse('unasked', { problem: reading.problem });
  if (bundle && !bundle.ok) return refuse(bundle.code, bundle.values);
  const { look, settings } = reading;
  if (!settings) return refuse('not-ours');
  if (look.containerd === '') return refuse('no-containerd');
  const entered = asked.version.replace(/^(?=\d)/, 'v');
  const { fit, unfit } = classifyUpgradeVersions(
    bundle ? versionsIn(bundle.index) : onlineReleases(look.running, [entered, newest.kubernetes.version]),
    look.running,
  );
  const version = entered || defaultUpgradeVersion(fit, look.running) || '';
  const form = { ...asked, version };
  const choices = { version: fit.map((each) => ({ value: each, text: each })) };
  const found = look.running.oldest;
  if (version === '') return refuse('no-version', { found, versions: listed(unfit), source: newest.artifacts.kind });
  if (!fit.includes(version))
    return refuse('no-such-version', { version, versions: fit.join(', ') || '-', found }, { form, choices });

  const plan = withVersions(onExistingCluster(newest) ? withKubeadmSettings(newest, settings) : newest, {
    kubernetes: version,
  });
  const oldCgroups = hostsLosingCgroupV1(newest, plan, facts);
  if (oldCgroups.length > 0) return refuse('cgroup-v1', { version, hosts: oldCgroups.join(', ') }, { form, choices });
  // Respect an etcd image that the plan overrides.
  const step = customEtcdTag(plan) === '' && !hasUnmanagedEtcd(plan) ? etcdStepFor(version, look.etcd) : null;
  // Packages are already installed.
  const supplies =
    bundle ?? (await resolveOnlineArtifacts(plan, { ...kubernetesArtifacts(plan, facts, step), packages: [] }));
  if (!supplies.ok) return refuse(supplies.code, supplies.values, { form, choices });
  const { index } = supplies;
  const tag =
    step &&
    findEtcdImageTag(
      index.images.flatMap(({ tags }) => tags),
      step,
    );
  if (step && !tag)
    return refuse(
      'no-etcd',
      { found: look.etcd, needed: step.oldest, image: `registry.k8s.io/etcd:${step.tag}` },
      { form, choices },
    );
  try {
    const etcd = step && tag ? { oldest: step.oldest, tag } : null;
    const runbook = compileUpgrade(upgradeOf({ plan, facts, index, look, etcd }));
    const against = refusedNow(look);
    const risks = risksOf({ plan, version, look }).length;
    const [why = null] = [
      ...against,
      ...(risks > 0 && asked.accept === 'no' ? [{ code: 'risks' as const, values: { count: risks } }] : []),
    ];
    return {
      ...{ plan: newest, revision, form, choices, runbook, why },
      refused: why && { code: 'not-compiled' },
      sections: async () =>
        withAffectedApplications(
          upgradeSections({ plan, version, look, unfit, index, runbook }, against),
          await readCurrentApplications(planId),
          'drain',
          isNewMinor(look.running.kubelet, version) ? plan.hosts.map(({ name }) => name) : [],
        ),
    };
  } catch (error) {
    if (error instanceof CompileError) return refuse(error.code, error.values, { form, choices });
    throw error;
  }
}

const listed = (unfit: IneligibleVersion[]): string => unfit.map(({ version }) => version).join(', ') || '-';

type Known = {
  plan: Plan;
  facts: FactsByHost;
  index: BundleIndex;
  look: PreUpgradeState;
  etcd: { oldest: string; tag: string } | null;
};

function upgradeOf({ plan, facts, index, look, etcd }: Known) {
  const newMinor = isNewMinor(look.running.kubelet, plan.kubernetes.version);
  return {
    ...{ plan, facts, bundle: index, now: look.running.oldest, kubelet: look.running.kubelet, etcd },
    runtime: shouldUpgradeRuntime({ plan, index, look }),
    // A patch drains no host, so going one at a time costs little.
    atOnce: newMinor ? look.atOnce : 1,
    accepted: acceptedPods(look.drains),
  };
}

/** Refuses the upgrade while any host is unhealthy. */
const refusedNow = ({ ill }: PreUpgradeState): Refusal[] =>
  ill.length > 0 ? [{ code: 'ill', values: { hosts: ill.join(', ') } }] : [];
