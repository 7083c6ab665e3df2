import { outOfInstall, withoutMilestones } from '../milestones';
import { type Runbook, runbookSchema } from '../runbook';
import type { Services } from '../services';
import { kubeconfigSecret } from './cluster-step';
import { registryFolder } from './existing-registry-trust';
import { rainbondNamespaces, rainbondPhases, rainbondSecrets, rainbondSteps } from './steps';
import type { RainbondTarget } from './target';

/**
 * The runbook that brings Rainbond onto a cluster that exists: the steps of an install without those of the cluster.
 * Its watch is let into the cluster by the same sealed kubeconfig as its steps.
 *
 * @param before steps that make the entry and the services of the plan, and their secrets
 * @throws CompileError
 */
export function compileRainbond(
  target: RainbondTarget,
  before: Services = { steps: [], secrets: [], namespaces: [] },
): Runbook {
  const { plan } = target;
  const { runner, apiThroughSsh } = plan.kubernetes;
  // A cluster that Slipway made has it from the start.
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
      ...outOfInstall(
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
