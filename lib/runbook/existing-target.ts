import { distributionOf } from '@/lib/modules/of-plan';
import type { FactsByHost } from '@/lib/plan/facts';
import { runnerOf } from '@/lib/plan/hosts/ssh-hosts';
import type { BundleIndex } from '@/lib/plan/images/bundle-index';
import { hostsWithRole, internalAddressOf, type Plan, type PlanHost, type Rainbond } from '@/lib/plan/schema';
import { CompileError } from './compile-error';
import { after } from './milestones';
import { bundledImages } from './rainbond/images/bundled-images';
import { sourceBuildsOf } from './rainbond/images/preload';
import { chartsOf, entryAddressOf, type RainbondNode, type RainbondTarget } from './rainbond/target';

/**
 * Fallback image for test pods: Rainbond's registry image, from the bundle if present. It is based on Alpine, so it has
 * `sh` and `nc`, and any node that can run Rainbond can pull it.
 */
function probeImageOf({ imageRepository }: Rainbond, tags: readonly string[]): string {
  return tags.find((tag) => /(^|\/)registry:[^/]+$/.test(tag)) ?? `${imageRepository}/registry:2.6.2`;
}

/**
 * The target for an existing cluster. Steps run on the Helm host with the stored kubeconfig. Bundled images are
 * uploaded to nodes that were inspected over SSH; other nodes pull them.
 * @throws CompileError `no-runner`, `facts-missing`, `no-rainbond`
 */
export function existingTarget(plan: Plan, facts: FactsByHost, bundle: BundleIndex): RainbondTarget {
  const { rainbond, kubernetes } = plan;
  if (rainbond.kind === 'none') throw new CompileError('no-rainbond', {});
  const runner = runnerOf(plan);
  if (!runner) throw new CompileError('no-runner', {});
  const known = facts[runner.name];
  if (!known) throw new CompileError('facts-missing', { host: runner.name });
  const containerd = distributionOf(plan).containerd(kubernetes.version);
  const bundled = bundledImages(bundle, rainbond);
  const carries = (roles: readonly string[]) => ['worker', 'gateway', 'build'].some((role) => roles.includes(role));
  const hasZstd = (name: string) => facts[name]?.tools.zstd !== undefined;
  const imagesOn = ({ name, ssh }: PlanHost): RainbondNode['images'] => {
    const found = ssh.credential === '' ? undefined : facts[name];
    if (!found) return null;
    return { architecture: found.architecture, zstd: hasZstd(name), ctr: containerd.ctr, after: [] };
  };
  const nodes = plan.hosts
    .filter(({ roles }) => carries(roles) || roles.includes('control-plane'))
    .map(
      (host): RainbondNode => ({
        name: host.name,
        internalIP: internalAddressOf(host),
        externalIP: /^[0-9.]+$/.test(host.address) ? host.address : internalAddressOf(host),
        gateway: host.roles.includes('gateway'),
        build: host.roles.includes('build'),
        images: imagesOn(host),
      }),
    );
  return {
    plan,
    rainbond,
    facts,
    runner: { host: runner.name, kubeconfig: 'secret', zstd: hasZstd(runner.name) },
    nodes,
    entryAddress: entryAddressOf(plan, nodes),
    domainSuffix: rainbond.domainSuffix,
    containerdRuntimePath: containerd.run,
    // An existing node may already have Helm.
    charts: chartsOf(plan, bundle, known.architecture, known.tools.helm !== ''),
    bundledImages: bundled,
    sourceBuilds: sourceBuildsOf(plan, bundle),
    architecture: known.architecture,
    kubernetesEtcd: hostsWithRole(plan, 'etcd').map((host) => `${internalAddressOf(host)}:2379`),
    probeImage: probeImageOf(
      rainbond,
      bundled.flatMap(({ tags }) => tags),
    ),
    needs: after('cluster-ready', 'storage-ready', 'database-ready'),
  };
}
