import {
  type AffectedComponent,
  affectedByDrain,
  affectedByLoss,
  downComponents,
  hostData,
  withDisksIntact,
  worstFirst,
} from '@/lib/cluster/applications/affected';
import { type Cause, type Component, fullName, type Reason } from '@/lib/cluster/applications/component';
import { causeFor, outageSpreader } from '@/lib/cluster/applications/dependencies';
import type { ReviewMessage, Section } from './prepared';

/** Effects on an application, most severe first. Messages: `review.applications.effects.<effect>`. */
const effects = ['loses-data', 'stays-down', 'waits', 'moves', 'restarts', 'requests', 'down-now'] as const;
type Effect = (typeof effects)[number];
type Entry = {
  effect: Effect;
  component: Component;
  reason?: Reason;
  seconds?: number | null;
  dependency?: Cause | null;
};

const namedPerEffect = 30;
const namedPerApplication = 10;
/** Outage causes that rescheduling the pod doesn't resolve. */
const hostServices: Reason[] = ['one-volume-replica', 'storage', 'entry'];

const causedBy = (
  affected: Pick<AffectedComponent, 'component' | 'reasons'>[],
  causes: Reason[],
  effect: Effect,
): Entry[] =>
  affected.flatMap(({ component, reasons }) => {
    const reason = reasons.find((each) => causes.includes(each));
    return reason ? [{ effect, component, reason }] : [];
  });

/** `moved` and `pinned` are the effects on a component that can and can't run on another host. */
const interrupted = (affected: AffectedComponent[], moved: Effect, pinned: Effect): Entry[] =>
  affected.flatMap(({ component, ...loss }): Entry[] => {
    const { outcome, seconds, reasons, dependency } = withDisksIntact(loss);
    if (outcome === 'keeps-running') return [];
    if (reasons.includes('no-controller')) return [{ component, effect: 'stays-down', reason: 'no-controller' }];
    return [{ component, effect: outcome === 'returns' ? moved : pinned, reason: reasons[0], seconds, dependency }];
  });

const drained = (components: Component[], hosts: string[], pinned: Effect): Entry[] =>
  interrupted(affectedByDrain(components, hosts), 'restarts', pinned);

const bySeverity = (a: Entry, b: Entry) => effects.indexOf(a.effect) - effects.indexOf(b.effect);

/** Adds the components that depend on the interrupted ones. They don't reach them through the application entry. */
function withDependents(components: Component[], entries: Entry[]): Entry[] {
  const reached = outageSpreader(components)(entries.filter(({ reason }) => reason !== 'entry').sort(bySeverity));
  const dependents = [...reached].map(([component, cause]) => ({
    component,
    effect: cause.effect,
    dependency: causeFor(component, cause.component),
  }));
  return [...entries, ...dependents];
}

/** Evaluates the loss of each host separately, because the worst permanent and temporary losses may differ. */
const lostInTurn = (components: Component[], hosts: string[]): AffectedComponent[] =>
  hosts.flatMap((host) => affectedByLoss(components, [host])).sort(worstFirst);

/** Computes the effects on applications for each kind of disruption. Hosts are disrupted one at a time. */
const disruptions = {
  'cut-off': (components, hosts) => interrupted(lostInTurn(components, hosts), 'moves', 'waits'),
  drain: (components, hosts) => withDependents(components, drained(components, hosts, 'waits')),
  reboot: (components, hosts) =>
    withDependents(components, [
      ...drained(components, hosts, 'waits'),
      ...causedBy(lostInTurn(components, hosts), hostServices, 'waits'),
    ]),
  removal: (components, hosts) => {
    // Includes stopped components and those of a lost host, whose data is also removed.
    const there = components
      .filter((component) => component.hosts.some((host) => hosts.includes(host)))
      .map((component) => ({ component, reasons: component.pinnedBy }));
    return [
      ...causedBy(there, hostData, 'loses-data'),
      ...withDependents(components, drained(components, hosts, 'stays-down')),
    ];
  },
  'gateway-restart': (components) =>
    components
      .filter(({ urls, ready }) => urls.length > 0 && ready > 0)
      .map((component) => ({ component, effect: 'requests' })),
} satisfies Record<string, (components: Component[], hosts: string[]) => Entry[]>;
export type Disruption = keyof typeof disruptions;

const text = (key: string) => `review.applications.${key}`;

function componentLine({ component, reason, seconds, dependency }: Entry, name: string): ReviewMessage {
  const cause = dependency ? 'dependency' : reason;
  return {
    text: text(seconds ? 'timed' : 'component'),
    // Include the ID, because component names may repeat and the page needs unique lines.
    values: { id: component.id, name, hosts: component.hosts, ...(seconds && { seconds }) },
    below: cause
      ? [{ text: `applications.reasons.${cause}.text`, ...(dependency && { values: { name: dependency.name } }) }]
      : [],
  };
}

const firstOf = (lines: ReviewMessage[], most: number): ReviewMessage[] =>
  lines.length > most
    ? [...lines.slice(0, most), { text: text('more'), values: { count: lines.length - most } }]
    : lines;

function applicationLine(worst: Entry, others: Entry[]): ReviewMessage {
  const { component, seconds } = worst;
  if (others.length === 0) return componentLine(worst, fullName(component));
  const below = [worst, ...others].map((entry) => componentLine(entry, entry.component.component));
  return {
    text: text('application'),
    values: { id: component.applicationId, name: fullName({ ...component, component: '' }), seconds: seconds ?? 0 },
    below: firstOf(below, namedPerApplication),
  };
}

/** Lists each application under its worst effect, with its components below it. Those already down are listed apart. */
function effectLines(entries: Entry[]): ReviewMessage[] {
  const listed = new Set<string>();
  const applications = Map.groupBy(
    entries.toSorted(bySeverity).filter(({ component: { id } }) => !listed.has(id) && listed.add(id)),
    ({ component, effect }) => `${component.applicationId} ${effect === 'down-now'}`,
  );
  return effects.flatMap((effect) => {
    const lines = [...applications.values()].flatMap(([worst, ...others]) =>
      worst?.effect === effect ? [applicationLine(worst, others)] : [],
    );
    const below = firstOf(lines, namedPerEffect);
    return lines.length > 0 ? [{ text: text(`effects.${effect}`), values: { count: lines.length }, below }] : [];
  });
}

/**
 * Adds the affected applications to a review, before its artifacts and steps. They are neither risks to accept nor part
 * of the runbook, because pods move between a review and its start.
 *
 * @param components null if they couldn't be read
 */
export function withAffectedApplications(
  sections: Section[],
  components: Component[] | null,
  disruption: Disruption,
  hosts: string[] = [],
): Section[] {
  const section: Section = { title: { text: text('title') }, lines: [] };
  if (components) {
    const entries: Entry[] = disruptions[disruption](components, hosts);
    const down = downComponents(components).map(
      (component): Entry => ({ component, effect: 'down-now', dependency: component.blockedBy }),
    );
    section.lines = [...(entries.length > 0 ? [] : [{ text: text('none') }]), ...effectLines([...entries, ...down])];
  } else section.unknown = { title: text('unknown.title'), text: text('unknown.text'), problem: '' };
  const next = sections.findIndex(({ title, inOrder }) => inOrder || title.text === 'section.supplies');
  return sections.toSpliced(next < 0 ? sections.length : next, 0, section);
}
