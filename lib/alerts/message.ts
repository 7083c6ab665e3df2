import { type AffectedComponent, fullName } from '@/lib/cluster/applications/component';
import {
  capabilityNames,
  describeNextFailure,
  describeProblem,
  type Translator,
  textOf,
} from '@/lib/cluster/health/describe';
import { availability, openCluster, type Problem } from '@/lib/cluster/health/problem';
import type { Alert, IncidentAlert } from './alert';
import { clip, oneLine, plainName, withoutMarkup } from './plain-text';

export type Message = { title: string; text: string };
type Style = { t: Translator; linkBase: string; timeZone: string };

/** WeCom's limit, the smallest of all channels. */
const mostBytes = 2048;
/**
 * Message layouts, longest first. Each limits the listed problems and components, and may omit the impact of another
 * failure.
 */
const layouts = [
  { problems: 8, components: 20, outlook: true },
  { problems: 5, components: 20, outlook: true },
  { problems: 5, components: 20, outlook: false },
  { problems: 3, components: 10, outlook: false },
  { problems: 2, components: 5, outlook: false },
  { problems: 1, components: 2, outlook: false },
  { problems: 0, components: 1, outlook: false },
];

const line = (t: Translator, key: string, values: Record<string, string | number> = {}) =>
  textOf(t, `alerts.message.${key}`, values);
const plain = (text: string) => withoutMarkup(oneLine(text));
const componentsIn = ({ applications }: IncidentAlert, state: AffectedComponent['state']) =>
  applications?.affected.filter((each) => each.state === state) ?? [];

/** Renders an alert as plain text. It starts with "Slipway", for use in a chat bot's keyword filter. */
export function messageOf(alert: Alert, style: Style): Message {
  const { t, linkBase } = style;
  const title = titleOf(t, alert);
  if (alert.event === 'test')
    return { title, text: [title, line(t, 'testText'), `${linkBase}/settings/alerts`].join('\n') };
  const [details, footer] = [detailsOf(t, alert), footerOf(alert, style)];
  let text = '';
  for (const { problems, components, outlook } of layouts) {
    const sections = [
      [title],
      firstOf(t, details, problems),
      applicationsOf(t, alert, components),
      [...(outlook ? outlookOf(t, alert) : []), ...footer],
    ];
    text = sections.flatMap((lines) => lines.map(plain).join('\n') || []).join('\n\n');
    if (Buffer.byteLength(text) <= mostBytes) break;
  }
  return { title, text: clip(text, mostBytes) };
}

export function titleOf(t: Translator, alert: Alert): string {
  if (alert.event === 'test') return line(t, 'test');
  const [first] = alert.problems;
  const title = line(t, 'title', {
    label: alert.event === 'opened' ? alert.severity : alert.event,
    cluster: alert.cluster.name,
    problem: first ? describeProblem(t, first).title : line(t, 'platformRecovered'),
    stopped: componentsIn(alert, 'down').length > 0 ? 'yes' : 'no',
  });
  return clip(plain(title), 500);
}

const firstOf = (t: Translator, lines: string[], most: number) =>
  lines.length > most ? [...lines.slice(0, most), line(t, 'more', { count: lines.length - most })] : lines;

function detailsOf(t: Translator, { event, problems, ended = [], unconfirmed = [] }: IncidentAlert): string[] {
  const as = (key: string) => (problem: Problem) => {
    const { title, cause } = describeProblem(t, problem);
    return clip(line(t, key, { title, cause }), 900);
  };
  // If there is a critical problem, degraded capabilities are listed only by name, unless they have a separate cause.
  const isBrief = ({ kind }: Problem, among: Problem[]) =>
    kind === 'capability-degraded' && among.some(({ severity }) => severity === 'critical');
  const main = (some: Problem[]) => some.filter((problem) => !isBrief(problem, some));
  if (event === 'resolved') return main(problems).map(as('over'));
  const present = problems.filter(({ id }) => !unconfirmed.includes(id));
  const brief = present.filter((problem) => isBrief(problem, present) && problem.explainedBy?.length);
  const names = capabilityNames(
    t,
    brief.flatMap(({ capability }) => capability?.id ?? []),
  );
  return [
    ...present.filter((problem) => !brief.includes(problem)).map(as('problem')),
    ...(names ? [line(t, 'degraded', { names })] : []),
    ...main(ended).map(as('over')),
    ...main(problems.filter((problem) => !present.includes(problem))).map(as('unconfirmed')),
  ];
}

const namedPerApplication = 5;

/** One line for each application whose worst component is in this state. The causes come before their dependents. */
function applicationLines(t: Translator, alert: IncidentAlert, state: AffectedComponent['state']): string[] {
  const groups = Map.groupBy(
    [...componentsIn(alert, 'down'), ...componentsIn(alert, 'degraded')],
    ({ id, team, application }) => (application ? `${team}\n${application}` : id),
  );
  return [...groups.values()].flatMap((members) => {
    const [worst] = members;
    if (worst?.state !== state) return [];
    const names = members
      .filter((each) => each.state === state)
      .map(({ component, blockedBy }) =>
        blockedBy
          ? line(t, 'applications.blocked', { name: plainName(component), cause: plainName(blockedBy.name) })
          : plainName(component),
      );
    const more = names.length > namedPerApplication ? ` +${names.length - namedPerApplication}` : '';
    const component = names.slice(0, namedPerApplication).join(', ') + more;
    return [`- ${fullName({ team: plainName(worst.team), application: plainName(worst.application), component })}`];
  });
}

function applicationsOf(t: Translator, alert: IncidentAlert, most: number): string[] {
  const { applications, event } = alert;
  if (!applications) return applications === null && event !== 'resolved' ? [line(t, 'applications.unknown')] : [];
  const group = (state: 'down' | 'degraded', shown: number) => {
    const names = applicationLines(t, alert, state);
    return names.length > 0 ? [line(t, `applications.${state}`), ...firstOf(t, names, shown)] : [];
  };
  const { affected, others: count } = applications;
  // Ready pods don't imply working applications while the application entry or the storage is down.
  const ready = event === 'improved' && affected.length + count === 0 && alert.state !== 'down';
  return [
    ...group('down', most),
    ...group('degraded', Math.ceil(most / 4)),
    ...(count > 0 ? [line(t, 'applications.others', { count })] : []),
    ...(ready ? [line(t, 'applications.ready')] : []),
  ];
}

function outlookOf(t: Translator, alert: IncidentAlert): string[] {
  const { event, topic, working, next, state, applications } = alert;
  if (event === 'resolved') return [];
  // Omit the list of working services during an outage, because it would understate the impact.
  const outage = state === 'down' || componentsIn(alert, 'down').length > 0 || Boolean(applications?.others);
  const works = line(t, working.length > 0 ? 'working' : 'workingUnknown', { names: capabilityNames(t, working) });
  const reassures = topic === availability && !outage;
  return [
    ...(reassures ? [works] : []),
    ...(next && (reassures || next.length > 0)
      ? [line(t, 'next', { text: describeNextFailure(t, next).join(' ') })]
      : []),
  ];
}

function footerOf(alert: IncidentAlert, { t, linkBase, timeZone }: Style): string[] {
  const { event, since, at, problems, state, cluster, run, applications, unconfirmed } = alert;
  const time = new Date(since).toLocaleString('sv-SE', { timeZone, timeZoneName: 'shortOffset' });
  const page = { label: textOf(t, 'health.actions.cluster'), href: openCluster(cluster.id).href };
  const link = ({ label, href }: typeof page) => line(t, 'link', { label, url: `${linkBase}${href}` });
  const tab = { label: line(t, 'applications.open'), href: `${page.href}/applications` };
  const pages = cluster.id ? [link(applications?.affected.length || applications?.others ? tab : page)] : [];
  if (event === 'resolved') {
    const minutes = Math.max(1, Math.round((at - since) / 60_000));
    const lasted = line(t, 'lasted', { time, hours: Math.floor(minutes / 60), minutes: minutes % 60 });
    return cluster.id ? [line(t, 'state', { state: textOf(t, `health.states.${state}`) }), lasted, ...pages] : [lasted];
  }
  const repairable = problems.filter(({ id, action }) => action.name !== 'cluster' && !unconfirmed?.includes(id));
  // List outage repairs first, because replacing a host requires a working cluster.
  const repairs = [...new Set([...repairable.filter(({ capability }) => capability), ...repairable])].slice(0, 2);
  return [
    ...(run ? [line(t, 'run', { number: run.number, operation: textOf(t, `operations.${run.kind}.name`) })] : []),
    ...(problems.some(({ flapping }) => flapping) ? [line(t, 'flapping')] : []),
    line(t, 'since', { time }),
    ...repairs.map((problem) => link(describeProblem(t, problem).action)),
    ...pages,
  ];
}
