import { etcdMembers } from '@/lib/plan/kubernetes/etcd-layout';
import { applicationFailoverSeconds } from '@/lib/plan/kubernetes/failover';
import { hostsWithRole, type Plan } from '@/lib/plan/schema';
import type { Runbook } from '@/lib/runbook/runbook';
import { acceptedPods } from '../accepted-pods';
import { type ReviewMessage, refusal, type Section } from '../prepared';
import type { CurrentHostState } from './inspect';

/** The operation's message `what.<text>`, unless there are no names. */
export const line = (text: string, names: string[]): ReviewMessage[] =>
  names.length > 0 ? [{ text: `what.${text}`, values: { names } }] : [];

/** Services that are unavailable while the hosts are off because they have no failover. */
function outages(plan: Plan, names: string[]): ReviewMessage[] {
  const among = (hosts: Plan['hosts']) => names.filter((name) => hosts.some((host) => host.name === name));
  const fewer = (hosts: Plan['hosts'], least: number) => (hosts.length < least ? hosts : []);
  const planes = hostsWithRole(plan, 'control-plane');
  const entry = plan.entry.api.kind === 'host' ? planes.slice(0, 1) : fewer(planes, 2);
  const onlyWorker = fewer(hostsWithRole(plan, 'worker'), 2);
  return [
    ...line('api', among([...fewer(etcdMembers(plan), 3), ...entry])),
    ...line('applications', among([...onlyWorker, ...fewer(hostsWithRole(plan, 'gateway'), 2)])),
    ...line('database', among(hostsWithRole(plan, 'mysql-primary'))),
    ...line('volumes', among(hostsWithRole(plan, 'nfs-primary'))),
  ];
}

/** The risks of turning these hosts off, one at a time. @param drained those that are drained first */
export function downtimeRisks(
  { layout: { plan }, drains }: CurrentHostState,
  names: string[],
  drained: string[],
): ReviewMessage[] {
  const accepted = acceptedPods(drains);
  const pods = (kind: 'alone' | 'forced', hosts: string[]) => hosts.flatMap((name) => accepted[name]?.[kind] ?? []);
  const pinned = names.flatMap((name) => drains[name]?.volumes ?? []).flatMap(({ claim }) => claim || []);
  // A reboot outlasts a short failover time, so Kubernetes evicts the pods of a node that wasn't drained.
  const evicted = applicationFailoverSeconds(plan) === undefined ? drained : names;
  return [
    ...outages(plan, names),
    ...line('pinned', pinned),
    ...line('alone', pods('alone', evicted)),
    ...line('forced', pods('forced', drained)),
  ];
}

export const refuseUnacceptedRisks = (risks: ReviewMessage[], form: { accept: string }) =>
  risks.length > 0 && form.accept === 'no' ? refusal('risks') : {};

/** Those of the actions that the runbook has, so that a review lists only steps that will run. */
export const actionsAmong = ({ steps }: Runbook, actions: string[]): string[] =>
  actions.filter((action) => steps.some((step) => step.action === action));

export const risksAndSteps = (risks: ReviewMessage[], steps: string[], names: string[]): Section[] => [
  ...(risks.length > 0 ? [{ title: { text: 'risks' }, lines: risks }] : []),
  { title: { text: 'happens', values: { names } }, lines: steps.flatMap((text) => line(text, names)), inOrder: true },
];
