import type { ModuleSettings } from '@/lib/modules/module';
import { type LonghornRelease, releaseOf } from '@/lib/modules/storage/longhorn/release';
import { longhornStep } from '@/lib/modules/storage/longhorn/steps';
import { storageTestStep } from '@/lib/modules/storage/proof';
import type { FactsByHost } from '@/lib/plan/facts';
import type { BundleIndex } from '@/lib/plan/images/bundle-index';
import type { Plan } from '@/lib/plan/schema';
import { imagesOf, isForHost } from '@/lib/runbook/bundle-images';
import { CompileError } from '@/lib/runbook/compile-error';
import { layoutOf, type Target } from '@/lib/runbook/context';
import { withDownloads } from '@/lib/runbook/downloads';
import { imageImport } from '@/lib/runbook/image-import';
import { unpinStep } from '@/lib/runbook/image-pins';
import { etcdSnapshot } from '@/lib/runbook/kubernetes/etcd-snapshot';
import { type Runbook, runbookSchema, type Step } from '@/lib/runbook/runbook';
import { recheckWithRetry, scriptHead, step } from '@/lib/runbook/step';
import { scriptFile } from '@/lib/text/script-file';
import { clusterRunner } from '../cluster-runner';

/** The plan's storage with the new release. */
export type TargetStorage = ModuleSettings<'storage', 'longhorn'> & { release: LonghornRelease };

const ctr = 'ctr -n k8s.io';

/**
 * Follows upstream's order: the managers, then the engines. Each step first checks whether it is done, so a resumed or
 * new run continues an interrupted one.
 * @throws CompileError
 */
export function compileLonghornUpgrade(
  plan: Plan,
  storage: TargetStorage,
  facts: FactsByHost,
  bundle: BundleIndex,
): Runbook {
  const { release, images } = releaseOf(storage);
  const { hosts, first } = layoutOf(plan, facts);
  const host = plan.hosts.find(({ name }) => name === first.name);
  if (!host) throw new CompileError('no-control-plane', {});
  // The manager's image has a shell, and is on every node.
  const target = { runner: clusterRunner(plan, host), bundle, probeImage: images[0] ?? '' };
  const snapshot = (action: string, phase: string, needs: string[]) =>
    step({ ...etcdSnapshot(plan, host, null), action, phase, needs, host: host.name, observe: 'exit 1' });

  const imports = hosts.map((each) => importStep(plan, each, images, bundle));
  const imported = imports.map(({ id }) => id);
  const before = snapshot('back-up-etcd', 'back-up-etcd', imported);
  const checks = scriptFile('lib/operations/upgrade-longhorn/managers.sh', { version: release });
  const managers = longhornStep(target, storage, [before.id], checks);
  const engines = enginesStep(host.name, release, [managers.id]);
  const test = {
    ...storageTestStep(target, storage.storageClass, [engines.id], { firstMountSeconds: 600 }),
    phase: 'verify',
    // The install's result is still recorded, but doesn't cover the new release.
    observe: `${scriptHead}exit 1\n`,
  };
  const unpins = plan.kubernetes.pinImages ? hosts.map(({ name }) => unpinStep(name, ctr, images, [test.id])) : [];
  // Restoring any earlier snapshot would downgrade the managers. `changedEtcdUntil` relies on this being the last step.
  const after = snapshot('longhorn-etcd-snapshot', 'verify', [test.id, ...unpins.map(({ id }) => id)]);
  const steps = [...imports, before, managers, engines, test, ...unpins, after];
  const runbook = runbookSchema.parse({
    formatVersion: 1,
    kind: 'upgrade-longhorn',
    plan: plan.name,
    storage: release,
    hosts,
    phases: [...new Set(steps.map(({ phase }) => phase))].map((id) => ({ id })),
    secrets: [],
    steps,
    watch: null,
  });
  return withDownloads(runbook, bundle);
}

/** All managers stop at once, so a missing image must be found before the run. */
function importStep(plan: Plan, host: Target, names: string[], bundle: BundleIndex): Step {
  const available = imagesOf(bundle).filter((image) => isForHost(image, host.architecture));
  const wanted = ({ tags }: (typeof available)[number]) => names.filter((name) => tags.includes(name)).length;
  // Releases share sidecars, so prefer the archive that has most of this release.
  available.sort((a, b) => wanted(b) - wanted(a));
  const images = names.map((image) => {
    const found = available.find(({ tags }) => tags.includes(image));
    if (!found) throw new CompileError('bundle-lacks-image', { image });
    return found;
  });
  const action = 'longhorn-images';
  const options = { zstd: Boolean(host.facts.tools.zstd), ctr, pin: plan.kubernetes.pinImages };
  return step({
    ...imageImport(action, [...new Set(images)], options),
    action,
    host: host.name,
    phase: 'images',
    needs: [],
    deadlineSeconds: { act: 1800 },
  });
}

function enginesStep(host: string, version: string, needs: string[]): Step {
  const functions = scriptFile('lib/operations/upgrade-longhorn/engines.sh', { version });
  const made = step({
    action: 'longhorn-engines',
    host,
    phase: 'storage',
    needs,
    observe: `${functions}\nengines_upgraded > /dev/null || exit 1`,
    act: `${functions}\nupgrade_engines 600`,
    verify: `${functions}\n${recheckWithRetry('engines_upgraded')}\necho "All volumes use engine $version"`,
    deadlineSeconds: { act: 6 * 3600 },
    estimateSeconds: 120,
  });
  return { ...made, title: { ...made.title, values: { ...made.title.values, version } } };
}
