import { lossOf, worstFirst } from './affected';
import {
  type AffectedComponent,
  type ApplicationSummary,
  type Component,
  type Outcome,
  serviceState,
} from './component';

const mostAffected = 50;
const mostAtRisk = 10;

/** Returns null if no host failure could stop the component or lose its data. */
export function worstOutcome(component: Component): Outcome | null {
  const { outcome } = lossOf(component);
  return outcome === 'keeps-running' && component.ready === 0 ? null : outcome;
}

/** The components that are down or degraded for their clients, beginning with those that a lost host affects. */
function affectedNow(components: Component[], lostHosts: string[], earlier: AffectedComponent[]): AffectedComponent[] {
  const hostsOf = new Map(components.map(({ id, hosts }) => [id, hosts]));
  for (const { id, hosts } of earlier) hostsOf.set(id, [...(hostsOf.get(id) ?? []), ...hosts]);
  const lostFor = (id = '') => hostsOf.get(id)?.filter((host) => lostHosts.includes(host)) ?? [];
  const onLostHost = ({ hosts }: AffectedComponent) => Number(hosts.some((host) => lostHosts.includes(host)));
  return components
    .filter((each) => ['down', 'degraded'].includes(serviceState(each)))
    .map((each): AffectedComponent => {
      const { id, team, application, component, blockedBy } = each;
      const hosts = [...new Set([...each.hosts, ...lostFor(id), ...lostFor(blockedBy?.id)])];
      const claims = each.claims.map((name) => `${each.namespace}/${name}`);
      const state = serviceState(each);
      return { id, team, application, component, state, hosts, claims, ...(blockedBy && { blockedBy }) };
    })
    .sort((a, b) => onLostHost(b) - onLostHost(a));
}

/**
 * @param components sorted by severity, worst first
 * @param earlier from the previous summary. Longhorn deletes a pod from a lost host before its replacement is ready,
 * and alerts must still attribute the outage to that host.
 */
export function summaryOf(
  components: Component[],
  lostHosts: string[] = [],
  earlier: AffectedComponent[] = [],
): ApplicationSummary {
  const states = { down: 0, degraded: 0, running: 0, off: 0 };
  const outcomes = { 'loses-data': 0, 'needs-person': 0, returns: 0, 'keeps-running': 0 };
  for (const component of components) {
    states[component.state] += 1;
    const outcome = worstOutcome(component);
    if (outcome) outcomes[outcome] += 1;
  }
  const affected = affectedNow(components, lostHosts, earlier);
  const atRisk = components
    .filter((each) => each.ready > 0 && lossOf(each).outcome !== 'keeps-running')
    .sort((a, b) => worstFirst(lossOf(a), lossOf(b)))
    .slice(0, mostAtRisk)
    .map(({ id, team, application, component, losses }) => ({
      id,
      team,
      application,
      component,
      outcome: lossOf({ losses }).outcome,
    }));
  return { total: affected.length, affected: affected.slice(0, mostAffected), atRisk, states, outcomes };
}
