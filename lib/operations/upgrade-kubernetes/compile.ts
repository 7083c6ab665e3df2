import { patchesOf, policyEdits } from '@/lib/modules/distribution/kubeadm/apply-settings';
import { etcdKey } from '@/lib/modules/distribution/kubeadm/etcd-hosts';
import { handover } from '@/lib/modules/distribution/kubeadm/handover';
import { installation, kubelet } from '@/lib/modules/distribution/kubeadm/kubelet';
import { onExistingCluster } from '@/lib/modules/of-plan';
import type { FactsByHost } from '@/lib/plan/facts';
import { cgroupV1SkippedChecks } from '@/lib/plan/hosts/cgroup-need';
import type { BundleIndex } from '@/lib/plan/images/bundle-index';
import { ignoredPreflightErrors, overriddenCluster } from '@/lib/plan/kubernetes/kubeadm-overrides';
import { kubernetesMinor } from '@/lib/plan/releases/version';
import { type Plan, serviceRoles } from '@/lib/plan/schema';
import { archiveUpload, programNames } from '@/lib/runbook/artifacts';
import { artifactsFor, type Context, contextOf, type Target } from '@/lib/runbook/context';
import { withDownloads } from '@/lib/runbook/downloads';
import { containerRuntime } from '@/lib/runbook/kubernetes/container-runtime';
import { healthCheckMembers } from '@/lib/runbook/kubernetes/gate';
import { importImages, unpinImages } from '@/lib/runbook/kubernetes/images';
import { adminKubeconfig } from '@/lib/runbook/kubernetes/kubeconfig';
import { hasZstd } from '@/lib/runbook/kubernetes/packages';
import { spreadDns } from '@/lib/runbook/kubernetes/spread-dns';
import { nodesParameters, verifyNetwork, verifyNodes } from '@/lib/runbook/kubernetes/verify';
import { detachFromInstall, withoutMilestones } from '@/lib/runbook/milestones';
import { finalHealthCheckStep, healthGate } from '@/lib/runbook/rolling/health-gate';
import { chainSteps, delegatedHostStep, lastOf, oneHostAtATime } from '@/lib/runbook/rolling/in-turn';
import { type Runbook, runbookSchema, type Step } from '@/lib/runbook/runbook';
import { podNetwork } from '@/lib/runbook/services';
import { recheckWithRetry, scriptHead, step, waitFor } from '@/lib/runbook/step';
import { quote } from '@/lib/text/quote';
import { type ScriptParameters, scriptFile } from '@/lib/text/script-file';
import { compileBackup } from '../back-up-etcd/compile';
import { type AcceptedPods, drain, uncordon } from '../drain';
import { rainbondEtcdCertificateSteps } from '../renew-certificates/compile';
import { renewEtcdHostCertificates } from '../renew-certificates/of-etcd-hosts';
import { etcdHostUpgrade, etcdPatchUpgrade } from './etcd-hosts';
import { policySteps } from './policies';

export type Upgrade = {
  /** The plan with the target version. */
  plan: Plan;
  facts: FactsByHost;
  bundle: BundleIndex;
  /** Version of the oldest API server now. */
  now: string;
  /** Version of the oldest kubelet, which can lag behind the API servers after an interrupted upgrade. */
  kubelet: string;
  /** The etcd patch release required before the upgrade; null if none is needed. */
  etcd: { oldest: string; tag: string } | null;
  /** Whether to also upgrade containerd, runc and the CNI plugins from the bundle. */
  runtime: boolean;
  /** How many workers to upgrade concurrently after the first. */
  atOnce: number;
  /** For each host, the pods whose deletion the user accepted. */
  accepted: Record<string, AcceptedPods>;
};

const phases = [
  ...['images', 'upgrade-prepare', 'back-up-etcd', 'upgrade-etcd', 'upgrade-control-planes', 'upgrade-nodes'],
  ...['network', 'verify'],
];
/** The new kubeadm is staged here, separately from the installed one. */
const kubeadmPath = '/var/lib/slipway/upgrade/kubeadm';

const script = (name: string, parameters: ScriptParameters = {}) =>
  scriptFile(`lib/operations/upgrade-kubernetes/${name}.sh`, parameters);

/** A new minor version requires draining, because its kubelet may be incompatible with running containers. */
export const isNewMinor = (now: string, version: string): boolean => kubernetesMinor(now) !== kubernetesMinor(version);

/**
 * Runs all non-disruptive preparation and takes a snapshot. Then upgrades etcd, the control planes and their kubelets
 * one host at a time, followed by one worker and then the rest in parallel. Each step first checks whether it is done,
 * so an interrupted run can resume.
 * @throws CompileError if the bundle is incomplete.
 */
export function compileUpgrade(upgrade: Upgrade): Runbook {
  const { plan, facts } = upgrade;
  // Packages are already installed, so host facts determine whether a host can decompress uploads.
  const bundle = { ...upgrade.bundle, files: upgrade.bundle.files.filter(({ path }) => !path.startsWith('packages/')) };
  const context = contextOf(plan, facts, bundle);
  const { first, controlPlanes, hosts, workers, etcdHosts } = context;
  const host = plan.hosts.find(({ name }) => name === first.name);
  if (!host) throw new Error(`the plan has no host ${first.name}`);

  const images = detachFromInstall([...hosts, ...etcdHosts].flatMap((each) => importImages(context, each)));
  const programs = hosts.map((each) => program(context, each));
  const checks = oneHostAtATime(controlPlanes, [...images, ...programs].map(idOf), (each) => [check(context, each)]);
  const backup = compileBackup(plan, { host, newest: null }).steps.map((each) => ({ ...each, needs: lastOf(checks) }));
  const etcds = etcdSteps(upgrade, context, backup.map(idOf));
  // kubeadm renews all other certificates during the upgrade.
  const renewed = renewEtcdHostCertificates(plan, 'upgrade-etcd', lastOf(etcds));
  const planes = oneHostAtATime(controlPlanes, [...lastOf([...backup, ...etcds]), ...renewed.map(idOf)], (each) => [
    controlPlane(upgrade, context, each),
  ]);
  // kubeadm renews the certificates of what it upgrades.
  const copies = rainbondEtcdCertificateSteps(plan, planes).map((each) => ({
    ...each,
    phase: 'upgrade-control-planes',
  }));
  // Update the admission policies before draining creates new pods.
  const policy = policySteps(context, lastOf(planes));
  const ownNodes = oneHostAtATime(controlPlanes, lastOf([...planes, ...policy]), (each) =>
    node(upgrade, context, each, each),
  );
  const nodes = [...ownNodes, ...workerSteps(upgrade, context, workers, lastOf(ownNodes))];
  const opened = nodes.filter(({ action }) => action === 'upgrade-return').map(idOf);
  const { steps: network, namespaces } = networkUpgrade(context, [...opened, ...copies.map(idOf)]);
  const healthy = finalHealthCheckStep(context, 'verify', lastOf(network));
  const verified = verify(context, [healthy.id]);
  const unpinned = [...hosts, ...etcdHosts].flatMap((each) => unpinImages(context, each, [verified.id]));
  const steps = [
    ...[...images, ...programs, ...checks, ...backup, ...etcds, ...renewed, ...planes, ...policy, ...copies, ...nodes],
    ...[...network, healthy, verified, ...unpinned],
  ];
  return withDownloads(
    runbookSchema.parse({
      formatVersion: 1,
      kind: 'upgrade-kubernetes',
      plan: plan.name,
      hosts: [...hosts, ...etcdHosts].map(({ name, address, roles }) => ({ name, address, roles })),
      phases: phases.filter((id) => steps.some(({ phase }) => phase === id)).map((id) => ({ id })),
      secrets: renewed.length > 0 ? [etcdKey] : [],
      steps: withoutMilestones(steps),
      kubernetes: plan.kubernetes.version,
      watch: {
        kubeconfigOutput: adminKubeconfig(plan).id,
        namespaces: ['kube-system', ...namespaces, 'slipway-verify'],
      },
    }),
    bundle,
  );
}

const idOf = ({ id }: Step): string => id;

/** Upgrades and verifies the pod network. An existing cluster's network is left to its owner. */
export function networkUpgrade(context: Context, needs: string[]): { steps: Step[]; namespaces: string[] } {
  if (onExistingCluster(context.plan)) return { steps: [{ ...verifyNodes(context), needs }], namespaces: [] };
  const { steps, namespaces, probeImage } = podNetwork(context);
  const network = detachFromInstall(steps, needs);
  const pods = { ...verifyNodes(context), needs: network.map(idOf) };
  // Always repeat the network test: its earlier result was for the old version.
  const proof = { ...verifyNetwork(context, probeImage), needs: [pods.id], observe: `${scriptHead}exit 1\n` };
  return { steps: [...network, pods, ...spreadDns(context), proof], namespaces };
}

/**
 * Upgrades every member to the patch release that etcd's next minor version requires. Dedicated etcd hosts then get the
 * new version; on control planes, kubeadm installs it.
 */
function etcdSteps(upgrade: Upgrade, context: Context, needs: string[]): Step[] {
  const { etcd, runtime } = upgrade;
  const { controlPlanes, etcdHosts } = context;
  if (etcdHosts.length === 0)
    return etcd ? oneHostAtATime(controlPlanes, needs, (each) => [newerEtcd(upgrade, context, each, etcd)]) : [];
  const steps = [
    ...(etcd ? etcdHosts.map((each) => etcdPatchUpgrade(context, each, etcd)) : []),
    ...etcdHosts.flatMap((each) => etcdHostUpgrade(context, each, runtime)),
  ];
  return chainSteps(steps, needs);
}

/**
 * Upgrades the first worker alone, to limit a failure to one host. MySQL and storage hosts are also upgraded one at a
 * time, because concurrent health checks would all pass and not protect quorum.
 */
function workerSteps(upgrade: Upgrade, context: Context, workers: Target[], needs: string[]): Step[] {
  const { controlPlanes, first } = context;
  const stepsOf = (worker: Target) => {
    const runner = controlPlanes[workers.indexOf(worker) % controlPlanes.length] ?? first;
    return node(upgrade, context, worker, runner);
  };
  const alone = workers.filter(({ roles }, index) => index === 0 || serviceRoles.some((role) => roles.includes(role)));
  const others = workers.filter((worker) => !alone.includes(worker));
  const tried = oneHostAtATime(alone, needs, stepsOf);
  const lanes = Array.from({ length: Math.min(upgrade.atOnce, others.length) }, (_, lane) =>
    others.filter((_host, index) => index % upgrade.atOnce === lane),
  );
  return [...tried, ...lanes.flatMap((lane) => oneHostAtATime(lane, lastOf(tried), stepsOf))];
}

/** Stages the new kubeadm. The installed kubelet and kubeadm are replaced later. */
function program(context: Context, host: Target): Step {
  const { version } = context.plan.kubernetes;
  const { kubernetes } = artifactsFor(context, host);
  const zstd = hasZstd(context, host);
  const [kubeadm] = programNames;
  const own =
    'archive' in kubernetes ? kubernetes.archive : kubernetes.programs.find(({ name }) => name === kubeadm)?.file;
  if (!own) throw new Error(`no ${kubeadm} binary found for ${host.name}`);
  const { upload, open } = archiveUpload(own, zstd);
  const unpack = 'archive' in kubernetes ? ` | tar -x -O kubernetes/node/bin/${kubeadm}` : '';
  const look = `is_there() {
  local found
  found=$(${kubeadmPath} version -o short 2> /dev/null) || found=missing
  [ "$found" = ${version} ] || { echo "kubeadm is $found, expected ${version}"; return 1; }
}`;
  return step({
    action: 'upgrade-program',
    host: host.name,
    phase: 'upgrade-prepare',
    needs: [],
    uploads: [upload],
    observe: `${look}
is_there > /dev/null || exit 1`,
    act: `mkdir -p ${kubeadmPath.slice(0, kubeadmPath.lastIndexOf('/'))}
${open}${unpack} > ${kubeadmPath}.new
chmod 0755 ${kubeadmPath}.new
mv -f ${kubeadmPath}.new ${kubeadmPath}`,
    verify: `${look}
is_there >&2
echo 'kubeadm ${version} is ready for the upgrade'`,
    deadlineSeconds: { act: 300 },
    estimateSeconds: 3,
  });
}

function check(context: Context, host: Target): Step {
  const { version } = context.plan.kubernetes;
  return step({
    action: 'upgrade-check',
    host: host.name,
    phase: 'upgrade-prepare',
    needs: [],
    observe: 'exit 1',
    act: script('check', {
      ...{ version, ...healthCheckMembers(context), pause: artifactsFor(context, host).pause },
      ...nodesParameters(context),
      first: host === context.first ? 'yes' : 'no',
      config: '/run/slipway/upgrade-check/kubeadm.yaml',
    }),
    verify: `${script('gate', healthCheckMembers(context))}
${recheckWithRetry('gate')}
echo 'All control planes are healthy'`,
    deadlineSeconds: { act: 900 },
    estimateSeconds: 10,
  });
}

/** kubeadm preflight checks to ignore. Includes CreateJob, which Slipway has already tested with a longer timeout. */
function ignoredOf({ plan }: Context): string {
  const { kubeadm } = plan.kubernetes.overrides;
  const skipped = (['InitConfiguration', 'JoinConfiguration'] as const).flatMap((kind) =>
    ignoredPreflightErrors(kubeadm, kind),
  );
  return [...new Set(['createjob', ...skipped, ...cgroupV1SkippedChecks(plan).map((name) => name.toLowerCase())])].join(
    ',',
  );
}

/** The etcd image tag that the plan overrides; '' for kubeadm's default. */
export function customEtcdTag(plan: Plan): string {
  const { etcd } = overriddenCluster(plan.kubernetes.overrides.kubeadm) as {
    etcd?: { local?: { imageTag?: unknown } | null } | null;
  };
  return typeof etcd?.local?.imageTag === 'string' ? etcd.local.imageTag : '';
}

function newerEtcd(
  upgrade: Upgrade,
  context: Context,
  host: Target,
  { oldest, tag }: { oldest: string; tag: string },
): Step {
  const look = script('etcd-version');
  return step({
    action: 'upgrade-etcd',
    host: host.name,
    phase: 'upgrade-etcd',
    needs: [],
    observe: `${look}
etcd_runs ${host.address} ${oldest} > /dev/null || exit 1`,
    act: script('etcd', {
      ...handover(context, host),
      ...{ now: upgrade.now, tag, ignored: ignoredOf(context), patches: patchesOf(context, host) },
      first: host === context.first ? 'yes' : 'no',
    }),
    verify: `${look}
${waitFor}
wait_for 60 'the new etcd version' etcd_runs ${host.address} ${oldest}
etcd_votes ${host.address}`,
    deadlineSeconds: { act: 1500 },
    estimateSeconds: 40,
  });
}

function controlPlane(upgrade: Upgrade, context: Context, host: Target): Step {
  const { version } = context.plan.kubernetes;
  const look = script('runs-version', { own: host.address, version });
  return step({
    action: 'upgrade-control-plane',
    host: host.name,
    phase: 'upgrade-control-planes',
    needs: [],
    observe: `${look}
runs_version > /dev/null || exit 1`,
    act: script('control-plane', {
      ...handover(context, host),
      edits: policyEdits(context.plan),
      ...{ version, tag: customEtcdTag(upgrade.plan), ignored: ignoredOf(context), patches: patchesOf(context, host) },
      first: host === context.first ? 'yes' : 'no',
    }),
    verify: `${look}
${waitFor}
wait_for 120 'the control plane' runs_version
echo 'The control plane on ${host.name} runs ${version}'`,
    // kubeadm renews the admin certificate, so update Slipway's copy of the kubeconfig.
    outputs: host === context.first ? [adminKubeconfig(upgrade.plan)] : [],
    deadlineSeconds: { act: 1500, verify: 150 },
    estimateSeconds: 90,
  });
}

/**
 * Upgrades one host's kubelet and container runtime.
 * @param runner the control plane that drains and uncordons the host.
 */
function node(upgrade: Upgrade, context: Context, host: Target, runner: Target): Step[] {
  const { version } = context.plan.kubernetes;
  const newMinor = isNewMinor(upgrade.kubelet, version);
  const look = script('node-version', { node: host.name, version });
  const turn = { host, runner, phase: 'upgrade-nodes' };
  const observe = `${look}\nhas_version > /dev/null || exit 1`;
  const steps = [
    healthGate(context, turn, `${look}\nif has_version > /dev/null; then exit 0; fi`),
    ...(newMinor
      ? [delegatedHostStep(turn, { ...drain(host.name, version, upgrade.accepted[host.name]), observe })]
      : []),
    ...(upgrade.runtime ? [{ ...containerRuntime(context, host), phase: 'upgrade-nodes' }] : []),
    newKubelet(context, host, newMinor),
    delegatedHostStep(turn, uncordon(host.name, version)),
  ];
  return chainSteps(steps);
}

/** For a host that Slipway didn't set up: installs only the binaries, not Slipway's systemd units. */
function programsOnly(context: Context, host: Target): Step {
  const { version } = context.plan.kubernetes;
  const { uploads, install } = installation(context, host);
  // Query the running process, because its file may already be replaced. `exec -a` sets the name for multi-call
  // binaries.
  const look = `found=$(exec -a kubelet "/proc/$(systemctl show kubelet -p MainPID | cut -d= -f2)/exe" --version 2> /dev/null) || found='not running'`;
  return step({
    ...{ action: 'kubelet', host: host.name, phase: 'upgrade-nodes', needs: [], uploads },
    observe: `${look}
[ "$found" = 'Kubernetes ${version}' ] || exit 1`,
    act: `${script('kubelet-unit')}
${install}
start_local_kubelet`,
    verify: `${look}
[ "$found" = 'Kubernetes ${version}' ] || { echo "The kubelet is $found, expected ${version}: see journalctl -u kubelet" >&2; exit 1; }`,
    estimateSeconds: 3,
  });
}

/** Reuses the install's kubelet step, so a later install finds the host up to date. */
function newKubelet(context: Context, host: Target, newMinor: boolean): Step {
  const made = onExistingCluster(context.plan) ? programsOnly(context, host) : kubelet(context, host);
  const own = made.act.slice(scriptHead.length);
  const around = (before: string, after = '') => ({
    ...made,
    phase: 'upgrade-nodes',
    act: `${scriptHead}${before}\n${own}${after}`,
    deadlineSeconds: { ...made.deadlineSeconds, act: 1200 },
  });
  const patches = patchesOf(context, host);
  if (!host.controlPlane)
    return around(
      `${kubeadmPath} upgrade node --ignore-preflight-errors=${ignoredOf(context)}${patches && ` --patches=${quote(patches)}`} 2>&1 | sed -u 's/\\x1b\\[[0-9;]*m//g'`,
    );
  if (!newMinor) return { ...made, phase: 'upgrade-nodes' };
  return around(`${script('around-kubelet', handover(context, host))}\nbefore_kubelet`, 'after_kubelet\n');
}

function verify(context: Context, needs: string[]): Step {
  const { first, hosts, plan } = context;
  const { version } = plan.kubernetes;
  const made = step({
    action: 'upgrade-verify',
    host: first.name,
    phase: 'verify',
    needs,
    observe: 'exit 1',
    act: "echo 'Checking the Kubernetes version on all hosts'",
    verify: `${script('gate', healthCheckMembers(context))}
${waitFor}
versions() {
  local other
  other=$(kubectl get nodes ${hosts.map(({ name }) => quote(name)).join(' ')} -o 'jsonpath={range .items[*]}{.metadata.name} {.status.nodeInfo.kubeletVersion}{"\\n"}{end}' | awk '$2 != "${version}"') || return 1
  [ -z "$other" ] || { echo "nodes with a different kubelet version: $other"; return 1; }
}
wait_for 120 'all control planes' gate
wait_for 60 'all nodes' versions
echo 'All hosts run Kubernetes ${version}'`,
    deadlineSeconds: { act: 120, verify: 200 },
    estimateSeconds: 3,
  });
  return { ...made, title: { ...made.title, values: { ...made.title.values, version } } };
}
