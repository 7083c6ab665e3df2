import { lossOf, mergeLosses, withDisksIntact, worstFirst } from './affected';
import { type Cause, type Component, fullName, type HostLoss, type Loss, type Reason, reasons } from './component';

/**
 * Returns a function that maps each component to the first of `outages` that it depends on, directly or indirectly.
 * A call reaches each component once and doesn't recurse, so cycles and long chains take linear time.
 */
export function outageSpreader(components: Component[]) {
  const links = components.flatMap((dependent) => dependent.dependsOn.map((id) => ({ id, dependent })));
  const linksTo = Map.groupBy(links, ({ id }) => id);
  return <Outage extends { component: Component }>(outages: Outage[]): Map<Component, Outage> => {
    const reached = new Map<Component, Outage>();
    for (const outage of outages) {
      const queue = [outage.component];
      for (const { id } of queue)
        for (const { dependent } of linksTo.get(id) ?? []) {
          if (reached.has(dependent) || dependent === outage.component) continue;
          reached.set(dependent, outage);
          queue.push(dependent);
        }
    }
    return reached;
  };
}

export const causeFor = (dependent: Component, cause: Component): Cause => ({
  id: cause.id,
  name: cause.applicationId === dependent.applicationId ? cause.component : fullName({ ...cause, team: '' }),
});

type Outage = Loss & { component: Component };

/**
 * Passes current and predicted outages on to the components that depend on them.
 * @param internalLosses a component's own losses for clients inside the cluster
 */
export function withDependencies(
  components: Component[],
  internalLosses: (component: Component) => HostLoss[],
): Component[] {
  const spread = outageSpreader(components);
  const needed = new Set(components.flatMap(({ dependsOn }) => dependsOn));
  const dependencies = components.filter(({ id }) => needed.has(id));

  const blocked = rootCauses(dependencies, spread);

  const outages = dependencies
    .flatMap((component) => internalLosses(component).map((loss) => ({ ...loss, ...outageOf(loss), component })))
    .sort(worstFirst)
    .flatMap((outage) => outage.hosts.map((host) => ({ ...outage, host })));
  const inherited = [...Map.groupBy(outages, ({ host }) => host).values()].map((ofHost) => spread(ofHost));

  return components.map((component) => {
    if (component.dependsOn.length === 0) return component;
    const worse = inherited.flatMap((reached) => {
      const outage = reached.get(component);
      return outage ? inheritedLoss(component, outage.host, outage) : [];
    });
    const replaced = new Set(worse.flatMap(({ hosts }) => hosts));
    const own = component.losses
      .map((loss) => ({ ...loss, hosts: loss.hosts.filter((host) => !replaced.has(host)) }))
      .filter(({ hosts }) => hosts.length > 0);
    const cause = blocked.get(component)?.component;
    return {
      ...component,
      blockedBy: cause ? causeFor(component, cause) : null,
      losses: mergeLosses([...own, ...worse]),
    };
  });
}

/** Maps each component with a dependency that is down now to the component at which the outage begins. */
function rootCauses(dependencies: Component[], spread: ReturnType<typeof outageSpreader>) {
  const down = dependencies.filter(({ state }) => state === 'down').map((component) => ({ component }));
  const dependents = spread(down);
  // A crash may be the consequence of a lost host, or of a dependency's outage.
  const rank = (component: Component) => (component.found === 'NodeLost' ? 0 : 2) + Number(dependents.has(component));
  const causes = spread(down.sort((a, b) => rank(a.component) - rank(b.component)));
  // Members of a cycle would name each other.
  for (const { component } of down) {
    const cause = causes.get(component)?.component;
    if (cause && causes.get(cause)?.component === component) causes.delete(component);
  }
  return causes;
}

/** A component's clients share its downtime, but not its loss of data. */
function outageOf(loss: Loss): Loss {
  const outage = withDisksIntact(loss);
  return outage.outcome === 'loses-data' ? { ...outage, outcome: 'needs-person' } : outage;
}

/** Short pauses that a dependency's longer outage hides. */
const pauses: Reason[] = ['lost-replica', 'stale-endpoint', 'entry-failover'];

/** Empty if the component's own outage is at least as bad. Both begin at the host's failure, so they don't add up. */
function inheritedLoss(component: Component, host: string, outage: Outage): HostLoss[] {
  const own = lossOf(component, [host]);
  if (worstFirst(outageOf(own), outage) <= 0) return [];
  const { outcome, seconds } = own.outcome === 'loses-data' ? own : outage;
  const { id, name } = causeFor(component, outage.component);
  return [
    {
      outcome,
      seconds,
      reasons: reasons.filter(
        (each) => each === 'dependency' || (own.reasons.includes(each) && !pauses.includes(each)),
      ),
      dependency: { id, name, outcome: outage.outcome, seconds: outage.seconds },
      hosts: [host],
    },
  ];
}
