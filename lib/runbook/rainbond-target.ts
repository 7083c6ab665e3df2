import { distributionOf } from '@/lib/modules/of-plan';
import { hostsWithRole } from '@/lib/plan/schema';
import type { Context } from './context';
import { hasZstd } from './kubernetes/packages';
import { after } from './milestones';
import { bundledImages } from './rainbond/images/bundled-images';
import { sourceBuildsOf } from './rainbond/images/preload';
import { chartsOf, entryAddressOf, type RainbondNode, type RainbondTarget } from './rainbond/target';
import { stepId } from './step';

/** The Rainbond target for a cluster that this runbook creates. Null if the plan has no Rainbond. */
export function rainbondTarget(context: Context, probeImage: string): RainbondTarget | null {
  const { plan, bundle, first } = context;
  const { rainbond } = plan;
  if (rainbond.kind === 'none') return null;
  const containerd = distributionOf(plan).containerd(plan.kubernetes.version);
  const external = new Map(plan.hosts.map((host) => [host.name, host.address]));
  const nodes = context.hosts.map((host): RainbondNode => {
    const gateway = host.roles.includes('gateway');
    const build = host.roles.includes('build');
    const address = external.get(host.name) ?? '';
    return {
      name: host.name,
      internalIP: host.address,
      externalIP: /^[0-9.]+$/.test(address) ? address : host.address,
      gateway,
      build,
      // Includes tainted control planes: rbd-db and the job that adds the registry to each host tolerate all taints.
      images: {
        architecture: host.architecture,
        zstd: hasZstd(context, host),
        ctr: containerd.ctr,
        // Hosts share the uplink, so Kubernetes images go first.
        after: [stepId('images-node', host), ...after('api-ready')],
      },
    };
  });
  const members = hostsWithRole(plan, 'etcd').length > 0 ? hostsWithRole(plan, 'etcd').map(({ name }) => name) : null;
  return {
    plan,
    rainbond,
    facts: Object.fromEntries(context.hosts.map(({ name, facts }) => [name, facts])),
    runner: { host: first.name, kubeconfig: 'admin.conf', zstd: hasZstd(context, first) },
    nodes,
    entryAddress: entryAddressOf(plan, nodes),
    domainSuffix: rainbond.domainSuffix,
    containerdRuntimePath: containerd.run,
    charts: chartsOf(plan, bundle, first.architecture, Boolean(first.facts.tools.helm)),
    bundledImages: bundledImages(bundle, rainbond),
    sourceBuilds: sourceBuildsOf(plan, bundle),
    architecture: first.architecture,
    kubernetesEtcd: [...context.hosts, ...context.etcdHosts]
      .filter(({ name, controlPlane }) => (members ? members.includes(name) : controlPlane))
      .map(({ address }) => `${address}:2379`),
    probeImage,
    needs: after('cluster-ready', 'storage-ready', 'database-ready'),
  };
}
