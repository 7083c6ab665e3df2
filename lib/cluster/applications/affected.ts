import { type Component, type HostLoss, type Loss, outcomes, type Reason, serviceState } from './component';

const unaffected: Loss = { outcome: 'keeps-running', seconds: null, reasons: [] };

export const worstFirst = (a: Loss, b: Loss): number =>
  outcomes.indexOf(a.outcome) - outcomes.indexOf(b.outcome) || (b.seconds ?? 0) - (a.seconds ?? 0);

/** Returns the worst impact of a single host failure, optionally limited to `hosts`. */
export function lossOf({ losses }: Pick<Component, 'losses'>, hosts?: string[]): Loss {
  const { outcome, seconds, reasons, dependency } =
    losses.find((loss) => !hosts || loss.hosts.some((host) => hosts.includes(host))) ?? unaffected;
  return { outcome, seconds, reasons, ...(dependency && { dependency }) };
}

/** Joins the hosts of equal losses, and sorts the result worst first. */
export function mergeLosses(losses: HostLoss[]): HostLoss[] {
  const merged = new Map<string, HostLoss>();
  for (const loss of losses) {
    const { outcome, seconds, reasons, dependency } = loss;
    const key = `${outcome} ${seconds} ${reasons} ${dependency?.id} ${dependency?.outcome} ${dependency?.seconds}`;
    const earlier = merged.get(key)?.hosts;
    merged.set(key, earlier ? { ...loss, hosts: [...earlier, ...loss.hosts].sort() } : loss);
  }
  return [...merged.values()].sort(worstFirst);
}

export const hostData: Reason[] = ['local-volume', 'host-path'];

/** The effect of an outage after which the host returns with its disks. */
export function withDisksIntact(loss: Loss): Loss {
  const { reasons, dependency } = loss;
  if (dependency) return { ...loss, outcome: dependency.outcome, seconds: dependency.seconds };
  if (!reasons.some((reason) => hostData.includes(reason))) return loss;
  // If only host services are affected, other replicas serve the requests.
  if (reasons.every((reason) => hostData.includes(reason))) return { ...loss, outcome: 'keeps-running' };
  // A hostPath volume doesn't pin a pod to its host.
  const moves = reasons.every((reason) => ['host-path', 'one-replica', 'one-host'].includes(reason));
  return { ...loss, outcome: moves ? 'returns' : 'needs-person' };
}

export type AffectedComponent = Loss & { component: Component };

/** The components that stop or lose data when `hosts` fail one at a time, worst first. */
export const affectedByLoss = (components: Component[], hosts: string[]): AffectedComponent[] =>
  components
    .map((component) => ({ component, ...lossOf(component, hosts) }))
    .filter(({ outcome }) => outcome !== 'keeps-running')
    .sort(worstFirst);

/**
 * Returns the components that stop when `hosts` are drained one at a time. A component with the outcome `returns`
 * restarts on another host immediately. With `needs-person`, it can't move and is down until its host is back.
 */
export const affectedByDrain = (components: Component[], hosts: string[]): AffectedComponent[] =>
  components
    .flatMap((component): AffectedComponent[] => {
      const reasons = component.losses
        .filter((loss) => loss.hosts.some((host) => hosts.includes(host)))
        .flatMap((loss) => loss.reasons);
      const alone = reasons.find((reason) => reason === 'one-replica' || reason === 'one-host');
      // A drain also moves the NFS servers of shared volumes.
      if (!alone)
        return reasons.includes('remount')
          ? [{ component, outcome: 'returns', seconds: null, reasons: ['remount'] }]
          : [];
      const { pinnedBy } = component;
      const outcome = pinnedBy.length > 0 ? 'needs-person' : 'returns';
      return [{ component, outcome, seconds: null, reasons: [...pinnedBy, alone] }];
    })
    .sort(worstFirst);

export const downComponents = (components: Component[]): Component[] =>
  components.filter((component) => serviceState(component) === 'down');
