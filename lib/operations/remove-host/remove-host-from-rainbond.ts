import { rainbondOf } from '@/lib/modules/of-plan';
import { internalAddressOf, type Plan, type PlanHost } from '@/lib/plan/schema';
import { gatewayNodesOf } from '@/lib/runbook/rainbond/chart/values-common';
import { namespace } from '@/lib/runbook/rainbond/names';
import { pinnedGatewaysKey } from '@/lib/runbook/rainbond/platform/operator';
import { type StepDraft, waitFor } from '@/lib/runbook/step';
import { quote } from '@/lib/text/quote';
import { scriptFile } from '@/lib/text/script-file';

/**
 * Removes the host from Rainbond's gateway nodes, build nodes and (in 5.17) etcd endpoints, as the next install would.
 * Returns null if Rainbond doesn't use the host.
 * @param after the plan without the host.
 * @param away other unreachable hosts.
 */
export function removeHostFromRainbond(
  after: Plan,
  host: PlanHost,
  runner: PlanHost,
  away: string[],
): Omit<StepDraft, 'needs'> | null {
  const { rainbond, etcd } = after;
  const asked = rainbondOf(after).etcd && etcd.kind === 'kubernetes' && host.roles.includes('control-plane');
  const known = ['gateway', 'build'].some((role) => (host.roles as string[]).includes(role));
  if (rainbond.kind === 'none' || !(known || asked)) return null;
  const nodes = after.hosts.map((each) => ({
    name: each.name,
    internalIP: internalAddressOf(each),
    externalIP: /^[0-9.]+$/.test(each.address) ? each.address : internalAddressOf(each),
    gateway: each.roles.includes('gateway'),
    build: each.roles.includes('build'),
    images: null,
  }));
  const spec = {
    nodesForGateway: gatewayNodesOf({ nodes, plan: after }),
    nodesForChaos: nodes.filter(({ build }) => build).map(({ name }) => ({ name })),
    ...(asked && {
      etcdConfig: {
        endpoints: after.hosts
          .filter(({ roles }) => roles.includes('control-plane'))
          .map((each) => `${internalAddressOf(each)}:2379`),
      },
    }),
  };
  const member = asked ? `${internalAddressOf(host)}:2379` : '';
  const look = scriptFile('lib/operations/remove-host/rainbond.sh', {
    ...{ namespace, node: host.name, member, kept: pinnedGatewaysKey },
    gateways: spec.nodesForGateway.length,
    answering: spec.nodesForGateway.filter(({ name }) => !away.includes(name)).length,
  });
  return {
    action: 'remove-from-rainbond',
    host: runner.name,
    phase: 'remaining-hosts',
    observe: `${look}
{ forgotten && gateways_serve; } > /dev/null || exit $?`,
    act: `${look}
keep_gateways
for cluster in $(kubectl -n ${namespace} get rainbondclusters.rainbond.io -o name); do
  kubectl -n ${namespace} patch "$cluster" --type=merge -p ${quote(JSON.stringify({ spec }))}
done
# Changing a component makes the operator reload its settings. A restarted operator might not fit on the remaining hosts.
kubectl -n ${namespace} annotate --overwrite rbdcomponents.rainbond.io --all "slipway.io/hosts-changed=$(date +%s)" > /dev/null`,
    verify: `${look}
${waitFor}
forgotten >&2 || exit 1
wait_for 300 'the gateways' gateways_serve
echo 'Removed ${host.name} from the Rainbond configuration'`,
    deadlineSeconds: { act: 120, verify: 330 },
    estimateSeconds: 20,
  };
}
