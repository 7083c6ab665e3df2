import { internalAddressOf, type Plan } from '@/lib/plan/schema';
import type { Context, Target } from '@/lib/runbook/context';
import { inOrder } from '@/lib/runbook/export-shell';
import { apiReady, etcdFunctions } from '@/lib/runbook/health';
import { containerRuntime, criHealthScript } from '@/lib/runbook/kubernetes/container-runtime';
import { rollingUpdateSteps } from '@/lib/runbook/rolling/changes';
import { lastOf } from '@/lib/runbook/rolling/in-turn';
import type { Step } from '@/lib/runbook/runbook';
import { scriptHead, stepId } from '@/lib/runbook/step';
import { scriptFile } from '@/lib/text/script-file';
import { kubelet } from './kubelet';
import { clusterSettings, kubeletSettings, staticPodSettings } from './roll-settings';

/** Bash health checks for each step's service, keyed by action. */
const inService: Partial<Record<string, string>> = {
  'container-runtime': `${criHealthScript}\ncri_works`,
  kubelet: 'systemctl is-active --quiet kubelet && command -v kubeadm && command -v kubectl',
  'etcd-member': `${etcdFunctions}\netcd_votes 127.0.0.1`,
};

/**
 * The regular step still sets up a new host and repairs a stopped service, but defers a working service to the rolling
 * update.
 */
function deferred(step: Step, works: string | undefined): Step {
  if (!works) return step;
  const skip = `if [ -f /var/lib/kubelet/config.yaml ] && {\n${works}\n} > /dev/null 2>&1; then exit 0; fi\n`;
  return { ...step, observe: scriptHead + skip + step.observe.slice(scriptHead.length) };
}

/** The rolling update variant of a step. It finishes when the node is healthy again. */
export function inItsTurn(step: Step, host: Target): Step {
  const action = `update-${step.action}`;
  const runs = scriptFile('lib/modules/distribution/kubeadm/kubelet-runs.sh', { name: host.name });
  return {
    ...{ ...step, action, id: stepId(action, host), title: { ...step.title, key: `steps.${action}.title` } },
    verify: `${step.verify}${runs}\nwait_for 180 'the kubelet' kubelet_runs\n`,
    deadlineSeconds: { ...step.deadlineSeconds, verify: 300 },
  };
}

/**
 * A new host claims the virtual IP unless the others list it as a peer, so Keepalived updates can be deferred only if
 * the hosts are unchanged.
 */
function hasSameHosts(plan: Plan, before: Plan): boolean {
  const listOf = ({ hosts }: Plan) => hosts.map((host) => `${internalAddressOf(host)} ${host.roles.toSorted()}`).join();
  return listOf(plan) === listOf(before);
}

/** Changes to a file that contains a secret can't be detected before its step runs. */
const canWait = ({ action, files }: Step): boolean =>
  action === 'keepalived' && !files.some(({ content }) => content.includes('@{secret:'));

/** Actions that restart no pods and don't wait for joins. */
const reloads = ['keepalived', 'registry-mirrors', 'kubelet-lease'];

function withReloadsInTurn(steps: Step[]): Step[] {
  const previous = new Map<string, Step>();
  return steps.map((step) => {
    if (!reloads.includes(step.action)) return step;
    const before = previous.get(step.action);
    previous.set(step.action, step);
    return before ? { ...step, needs: [...step.needs, before.id] } : step;
  });
}

const setupPhases = ['prepare', 'runtime', 'images', 'entry', 'control-planes', 'network', 'workers'];

/**
 * Reorders the install steps for a running cluster. Hosts join and are repaired first, so that the health checks can
 * pass. Then changes are rolled out. The rest follows, including `verify-nodes`, which marks the plan as installed.
 */
export function reinstall(context: Context, before: Plan, install: Step[]): Step[] {
  const { controlPlanes, etcdHosts, workers, first, plan, endpoint } = context;
  const entry = hasSameHosts(plan, before) ? install.filter(canWait) : [];
  const entryWorks = `${apiReady}\nsystemctl is-active --quiet keepalived && api_ready ${endpoint.address}:${endpoint.port}`;
  const steps = withReloadsInTurn(
    install.map((step) => deferred(step, entry.includes(step) ? entryWorks : inService[step.action])),
  );
  const setup = new Set<string>();
  for (const { id, phase, needs } of inOrder(steps))
    if (setupPhases.includes(phase) && needs.every((need) => setup.has(need))) setup.add(id);
  const change = { context, before };
  const members = etcdHosts.length > 0 ? etcdHosts : controlPlanes;
  const rolling = rollingUpdateSteps(
    // These updates stop no replica, and the storage steps that register new disks and apply settings follow them.
    { ...context, repairsStorage: true, plan: { ...plan, storage: before.storage, database: before.database } },
    [
      // Update control planes before kubelets, as in an upgrade, because kubelet settings may need an API server
      // feature gate.
      {
        gate: 'control-plane-gate',
        hosts: [...etcdHosts, ...controlPlanes],
        stepsOf: (host) => [
          ...(members.includes(host) ? [staticPodSettings(change, host, 'etcd')] : []),
          ...(host.controlPlane ? [staticPodSettings(change, host, 'control-plane')] : []),
        ],
      },
      {
        gate: 'health-gate',
        hosts: [...etcdHosts, ...controlPlanes, ...workers],
        stepsOf: (host) => [
          inItsTurn(containerRuntime(context, host), host),
          inItsTurn(kubelet(context, host), host),
          kubeletSettings(change, host),
        ],
      },
      // Update Keepalived in a separate pass, because two hosts claim the virtual IP while their router IDs differ.
      {
        gate: 'entry-gate',
        hosts: context.hosts.filter(({ name }) => entry.some(({ host }) => host === name)),
        stepsOf: (host) => entry.filter((step) => step.host === host.name).map((step) => inItsTurn(step, host)),
      },
      { gate: 'cluster-gate', hosts: [first], stepsOf: (host) => clusterSettings(change, host) },
    ],
    [...setup],
  );
  const afterwards = (step: Step): Step =>
    step.needs.every((id) => setup.has(id)) ? { ...step, needs: [...step.needs, ...lastOf(rolling)] } : step;
  return [
    ...steps.filter(({ id }) => setup.has(id)),
    ...rolling,
    ...steps.filter(({ id }) => !setup.has(id)).map(afterwards),
  ];
}
