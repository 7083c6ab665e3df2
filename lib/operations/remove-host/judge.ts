import { isExternalBalancer, vipsOf } from '@/lib/modules/entry/of-plan';
import { distributionOf, groupsOf, traitsOf } from '@/lib/modules/of-plan';
import { schedulable } from '@/lib/plan/availability/holders';
import { isReachedBySsh } from '@/lib/plan/hosts/ssh-hosts';
import { withoutHost } from '@/lib/plan/hosts/without-host';
import { etcdHostsOf, etcdMembers, hasUnmanagedEtcd, isDedicatedEtcdHost } from '@/lib/plan/kubernetes/etcd-layout';
import type { Plan, PlanHost } from '@/lib/plan/schema';
import type { CompileErrorCode } from '@/lib/runbook/compile-error';
import type { ReviewMessage } from '../prepared';
import { entryOf } from './compile';
import { isNeverEvictable, type PreRemovalState } from './inspect';

/** Why a host can't be removed. Texts: `operations.remove-host.refused.<code>`. */
export const refusalCodes = [
  'no-cluster',
  'not-ours',
  'not-kubeadm',
  'etcd-host',
  'last-etcd',
  'no-host',
  'no-such-host',
  'last-control-plane',
  'console-here',
  'services',
  'group-short',
  'group-ill',
  'last-gateway',
  'last-build',
  'is-entry',
  'is-endpoint',
  'is-server',
  'is-runner',
  'last-holder',
  'no-runner',
  'unasked',
  'unreachable',
  'still-there',
  'majority',
  'no-quorum',
  'risks',
] as const;
/** Messages for compile error codes are in `runbook.errors`. */
export type Refusal = {
  code: (typeof refusalCodes)[number] | CompileErrorCode;
  values: Record<string, string | number>;
};

/** Whether the host runs an etcd member. */
const hasMember = (plan: Plan, host: PlanHost): boolean => etcdMembers(plan).some(({ name }) => name === host.name);

const majorityOf = (members: number): number => Math.floor(members / 2) + 1;

/** Reasons to refuse the removal based on live cluster and host state, most severe first. */
export function refusalFromClusterState(
  plan: Plan,
  host: PlanHost,
  gone: boolean,
  look: PreRemovalState,
  reached: string,
): Refusal[] {
  const refuse = (code: Refusal['code'], values: Refusal['values'] = {}): Refusal => ({
    code,
    values: { host: host.name, ...values },
  });
  const refusals: Refusal[] = [];
  if (gone && (reached === '' || look.nodes[host.name])) refusals.push(refuse('still-there'));
  if (!gone && reached !== '') refusals.push(refuse('unreachable', { problem: reached }));
  if (hasMember(plan, host)) {
    // After a restore on the surviving hosts, the plan still lists control planes that are not etcd members.
    const others = plan.hosts.filter(({ name }) => name !== host.name && name in look.etcd);
    const healthy = others.filter(
      (each) => look.etcd[each.name] && (look.nodes[each.name] || isDedicatedEtcdHost(each)),
    ).length;
    const needed = majorityOf(others.length);
    // The removal itself needs a quorum of the current members, including the one being removed.
    const members = others.length + 1;
    const now = healthy + (look.etcd[host.name] && !gone ? 1 : 0);
    if (host.name in look.etcd && now < majorityOf(members))
      refusals.push(refuse('no-quorum', { healthy: now, others: members, needed: majorityOf(members) }));
    else if (healthy < needed) refusals.push(refuse('majority', { healthy, others: others.length, needed }));
  }
  for (const { name: service, namespace, app, members } of groupsOf(plan, host)) {
    const ready = look.members[`${namespace}/${app}`] ?? [];
    const ill = members.flatMap(({ name }) => (ready.includes(name) ? [] : [name]));
    // Removing a member that has already left doesn't weaken the group, which may be waiting for its replacement.
    if (!gone && ready.includes(host.name) && ill.length > 0)
      refusals.push(refuse('group-ill', { service, hosts: ill.join(', ') }));
  }
  return refusals;
}

const gib = 2 ** 30;
/** How many members can fail without losing quorum. */
const spare = (members: number): number => members - majorityOf(members);

/** Data loss and availability risks that the user must accept. */
export function risksOf(plan: Plan, host: PlanHost, gone: boolean, look: PreRemovalState): ReviewMessage[] {
  const { alone, held, volumes, room } = look;
  const stuck = held.filter(isNeverEvictable);
  const risk = (text: string, values: ReviewMessage['values'] = {}, below: ReviewMessage[] = []): ReviewMessage => ({
    text: `risk.${text}`,
    values: { host: host.name, ...values },
    ...(below.length > 0 && { below }),
  });
  const planes = plan.hosts.filter(({ roles }) => roles.includes('control-plane')).length;
  // Without stacked etcd, one control plane is enough, so only going from two to one is a risk.
  const members = etcdMembers(plan).length;
  const weaker = !gone && (hasMember(plan, host) ? spare(members - 1) < spare(members) : planes === 2);
  return [
    ...(alone.length > 0 ? [risk('alone', { count: alone.length }, alone.map(podSaid))] : []),
    ...(stuck.length > 0 && !gone
      ? [
          risk(
            'stuck',
            { count: stuck.length },
            stuck.map(({ pod, budget, why, needed }) => ({ text: `held.${why}`, values: { pod, budget, needed } })),
          ),
        ]
      : []),
    ...(volumes.length > 0
      ? [
          risk(
            'volumes',
            { count: volumes.length, gone: gone ? 'yes' : 'no' },
            volumes.map(({ name, claim, bytes }) => ({
              text: 'volume',
              values: { name, claim: claim || 'none', size: bytes / gib },
            })),
          ),
        ]
      : []),
    ...(room.asked.cpu > room.free.cpu || room.asked.memory > room.free.memory
      ? [
          risk('room', {
            cpu: room.asked.cpu,
            freeCpu: room.free.cpu,
            memory: room.asked.memory / gib,
            freeMemory: room.free.memory / gib,
          }),
        ]
      : []),
    ...(weaker && host.roles.includes('control-plane') ? [risk('spare', { count: planes - 1 })] : []),
    ...(weaker && isDedicatedEtcdHost(host) ? [risk('spareEtcd', { count: members - 1 })] : []),
    ...(gone ? [] : groupsOf(plan, host).map(({ name }) => risk('group', { service: name }))),
  ];
}

const podSaid = (pod: string): ReviewMessage => ({ text: 'pod', values: { pod } });
/** The review omits pods with less local data than this. */
const worthBytes = 2 ** 20;

/** Pods whose eviction is only temporarily blocked, each with the reason. */
export const describeDelayedEvictions = (held: PreRemovalState['held']): ReviewMessage[] =>
  held.filter((each) => !isNeverEvictable(each)).map(({ why, ...values }) => ({ text: `held.${why}`, values }));

/** Informational notes that need no acceptance. */
export function notesOf(
  plan: Plan,
  host: PlanHost,
  gone: boolean,
  look: PreRemovalState,
  away: string[],
): ReviewMessage[] {
  const waiting = gone ? [] : describeDelayedEvictions(look.held);
  const local = look.local.filter(({ bytes }) => bytes === null || bytes >= worthBytes);
  const unseen = plan.hosts.flatMap((each) => (each !== host && !isReachedBySsh(plan, each) ? [each.name] : []));
  const balanced = [plan.entry.api, plan.entry.application].filter(isExternalBalancer);
  const copies = traitsOf('storage', plan.storage.kind).copies?.(plan.storage) ?? 0;
  const left = schedulable(withoutHost(plan, host.name)).length;
  return [
    ...waiting,
    ...(local.length > 0
      ? [
          {
            text: 'note.local',
            values: { count: local.length },
            below: local.map(({ pod, bytes }) => ({
              text: 'note.localPod',
              values: { pod, known: bytes === null ? 'no' : 'yes', size: (bytes ?? 0) / 2 ** 20 },
            })),
          },
        ]
      : []),
    ...groupsOf(plan, host).map(({ name }) => ({ text: 'note.group', values: { service: name } })),
    ...(left < copies ? [{ text: 'note.copies', values: { copies, left } }] : []),
    ...(away.length > 0 ? [{ text: 'note.away', values: { hosts: away, count: away.length } }] : []),
    ...(balanced.length > 0 && !isDedicatedEtcdHost(host)
      ? [{ text: 'note.balancer', values: { host: host.name } }]
      : []),
    ...(distributionOf(plan).made ? [] : [{ text: 'note.foreign', values: { host: host.name } }]),
    ...(hasUnmanagedEtcd(plan) ? [{ text: 'note.foreignEtcd', values: { host: host.name } }] : []),
    ...(unseen.length > 0
      ? [{ text: 'note.unseen', values: { host: host.name, hosts: unseen, count: unseen.length } }]
      : []),
  ];
}

/** Describes the run's steps, in order. */
export function describeRemovalSteps(plan: Plan, host: PlanHost, gone: boolean): ReviewMessage[] {
  const line = (text: string): ReviewMessage => ({ text: `does.${text}`, values: { host: host.name } });
  if (etcdHostsOf(plan).includes(host))
    return ['snapshot', 'servers', 'member', ...(gone ? [] : ['cleanEtcd']), 'names', 'plan'].map(line);
  const virtual = vipsOf(plan).length > 0;
  const controlPlane = host.roles.includes('control-plane');
  const served = host.roles.some((role) => role === 'gateway' || role === 'build');
  return [
    ...(controlPlane ? [line('snapshot')] : []),
    ...(gone ? [] : [line('drain')]),
    ...(gone ? [] : groupsOf(plan, host)).map(({ name }) => ({
      text: 'does.group',
      values: { host: host.name, service: name },
    })),
    ...(gone || !virtual ? [] : [line('addresses')]),
    ...(hasMember(plan, host) ? [line('member')] : []),
    ...(gone ? [] : [line('clean')]),
    line('node'),
    line('others'),
    ...(plan.rainbond.kind !== 'none' && served ? [line('rainbond')] : []),
    line('plan'),
  ];
}

/** Whether the removal would leave a virtual IP with no host to hold it. */
export function leavesVipWithoutHost(plan: Plan, facts: Parameters<typeof entryOf>[1], host: PlanHost): boolean {
  const { vip, vipHolders, applicationVip, gateways } = entryOf(withoutHost(plan, host.name), facts).context;
  return (vip !== null && vipHolders.length === 0) || (applicationVip !== null && gateways.length === 0);
}
