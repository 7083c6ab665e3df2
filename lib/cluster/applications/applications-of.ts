import { worstFirst } from './affected';
import {
  type Component,
  type ComponentState,
  componentStates,
  type HostLoss,
  type Outcome,
  outcomes,
  serviceState,
} from './component';
import { worstOutcome } from './summary';

/** A Rainbond application, a Helm release or a single workload, with the verdict of its worst component. */
export type Application = {
  id: string;
  team: string;
  name: string;
  state: ComponentState;
  /** The worst effect of one host's loss; null if nothing runs and no data is at risk. */
  outcome: Outcome | null;
  /** Worst first. Each host appears at most once. `causes` names the components at which the outage begins. */
  losses: (Pick<HostLoss, 'outcome' | 'seconds' | 'hosts'> & { causes: string[] })[];
  /** Component IDs. */
  components: string[];
};

/** Groups components into applications, worst first. */
export function applicationsOf(components: Component[]): Application[] {
  const rank = ({ outcome }: Application) => (outcome ? outcomes.indexOf(outcome) : outcomes.length);
  return [...Map.groupBy(components, ({ applicationId }) => applicationId)]
    .map(([id, members]): Application => {
      const [first] = members;
      const [states, worst] = [members.map(serviceState), members.map(worstOutcome)];
      return {
        id,
        team: first?.team ?? '',
        name: first?.application || first?.component || '',
        state: componentStates.find((state) => states.includes(state)) ?? 'off',
        outcome: outcomes.find((outcome) => worst.includes(outcome)) ?? null,
        losses: worstByHost(members),
        components: members.map((member) => member.id),
      };
    })
    .sort(
      (a, b) =>
        componentStates.indexOf(a.state) - componentStates.indexOf(b.state) ||
        rank(a) - rank(b) ||
        (b.losses[0]?.seconds ?? 0) - (a.losses[0]?.seconds ?? 0),
    );
}

function worstByHost(members: Component[]): Application['losses'] {
  const all = members
    .flatMap(({ component, losses }) => losses.map((loss) => ({ component, loss })))
    .sort((a, b) => worstFirst(a.loss, b.loss));
  const judged = new Set<string>();
  const verdicts: Application['losses'] = [];
  for (const { component, loss } of all) {
    const { outcome, seconds, dependency } = loss;
    const hosts = loss.hosts.filter((host) => !judged.has(host) && judged.add(host));
    if (hosts.length === 0) continue;
    const cause = dependency?.outcome === outcome ? dependency.name : component;
    const last = verdicts.at(-1);
    if (last?.outcome === outcome && last.seconds === seconds) {
      last.hosts = [...last.hosts, ...hosts].sort();
      if (!last.causes.includes(cause)) last.causes.push(cause);
    } else verdicts.push({ outcome, seconds, hosts, causes: [cause] });
  }
  return verdicts;
}
