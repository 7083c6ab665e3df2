import { hostsWithRole, type Plan, type PlanHost } from '@/lib/plan/schema';
import { namespace } from '@/lib/runbook/rainbond/names';
import { type StepDraft, waitFor } from '@/lib/runbook/step';
import { quote } from '@/lib/text/quote';

/**
 * A drain leaves rbd-chaos running, because it is a DaemonSet. Its shared volume would then stay mounted, which blocks
 * the host's cleanup.
 * @param after the plan without the host.
 */
export function stopBuilder(after: Plan, host: PlanHost, runner: PlanHost): Omit<StepDraft, 'needs'> {
  const spec = { nodesForChaos: hostsWithRole(after, 'build').map(({ name }) => ({ name })) };
  const look = `stopped() {
  local pods
  pods=$(kubectl -n ${namespace} get pods -l name=rbd-chaos --field-selector ${quote(`spec.nodeName=${host.name}`)} -o name) || return 3
  [ -z "$pods" ] || { echo "$pods still exists. Check that rainbond-operator is running"; return 1; }
}`;
  return {
    action: 'remove-builder',
    host: runner.name,
    phase: 'drain',
    observe: `${look}
stopped > /dev/null || exit $?`,
    act: `kubectl -n ${namespace} patch rainbondclusters.rainbond.io rainbondcluster --type=merge -p ${quote(JSON.stringify({ spec }))}
# The operator updates a workload only when its component changes.
kubectl -n ${namespace} annotate --overwrite rbdcomponents.rainbond.io rbd-chaos "slipway.io/hosts-changed=$(date +%s)"`,
    verify: `${look}
${waitFor}
wait_for 300 'the builder to stop' stopped
echo '${host.name} no longer runs builds'`,
    deadlineSeconds: { act: 120, verify: 330 },
    estimateSeconds: 5,
  };
}
