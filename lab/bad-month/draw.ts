import { createHash } from 'node:crypto';

/** The events of the scenario `bad-month`. Changing these tables changes what every seed draws. */

const hosts = ['node1', 'node2', 'node3'];

/** What each kind of event can affect. A kind without targets affects the whole cluster. */
const targets = {
  'host-failure': hosts,
  partition: hosts,
  'power-cut': [],
  'full-disk': [],
  'slipway-killed': [],
  restart: hosts,
  maintenance: hosts,
  'replaced-host': hosts,
  drill: hosts,
  backup: [],
  'volume-restore': ['orders', 'files'],
  'etcd-restore': [],
  'kubernetes-upgrade': [],
} satisfies Record<string, string[]>;

export type Kind = keyof typeof targets;
export const kinds = Object.keys(targets) as Kind[];

/** What may happen during each kind. No pair needs two runs at once, or leaves a single host running. */
const overlaps: Record<Kind, Kind[]> = {
  'host-failure': ['backup', 'slipway-killed'],
  partition: ['backup', 'slipway-killed'],
  'power-cut': ['slipway-killed'],
  'full-disk': ['power-cut', 'host-failure', 'restart', 'backup'],
  'slipway-killed': [],
  restart: ['slipway-killed'],
  maintenance: ['backup', 'slipway-killed'],
  'replaced-host': ['slipway-killed'],
  drill: ['slipway-killed'],
  backup: ['host-failure', 'power-cut', 'slipway-killed'],
  'volume-restore': ['host-failure', 'slipway-killed'],
  'etcd-restore': ['slipway-killed'],
  'kubernetes-upgrade': ['slipway-killed'],
};

/** `target` is '' for the whole cluster. `overlap` happens while this event is in progress. */
export type MonthEvent = { kind: Kind; target: string; overlap?: MonthEvent };

/** Together they contain every kind. They share a cluster, so only the last one upgrades it. */
export const defaultSeeds = ['479', '47', '619'];
const eventsPerSeed = 12;

export function drawEvents(seed: string): MonthEvent[] {
  let draws = 0;
  const below = (limit: number) => createHash('sha256').update(`${seed}/${draws++}`).digest().readUInt32BE() % limit;
  const pick = <T>(choices: T[]): T | undefined => choices[below(choices.length)];
  function draw(among: Kind[]): MonthEvent | undefined {
    const kind = pick(among);
    return kind && { kind, target: pick<string>(targets[kind]) ?? '' };
  }
  const events: MonthEvent[] = [];
  while (events.length < eventsPerSeed) {
    const event = draw(kinds);
    // The lab has only one newer version of Kubernetes.
    if (!event || (event.kind === 'kubernetes-upgrade' && events.some(({ kind }) => kind === event.kind))) continue;
    const overlap = below(3) === 0 ? draw(overlaps[event.kind]) : undefined;
    events.push({ ...event, ...(overlap && { overlap }) });
  }
  return events;
}

/** Such as `full-disk+host-failure:node2`. */
export const formatEvent = ({ kind, target, overlap }: MonthEvent): string =>
  `${kind}${target && `:${target}`}${overlap ? `+${formatEvent(overlap)}` : ''}`;

/** The inverse of `formatEvent`. @throws Error that lists the valid choices */
export function parseEvent(text: string): MonthEvent {
  const invalid = (found: string, choices: string[]) =>
    new Error(`Invalid event '${text}': found '${found}', expected ${choices.join(', ') || 'nothing'}`);
  function parse(part: string, among: Kind[]): MonthEvent {
    const [name = '', ...rest] = part.split(':');
    const kind = among.find((each) => each === name);
    if (!kind) throw invalid(name, among);
    const target = rest.join(':');
    const choices: string[] = targets[kind];
    if (choices.length > 0 ? !choices.includes(target) : target !== '') throw invalid(target, choices);
    return { kind, target };
  }
  const [first = '', ...rest] = text.split('+');
  const event = parse(first, kinds);
  return rest.length > 0 ? { ...event, overlap: parse(rest.join('+'), overlaps[event.kind]) } : event;
}
