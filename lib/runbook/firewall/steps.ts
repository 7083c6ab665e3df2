import type { NetworkSteps } from '@/lib/modules/module';
import type { FactsByHost } from '@/lib/plan/facts';
import { restrictsAdminAccess } from '@/lib/plan/network/admin-networks';
import type { Plan, PlanHost } from '@/lib/plan/schema';
import type { Context } from '../context';
import { after } from '../milestones';
import type { Step } from '../runbook';
import { siteFirewalls } from '../site-firewall/steps';
import { stepId } from '../step';
import { policyEnforcer } from './enforcer';
import { firewall, firewallWatch, podFirewall, podFirewallBeforeJoin } from './firewall';
import { clusterAccessOf } from './firewall-rules';
import { networkPolicies } from './policies';
import { verifyFirewall, verifyIsolation } from './verify';

const ids = (steps: Step[]) => steps.map(({ id }) => id);

/**
 * Firewall steps of an install: `early` before hosts join, `late` once services run. Without admin networks, they only
 * configure the hosts' existing firewall.
 */
export function firewallInstallSteps(
  context: Context,
  facts: FactsByHost,
  network: ReturnType<NetworkSteps>,
  installed: boolean,
): { early: Step[]; late: Step[] } {
  const { plan } = context;
  const opened = siteFirewalls(plan, facts, plan.hosts, { phase: 'prepare', needs: [], reaches: ['firewall-ready'] });
  if (!restrictsAdminAccess(plan)) return { early: opened, late: [] };
  const cluster = clusterAccessOf(plan, facts);
  const hosts = plan.hosts.map((host) => ({ plan, facts, host, cluster }));
  const early = hosts.map((each) =>
    firewall(each, { phase: 'prepare', needs: after(`packages/${each.host.name}`), reaches: ['firewall-ready'] }),
  );
  const following = hosts.flatMap((each) => {
    const place = { phase: 'prepare', needs: [stepId('firewall', each.host)], reaches: ['firewall-ready'] as const };
    return [firewallWatch(each.host, place), ...(installed ? [podFirewallBeforeJoin(each, place)] : [])];
  });
  const policies = networkPolicies(context, network, installed);
  const enforcers = context.hosts.map(({ name }) => policyEnforcer(name, [policies.id]));
  const ready = [...after('firewall-ready', 'database-ready'), policies.id];
  const forPods = hosts.map((each) => podFirewall(each, { phase: 'verify', needs: ready }));
  const serving = [...ids([...forPods, ...enforcers]), ...after('network-ready', 'storage-ready', 'platform-ready')];
  return {
    early: [...early, ...following, ...opened],
    late: [
      policies,
      ...enforcers,
      ...forPods,
      ...hosts.map((each) => verifyFirewall(each, ids(forPods))),
      verifyIsolation(context, network.probeImage, serving),
    ],
  };
}

/** Delays each join until all firewalls allow the host and block its pods from private ports. */
export const withFirewallDependencies = (steps: Step[]): Step[] =>
  steps.map((each) => ({ ...each, needs: [...each.needs, ...after('firewall-ready')] }));

/** Applies the plan's firewall rules to the hosts of a running cluster. */
export function updatedFirewalls(
  plan: Plan,
  facts: FactsByHost,
  hosts: PlanHost[],
  place: { phase: string; needs: string[] },
): Step[] {
  const own = (restrictsAdminAccess(plan) ? hosts : []).flatMap((host) => {
    const first = firewall({ plan, facts, host }, place);
    return [first, podFirewall({ plan, facts, host }, { ...place, needs: [first.id] })];
  });
  return [...own, ...siteFirewalls(plan, facts, hosts, place)];
}
