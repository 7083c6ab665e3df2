import { inItsTurn } from '@/lib/modules/distribution/kubeadm/reinstall';
import type { FactsByHost } from '@/lib/plan/facts';
import type { BundleIndex } from '@/lib/plan/images/bundle-index';
import { fullImageName } from '@/lib/plan/images/full-image-name';
import type { Plan } from '@/lib/plan/schema';
import { archiveUpload } from '@/lib/runbook/artifacts';
import { CompileError } from '@/lib/runbook/compile-error';
import { artifactsFor, type Context, contextOf, type Target } from '@/lib/runbook/context';
import { withDownloads } from '@/lib/runbook/downloads';
import { containerRuntime, criHealthScript } from '@/lib/runbook/kubernetes/container-runtime';
import { importImages, unpinImages } from '@/lib/runbook/kubernetes/images';
import { hasZstd } from '@/lib/runbook/kubernetes/packages';
import { detachFromInstall, withoutMilestones } from '@/lib/runbook/milestones';
import { rollingPhase, rollingUpdateSteps } from '@/lib/runbook/rolling/changes';
import { lastOf } from '@/lib/runbook/rolling/in-turn';
import { type Runbook, runbookSchema, type Step } from '@/lib/runbook/runbook';
import { scriptHead, step, waitFor } from '@/lib/runbook/step';
import { scriptFile } from '@/lib/text/script-file';
import { networkUpgrade } from '../upgrade-kubernetes/compile';
import { networkImages, type Patches } from './versions';

type Patching = { plan: Plan; facts: FactsByHost; index: BundleIndex; wanted: Patches; running: Patches };

/**
 * Uses the install's steps, so that a later install finds the hosts up to date.
 * @throws CompileError if the bundle is incomplete.
 */
export function compilePatches(patching: Patching): Runbook {
  const { plan, facts, index, wanted } = patching;
  const tags = index.images.flatMap((each) => each.tags.map(fullImageName));
  const image = networkImages(plan, index).find((name) => !tags.includes(name));
  if (image) throw new CompileError('bundle-lacks-image', { image });
  // Packages are already installed, so host facts determine whether a host can decompress uploads.
  const bundle = { ...index, files: index.files.filter(({ path }) => !path.startsWith('packages/')) };
  const context = contextOf(plan, facts, bundle);
  const hosts = [...context.etcdHosts, ...context.controlPlanes, ...context.workers];
  const images = context.hosts.flatMap((host) => importImages(context, host));
  const prepared = [
    ...detachFromInstall(images.filter(({ action }) => action === 'images-node')),
    ...hosts.map((host) => check(patching, context, host)),
  ];
  const rolling = rollingUpdateSteps(
    context,
    [{ gate: 'health-gate', hosts, stepsOf: (host) => [inItsTurn(containerRuntime(context, host), host)] }],
    prepared.map(({ id }) => id),
  );
  const network = networkUpgrade(context, lastOf(rolling)).steps.map((each) =>
    each.action === 'flannel' ? withRollout(each, hosts.length) : each,
  );
  const unpinned = context.hosts.flatMap((host) => unpinImages(context, host, lastOf(network)));
  return withDownloads(
    runbookSchema.parse({
      formatVersion: 1,
      kind: 'patch-components',
      plan: plan.name,
      hosts: hosts.map(({ name, address, roles }) => ({ name, address, roles })),
      phases: ['images', 'upgrade-prepare', rollingPhase, 'network', 'verify'].map((id) => ({ id })),
      secrets: [],
      steps: withoutMilestones([...prepared, ...rolling, ...network, ...unpinned]),
      components: Object.fromEntries(
        [...Object.entries(plan.kubernetes.components ?? {}), ...Object.entries(wanted)].filter(([, each]) => each),
      ),
      watch: null,
    }),
    bundle,
  );
}

function check({ wanted, running }: Patching, context: Context, host: Target): Step {
  const artifacts = artifactsFor(context, host);
  const containerd = archiveUpload(artifacts.containerd, hasZstd(context, host));
  const runc = archiveUpload(artifacts.runc, hasZstd(context, host));
  // Hardened hosts mount /tmp and /var with noexec.
  const folder = '/usr/local/sbin/.slipway-patch';
  const parameters = { folder, containerd: wanted.containerd, runc: wanted.runc, running_runc: running.runc };
  return step({
    ...{ action: 'patch-check', host: host.name, phase: 'upgrade-prepare', needs: [] },
    uploads: [containerd.upload, runc.upload],
    observe: 'exit 1',
    act: `open_containerd() { ${containerd.open}; }
open_runc() { ${runc.open}; }
${scriptFile('lib/operations/patch-components/check.sh', parameters)}`,
    verify: `${criHealthScript}
cri_works || { echo 'The installed containerd is unhealthy: see journalctl -u containerd' >&2; exit 1; }`,
    deadlineSeconds: { act: 300 },
    estimateSeconds: 4,
  });
}

/** Waits until the DaemonSet has replaced its pods, one host at a time. */
function withRollout(apply: Step, hosts: number): Step {
  const seconds = 300 + 60 * hosts;
  const rolledOut = `rolled_out() {
  local status
  status=$(kubectl -n kube-flannel rollout status daemonset kube-flannel-ds --watch=false) || return 1
  [[ $status == *'successfully rolled out'* ]] || { echo "$status"; return 1; }
}`;
  return {
    ...apply,
    observe: `${apply.observe}${rolledOut}\nrolled_out > /dev/null || exit 1\n`,
    act: `${scriptHead}${waitFor}
${rolledOut}
# flannel may have no readiness probe. The delay stops the rollout at the first host where it crashes.
kubectl -n kube-flannel patch daemonset kube-flannel-ds --type merge -p '{"spec":{"minReadySeconds":15}}'
${apply.act.slice(scriptHead.length)}wait_for ${seconds} 'flannel on all hosts' rolled_out
`,
    deadlineSeconds: { ...apply.deadlineSeconds, act: seconds + 120 },
    estimateSeconds: 20 * hosts,
  };
}
