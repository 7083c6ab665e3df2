import { hasManagedMysql } from '@/lib/modules/database/in-cluster';
import { onExistingCluster } from '@/lib/modules/of-plan';
import { releaseImages } from '@/lib/modules/rainbond/6.x/traits';
import type { FactsByHost } from '@/lib/plan/facts';
import type { BundleIndex } from '@/lib/plan/images/bundle-index';
import { installVersionOf } from '@/lib/plan/images/rainbond-images';
import { bundleVersions } from '@/lib/plan/releases/bundle-versions';
import { releaseName } from '@/lib/plan/releases/rainbond-releases';
import type { Plan } from '@/lib/plan/schema';
import { CompileError } from '@/lib/runbook/compile-error';
import { contextOf } from '@/lib/runbook/context';
import { withDownloads } from '@/lib/runbook/downloads';
import { existingTarget } from '@/lib/runbook/existing-target';
import { withSnapshot } from '@/lib/runbook/kubernetes/etcd-snapshot';
import { adminKubeconfig } from '@/lib/runbook/kubernetes/kubeconfig';
import { clusterStep } from '@/lib/runbook/rainbond/cluster-step';
import { compileRainbond } from '@/lib/runbook/rainbond/compile-rainbond';
import { unpinRainbondImages } from '@/lib/runbook/rainbond/images/images';
import { rainbondPhases } from '@/lib/runbook/rainbond/steps';
import type { RainbondTarget } from '@/lib/runbook/rainbond/target';
import { rainbondTarget } from '@/lib/runbook/rainbond-target';
import { type Runbook, runbookSchema, type Step } from '@/lib/runbook/runbook';
import { inspectedHosts, podNetwork, serviceSteps } from '@/lib/runbook/services';
import { recheckWithRetry, stepId, waitFor } from '@/lib/runbook/step';
import { scriptFile } from '@/lib/text/script-file';
import { backupStep } from '../back-up-mysql/compile';

const name = 'upgrade-rainbond';
const script = (file: string, images: string) => scriptFile(`lib/operations/${name}/${file}.sh`, { images });

/**
 * Repeats the Rainbond install with the plan's new release. Steps that can fail harmlessly run first, then the backup,
 * so that it is as recent as possible. Each step first checks whether it is done, so a resumed or new run continues an
 * interrupted one.
 * @throws CompileError
 */
export function compileRainbondUpgrade(plan: Plan, facts: FactsByHost, bundle: BundleIndex): Runbook {
  const target = targetOf(plan, facts, bundle);
  const { rainbond, runner } = target;
  const images = releaseImages
    .filter((image) => rainbond.console || image !== 'rainbond')
    .map((image) => `${rainbond.imageRepository}/${image}:${installVersionOf(rainbond)}`)
    .join(' ');
  const whole = compileRainbond(target);
  // The chart's values need the outputs of the install's service steps.
  const made = serviceSteps({ ...target, plan: withoutStorage(plan), bundle, ...inspectedHosts(target, facts) });
  const asked = clusterStep(target, {
    action: 'rainbond-look',
    phase: name,
    needs: [],
    observe: 'exit 1',
    act: script('inspect', images),
    verify: `kubectl -n rbd-system get rainbondclusters.rainbond.io rainbondcluster -o name`,
    outputs: runner.kubeconfig === 'admin.conf' ? [adminKubeconfig(plan)] : [],
    deadlineSeconds: { act: 120 },
    estimateSeconds: 1,
  });
  const look = { ...asked, outputs: [...asked.outputs, ...made.steps.flatMap(({ outputs }) => outputs)] };
  const backup = hasManagedMysql(plan)
    ? [
        backupStep(
          { plan, runner },
          { action: 'back-up-mysql', phase: 'back-up-mysql', observe: 'exit 1', newest: null },
        ),
      ]
    : [];
  const release = releaseStep(target, images);
  const isImages = ({ action }: Step) => action === 'rainbond-images';
  const brought = whole.steps.filter(isImages).map((each) => ({ ...each, phase: 'images', needs: [look.id] }));
  const before = [look, ...brought, ...backup.map((each) => ({ ...each, needs: [look, ...brought].map(idOf) }))];
  const ready = stepId('rainbond-components', { name: runner.host });
  const installs = whole.steps.flatMap((each) => {
    if (isImages(each)) return [];
    // Drop dependencies on non-Rainbond steps, which ran when the cluster was created.
    const own = each.needs.filter((need) => whole.steps.some(({ id }) => id === need));
    const needs = own.length > 0 ? own.map((need) => (need === ready ? release.id : need)) : before.map(idOf);
    return [{ ...each, needs }, ...(each.id === ready ? [release] : [])];
  });
  const steps = [...before, ...installs, ...unpinRainbondImages(target, installs.slice(-1).map(idOf))];
  const { version, installVersion } = rainbond;
  const phases = [name, 'images', 'back-up-mysql', 'prepare', ...rainbondPhases];
  const own = {
    ...{ kind: name, steps, rainbond: { version, installVersion } },
    secrets: [...whole.secrets, ...made.secrets],
    phases: phases.filter((id) => steps.some(({ phase }) => phase === id)).map((id) => ({ id })),
    ...(runner.kubeconfig === 'admin.conf' && {
      watch: { ...whole.watch, kubeconfigOutput: adminKubeconfig(plan).id, existing: undefined },
    }),
  };
  return withDownloads(withSnapshot(runbookSchema.parse({ ...whole, ...own }), plan, runner.host), bundle);
}

/** An upgrade bundle may lack the storage artifacts. */
const withoutStorage = (plan: Plan): Plan => ({ ...plan, storage: { kind: 'none' } });

const idOf = ({ id }: Step): string => id;

function targetOf(plan: Plan, facts: FactsByHost, bundle: BundleIndex): RainbondTarget {
  if (onExistingCluster(plan)) return existingTarget(plan, facts, bundle);
  // Packages are already installed, so host facts determine whether a host can decompress uploads.
  const files = bundle.files.filter(({ path }) => !path.startsWith('packages/'));
  // Kubernetes is not installed here, so the bundle may contain its next version.
  const version = bundleVersions(bundle).kubernetes ?? plan.kubernetes.version;
  const context = contextOf({ ...plan, kubernetes: { ...plan.kubernetes, version } }, facts, { ...bundle, files });
  const target = rainbondTarget(context, podNetwork(context).probeImage);
  if (!target) throw new CompileError('no-rainbond', {});
  return { ...target, plan };
}

/** Waits for the new images to run. The operator reports components as Ready even with old pods. */
function releaseStep(target: RainbondTarget, images: string): Step {
  const has = script('release', images);
  const version = releaseName(target.rainbond);
  const made = clusterStep(target, {
    action: 'rainbond-release',
    phase: 'rainbond',
    needs: [stepId('rainbond-components', { name: target.runner.host })],
    observe: `${has}
has_release > /dev/null || exit 1`,
    act: `${has}
${waitFor}
wait_for 900 'Rainbond ${version}' has_release`,
    verify: `${has}
${recheckWithRetry('has_release')}
echo 'All components run Rainbond ${version}'`,
    deadlineSeconds: { act: 930 },
    estimateSeconds: 10,
  });
  return { ...made, title: { ...made.title, values: { ...made.title.values, version } } };
}
