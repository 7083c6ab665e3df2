import { lineOf, traitsOf } from '@/lib/modules/of-plan';
import { isKubeadmCluster } from '@/lib/plan/kubernetes/kubeadm-cluster';
import { componentReleases, newestPatchOf, patchableComponents } from '@/lib/plan/releases/component-releases';
import { isAtLeast, isSameMinor, kubernetesMinor, sortedVersions } from '@/lib/plan/releases/version';
import type { Plan } from '@/lib/plan/schema';
import type { Part } from './live-versions';
import type { RunningPart } from './running-versions';

export type UpgradeStep = {
  name: string;
  version: string;
  /** `finish`: some hosts already run it. `install`: not a patch, so it needs a plan change and an install. */
  how: 'upgrade' | 'finish' | 'install';
  /** The parts that aren't tested with this Kubernetes version, even after the earlier steps. */
  untested: string[];
};

/**
 * The newer versions that Slipway knows, in the order to install them: unfinished upgrades, patches, then what must
 * support the next Kubernetes minor version, and that version last.
 */
export function upgradeOrder(plan: Plan, parts: RunningPart[]): UpgradeStep[] {
  const { rainbond, storage } = plan;
  const steps: UpgradeStep[] = [];
  const reached = new Map(parts.map(({ part, versions }) => [part, versions[0] ?? '']));
  const add = (part: Part, version?: string | null, how: UpgradeStep['how'] = 'upgrade', untested: string[] = []) => {
    const name = parts.find((each) => each.part === part)?.name;
    if (!name || !version || isAtLeast(reached.get(part) ?? '', version) !== false) return;
    if (part === 'kubernetes' && !isKubeadmCluster(plan)) return;
    steps.push({ name, version, how, untested });
    reached.set(part, version);
  };
  for (const { part, versions } of parts) add(part, versions.at(-1), 'finish');
  for (const name of patchableComponents) {
    const version = componentReleases[name];
    add(name, version, isSameMinor(version, reached.get(name) ?? '') ? 'upgrade' : 'install');
  }
  const minor = kubernetesMinor(reached.get('kubernetes') ?? '') ?? 0;
  add('kubernetes', newestPatchOf(minor));

  const traits = traitsOf('storage', storage.kind);
  const releases = traits.releases ?? [];
  const known = sortedVersions(releases.map(({ release }) => release));
  const pending = releases.filter(({ release }) => isAtLeast(reached.get('storage') ?? '', release) === false);
  for (const { release, oldestKubernetes } of pending) {
    // Storage can't skip a minor version, so later releases wait for the Kubernetes upgrade too.
    if (oldestKubernetes > minor) break;
    if (known.findLast((each) => isSameMinor(each, release)) === release) add('storage', release);
  }
  const line = rainbond.kind === 'none' ? null : lineOf(rainbond.kind);
  if (line?.upgrades) add('rainbond', line.releases[0]?.release);

  const tested = traits.tested?.(storage as never);
  const upgraded = releases.find(({ release }) => release === reached.get('storage'));
  add('kubernetes', newestPatchOf(minor + 1), 'upgrade', [
    ...(tested && (upgraded ?? tested).kubernetes <= minor ? [tested.name] : []),
    ...(line && line.kubernetes.newest <= minor ? ['Rainbond'] : []),
  ]);
  return steps;
}
