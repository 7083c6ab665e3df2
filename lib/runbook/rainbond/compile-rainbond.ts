import { detachFromInstall, withoutMilestones } from '../milestones';
import { type Runbook, runbookSchema } from '../runbook';
import type { Services } from '../services';
import { kubeconfigSecret } from './cluster-step';
import { registryFolder } from './images/existing-registry-trust';
import { rainbondNamespaces, rainbondPhases, rainbondSecrets, rainbondSteps } from './steps';
import type { RainbondTarget } from './target';

/**
 * Compiles the runbook that installs Rainbond on an existing cluster. Its steps and its watch use the stored
 * kubeconfig.
 * @param before steps and secrets for the plan's endpoint and services
 * @throws CompileError
 */
export function compileRainbond(
  target: RainbondTarget,
  before: Services = { steps: [], secrets: [], namespaces: [] },
): Runbook {
  const { plan } = target;
  const { runner, apiThroughSsh } = plan.kubernetes;
  // Clusters that Slipway installed already have the registry folder configured.
  const first =
    target.runner.kubeconfig === 'admin.conf' ? [] : target.nodes.flatMap((node) => registryFolder(target, node) ?? []);
  const others = withoutMilestones([...before.steps, ...rainbondSteps(target)]);
  return runbookSchema.parse({
    formatVersion: 1,
    kind: 'install',
    plan: plan.name,
    hosts: plan.hosts.map(({ name, address, roles }) => ({ name, address, roles })),
    phases: [...new Set([...first, ...before.steps].map(({ phase }) => phase)), ...rainbondPhases].map((id) => ({
      id,
    })),
    secrets: [...before.secrets, ...rainbondSecrets(target)],
    steps: [
      ...first,
      ...detachFromInstall(
        others,
        first.map(({ id }) => id),
      ),
    ],
    watch: {
      kubeconfigOutput: '',
      namespaces: ['kube-system', ...before.namespaces, ...rainbondNamespaces],
      rainbond: true,
      existing: { secret: kubeconfigSecret, through: apiThroughSsh ? runner : '' },
    },
  });
}
