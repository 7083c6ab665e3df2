import type { DistributionSteps } from '@/lib/modules/module';
import type { FactsByHost } from '@/lib/plan/facts';
import { helmHostOf } from '@/lib/plan/hosts/helm-host';
import type { BundleIndex } from '@/lib/plan/images/bundle-index';
import { isKubeadmCluster } from '@/lib/plan/kubernetes/kubeadm-cluster';
import { planUnsupported } from '@/lib/plan/rules/installable';
import type { Plan } from '@/lib/plan/schema';
import { compileAdoption } from './compile-adoption';
import { CompileError } from './compile-error';
import { type Context, contextOf, type Target } from './context';
import { hostPreparationSteps } from './data-folder/steps';
import { withDownloads } from './downloads';
import { existingTarget } from './existing-target';
import { firewallInstallSteps, withFirewallDependencies } from './firewall/steps';
import { applicationFailover } from './kubernetes/application-failover';
import { clock } from './kubernetes/clock';
import { withSnapshot } from './kubernetes/etcd-snapshot';
import { failoverPolicy } from './kubernetes/failover-policy';
import { imageSteps } from './kubernetes/images';
import { metricsServer } from './kubernetes/metrics-server';
import { hasZstd } from './kubernetes/packages';
import { mirrorSecrets } from './kubernetes/registry-mirrors';
import { spreadDns } from './kubernetes/spread-dns';
import { taintsAndLabels } from './kubernetes/taints-and-labels';
import { verifyApi, verifyEtcd, verifyNetwork, verifyNodes } from './kubernetes/verify';
import { after, withoutMilestones } from './milestones';
import { compileRainbond } from './rainbond/compile-rainbond';
import { excludeNewHosts } from './rainbond/gateway/exclude-hosts';
import { rainbondNamespaces, rainbondPhases, rainbondSecrets, rainbondSteps } from './rainbond/steps';
import { rainbondTarget } from './rainbond-target';
import { rollingPhase } from './rolling/changes';
import { type Runbook, runbookSchema, type Step } from './runbook';
import { distributionSteps, entrySteps, inspectedHosts, podNetwork, serviceSteps } from './services';
import { stepId } from './step';

const phases = ['prepare', 'runtime', 'images', 'entry', 'control-planes', 'network', 'workers'];

function hostSteps(context: Context, host: Target, distribution: DistributionSteps): Step[] {
  // Cluster initialization mostly waits, which leaves time for these steps. The first host's endpoint is needed right
  // after it.
  const late = [...imageSteps(context, host), ...after('api-ready')];
  const beforeEntry = host === context.first ? imageSteps(context, host) : late;
  return [
    ...hostPreparationSteps(context, host),
    ...distribution.onHost(context, host),
    ...entrySteps(context.plan).flatMap((entry) => entry.onHost(context, host, beforeEntry)),
    clock(context, host, late),
  ];
}

function clusterSteps(
  context: Context,
  network: ReturnType<typeof podNetwork>,
  distribution: DistributionSteps,
  before: Plan | null,
): Step[] {
  const entries = entrySteps(context.plan);
  return [
    ...entries.flatMap((entry) => entry.begin(context)),
    ...distribution
      .begin(context)
      .flatMap((each) => (each.host === context.first.name && !before ? each : withFirewallDependencies([each]))),
    ...network.steps,
    ...withFirewallDependencies(distribution.join(context)),
    taintsAndLabels(context, before),
    verifyEtcd(context),
    verifyNodes(context),
    ...context.hosts.map((host) => verifyApi(context, host)),
    verifyNetwork(context, network.probeImage),
    ...failoverPolicy(context),
    ...applicationFailover(context),
    ...spreadDns(context, before === null),
    ...metricsServer(context),
    ...entries.flatMap((entry) => entry.verify(context, [stepId('verify-nodes', context.first)])),
  ];
}

/** A dedicated etcd host needs a kubelet and container runtime, but no endpoint steps. */
const etcdHostSteps = (context: Context, host: Target, distribution: DistributionSteps): Step[] => [
  ...hostPreparationSteps(context, host),
  ...distribution.onHost(context, host),
  clock(context, host, after('api-ready')),
];

/** Whether the node runs workloads. This includes control planes with the worker, gateway or build role. */
const takesPods = ({ controlPlane, roles }: Target): boolean =>
  !controlPlane || ['worker', 'gateway', 'build'].some((role) => roles.includes(role));

/**
 * Compiles the runbook that installs the plan's cluster, or Rainbond on an existing cluster. The output is
 * deterministic. Among runnable steps, earlier ones have priority.
 * @param planId marks the hosts as owned by the stored plan; '' for a plan file, which is identified by name
 * @param before the installed plan; if set, changes roll out one host at a time
 * @throws CompileError for problems that plan rules and preflight should have reported
 */
export function compile(
  plan: Plan,
  facts: FactsByHost,
  bundle: BundleIndex,
  planId = '',
  before: Plan | null = null,
): Runbook {
  const runbook = compileSteps(plan, facts, bundle, planId, before);
  return withDownloads(withSnapshot(runbook, plan, helmHostOf(plan)?.name ?? ''), bundle);
}

function compileSteps(
  plan: Plan,
  facts: FactsByHost,
  bundle: BundleIndex,
  planId: string,
  before: Plan | null,
): Runbook {
  const [refused] = planUnsupported.check({ plan, facts, bundle: null });
  if (refused) throw new CompileError('unsupported', { path: refused.path ?? '', choice: `${refused.values.choice}` });
  const distribution = distributionSteps(plan);
  if (!distribution) {
    if (plan.rainbond.kind === 'none' && isKubeadmCluster(plan)) return compileAdoption(plan);
    const target = existingTarget(plan, facts, bundle);
    const entries = entrySteps(plan).map((entry) => entry.onExisting(plan, target.runner.host, facts, bundle));
    const services = serviceSteps({ ...target, bundle, ...inspectedHosts(target, facts) });
    return compileRainbond(target, {
      ...services,
      steps: [...entries.flatMap((entry) => entry.steps), ...services.steps],
      secrets: [...entries.flatMap((entry) => entry.secrets), ...services.secrets],
    });
  }
  const context = contextOf(plan, facts, bundle, planId);
  const network = podNetwork(context);
  const target = rainbondTarget(context, network.probeImage);
  const services = serviceSteps({
    plan,
    bundle,
    runner: { host: context.first.name, kubeconfig: 'admin.conf', zstd: hasZstd(context, context.first) },
    hosts: context.hosts,
    nodes: context.hosts.filter(takesPods),
    probeImage: network.probeImage,
  });
  const rainbond = target ? rainbondSteps(target) : [];
  const closing = firewallInstallSteps(context, facts, network, before !== null);
  // The first control plane is on the critical path, so its steps come first.
  const ordered = [context.first, ...context.hosts.filter((host) => host !== context.first)];
  const steps = withoutMilestones([
    ...context.etcdHosts.flatMap((host) => etcdHostSteps(context, host, distribution)),
    ...ordered.flatMap((host) => hostSteps(context, host, distribution)),
    ...closing.early,
    ...(target && before ? excludeNewHosts(target, before) : []),
    ...clusterSteps(context, network, distribution, before),
    ...services.steps,
    ...rainbond,
    ...closing.late,
  ]);
  return runbookSchema.parse({
    formatVersion: 1,
    kind: 'install',
    plan: plan.name,
    hosts: [...context.hosts, ...context.etcdHosts].map(({ name, address, roles }) => ({ name, address, roles })),
    phases: [
      ...new Set([
        ...phases,
        ...(before ? [rollingPhase] : []),
        'verify',
        ...services.steps.map(({ phase }) => phase),
        ...(target ? rainbondPhases : []),
      ]),
    ].map((id) => ({ id })),
    secrets: [
      ...distribution.secrets(context),
      ...entrySteps(plan).flatMap((entry) => entry.secrets(context)),
      ...mirrorSecrets(plan),
      ...services.secrets,
      ...(target ? rainbondSecrets(target) : []),
    ],
    steps: before ? distribution.reinstall(context, before, steps) : steps,
    watch: {
      kubeconfigOutput: 'admin-kubeconfig',
      namespaces: [
        'kube-system',
        ...network.namespaces,
        'slipway-verify',
        ...services.namespaces,
        ...(target ? rainbondNamespaces : []),
      ],
      rainbond: target !== null,
    },
  });
}
