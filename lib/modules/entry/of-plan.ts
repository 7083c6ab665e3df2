import type { FactsByHost } from '@/lib/plan/facts';
import { findVipLink } from '@/lib/plan/network/vip-link';
import { internalAddressOf, type Plan, type PlanHost } from '@/lib/plan/schema';
import { traits } from '../lists/traits';
import type { ByModuleKind, EntryTraits } from '../module';
import { onExistingCluster } from '../of-plan';

export type Entry = Plan['entry']['api'] | Plan['entry']['application'];
export type Vip = Extract<Entry, { kind: 'keepalived' }>;
export type Balancer = Extract<Entry, { kind: 'load-balancer' }>;

export const entryTraits = (kind: string): EntryTraits => (traits.entry as ByModuleKind<EntryTraits>)[kind] ?? {};

/** Whether the endpoint is a virtual IP on the plan's hosts. */
export const isVirtual = (entry: Entry): entry is Vip => entryTraits(entry.kind).holder === 'hosts';

/** Whether the endpoint is an external load balancer. */
export const isExternalBalancer = (entry: Entry): entry is Balancer => entryTraits(entry.kind).holder === 'others';

/** The node-local load balancer. Slipway doesn't install it on existing clusters. */
export const nodeBalancerOf = (plan: Pick<Plan, 'entry' | 'kubernetes'>): EntryTraits['onEachNode'] =>
  onExistingCluster(plan) ? undefined : entryTraits(plan.entry.api.kind).onEachNode;

/** Returns the plan's virtual IPs. */
export const vipsOf = ({ entry: { api, application } }: Pick<Plan, 'entry'>) => [
  ...(isVirtual(api) ? [{ entry: 'api' as const, vip: api }] : []),
  ...(isVirtual(application) ? [{ entry: 'application' as const, vip: application }] : []),
];

/** The VIPs that a host can hold: the API VIP on control planes, the application VIP on gateways. */
export const vipsForHost = (plan: Plan, host: PlanHost) =>
  vipsOf(plan).filter(({ entry }) => host.roles.includes(entry === 'api' ? 'control-plane' : 'gateway'));

/** The host's addresses that VRRP uses, other than its internal address. */
export const secondaryVrrpAddresses = (plan: Plan, host: PlanHost, facts: FactsByHost): string[] =>
  vipsForHost(plan, host)
    .flatMap(({ vip }) => findVipLink(vip, internalAddressOf(host), facts[host.name]?.addresses)?.address ?? [])
    .filter((address) => address !== internalAddressOf(host));
