import { z } from 'zod';
import { fix } from '@/lib/plan/fixes/fix';
import { contains, formatCidr, networkOf } from '@/lib/plan/network/cidr';
import { parseIpv4 } from '@/lib/plan/network/ipv4';
import { labelOf, networksOfHost } from '@/lib/plan/network/node-networks';
import { findVipLink } from '@/lib/plan/network/vip-link';
import { gatewaysRunApi } from '@/lib/plan/rainbond/gateways-run-api';
import { type RuleContext, type RuleFinding, rule } from '@/lib/plan/rule';
import { hostsWithRole, internalAddressOf, type Plan, type PlanHost } from '@/lib/plan/schema';
import { vipsForHost } from '../of-plan';
import { randomRouterId } from './traits';

/**
 * Shares one endpoint between applications and the Kubernetes API, using the API's virtual IP if applications have
 * none. The IP is then assigned to gateways, so every gateway must run the API server.
 */
export const shareEntry = fix('share-entry', z.strictObject({ address: z.string() }), (plan, { address }) => {
  const { api, application } = plan.entry;
  if (api.kind !== 'keepalived' || api.address !== address) return false;
  if (application.kind !== 'none' && !(application.kind === 'keepalived' && application.address === address))
    return false;
  if (!gatewaysRunApi(plan)) return false;
  if (application.kind === 'none') plan.entry.application = api;
  plan.entry.api = { kind: 'application-entry' };
  return true;
});

/** Sets the VRRP advertisement interval, in seconds. */
export const setAdvertInterval = fix(
  'set-advert-interval',
  z.strictObject({ entry: z.enum(['api', 'application']), seconds: z.number().min(1).max(40) }),
  (plan, { entry, seconds }) => {
    const choice = plan.entry[entry];
    if (choice.kind !== 'keepalived' || choice.advertIntervalSeconds === seconds) return false;
    choice.advertIntervalSeconds = seconds;
    return true;
  },
);

/** Changes the VRRP router ID of one endpoint. */
export const setRouterId = fix(
  'set-router-id',
  z.strictObject({ entry: z.enum(['api', 'application']), id: z.number().int().min(1).max(255) }),
  (plan, { entry, id }) => {
    const choice = plan.entry[entry];
    if (choice.kind !== 'keepalived' || choice.virtualRouterId === id) return false;
    choice.virtualRouterId = id;
    return true;
  },
);

export const planVipHost = rule('plan.vip.host', 'entry', ({ plan }) => {
  return (['api', 'application'] as const).flatMap((entry) => {
    const choice = plan.entry[entry];
    if (choice.kind !== 'keepalived' || choice.address === '') return [];
    // Check only the plan's addresses: after an install, host facts include the VIP.
    const holder = plan.hosts.find(
      (host) => host.address === choice.address || host.internalAddress === choice.address,
    );
    if (!holder) return [];
    const values = { found: choice.address, host: labelOf(plan, holder) };
    return [{ severity: 'block' as const, hosts: [holder.name], path: `entry.${entry}.address`, values }];
  });
});

/** Two VRRP instances would move the same address independently and could assign it to two hosts at once. */
export const planVipTwice = rule('plan.vip.twice', 'entry', ({ plan }) => {
  const { api, application } = plan.entry;
  if (api.kind !== 'keepalived' || application.kind !== 'keepalived') return [];
  if (api.address === '' || api.address !== application.address) return [];
  const shareable = gatewaysRunApi(plan);
  const fix = shareable ? shareEntry.offer({ address: api.address }) : null;
  const values = { found: api.address, shareable: shareable ? 'yes' : 'no' };
  return [{ severity: 'block', path: 'entry.api.address', values, fix }];
});

type Problem = { problem: 'outside' | 'network' | 'broadcast'; host: string; network: string };

function knownProblem({ facts }: RuleContext, host: PlanHost, vip: number): Problem[] {
  const networks = networksOfHost(facts, host);
  if (networks.length === 0) return [];
  const network = networks.map(formatCidr).join(', ');
  const home = networks.find((range) => contains(range, vip));
  if (!home) return [{ problem: 'outside', host: host.name, network }];
  // A /31 has no network or broadcast address (RFC 3021).
  if (home.prefix >= 31) return [];
  if (vip === home.first) return [{ problem: 'network', host: host.name, network: formatCidr(home) }];
  return vip === home.last ? [{ problem: 'broadcast', host: host.name, network: formatCidr(home) }] : [];
}

/** True if no candidate host's subnet is known and none shares its first three octets with the VIP. */
function looksFarAway({ facts }: RuleContext, holders: PlanHost[], vip: number): boolean {
  const guesses = holders.flatMap((host) => {
    const addresses = [host.address, internalAddressOf(host)].flatMap((each) => parseIpv4(each) ?? []);
    return addresses.map((address) => networkOf(address, 24));
  });
  const unknown = holders.every((host) => networksOfHost(facts, host).length === 0);
  return unknown && guesses.length > 0 && !guesses.some((range) => contains(range, vip));
}

/**
 * VRRP works within one layer 2 network, so the VIP must be in a subnet of every candidate host. Without host facts,
 * the rule assumes a /24 and only warns.
 */
export const planVipSubnet = rule('plan.vip.subnet', 'entry', (context) => {
  const { plan } = context;
  return (['api', 'application'] as const).flatMap((entry): RuleFinding[] => {
    const choice = plan.entry[entry];
    const vip = choice.kind === 'keepalived' ? parseIpv4(choice.address) : null;
    if (vip === null || choice.kind !== 'keepalived') return [];
    const path = `entry.${entry}.address`;
    const holders = hostsWithRole(plan, entry === 'api' ? 'control-plane' : 'gateway');
    const known = holders.flatMap((host) => knownProblem(context, host, vip));
    const wrong = known.map(({ problem, host, network }) => ({
      severity: 'block' as const,
      hosts: [host],
      path,
      values: { problem, found: choice.address, host, network },
    }));
    if (wrong.length > 0 || !looksFarAway(context, holders, vip)) return wrong;
    return [
      { severity: 'warn' as const, path, values: { problem: 'unknown', found: choice.address, host: '', network: '' } },
    ];
  });
});

/** Reports a configured interface that isn't in the VIP's subnet, when another one is. */
export const planVipInterface = rule('plan.vip.interface', 'entry', ({ plan, facts }) =>
  plan.hosts.flatMap((host) =>
    vipsForHost(plan, host).flatMap(({ entry, vip }): RuleFinding[] => {
      const linkOn = (name: string) =>
        findVipLink({ ...vip, interface: name }, internalAddressOf(host), facts[host.name]?.addresses);
      const needed = linkOn('')?.interface;
      if (!needed || linkOn(vip.interface)) return [];
      const values = { host: host.name, address: vip.address, found: vip.interface, needed };
      return [{ severity: 'block', risk: true, hosts: [host.name], path: `entry.${entry}.interface`, values }];
    }),
  ),
);

/** The ID in Keepalived's sample configuration, which many clusters copy. */
const everyonesDefault = 51;

const pathOf = (entry: 'api' | 'application') => `entry.${entry}.virtualRouterId`;

/** Picks an unused ID. It is derived from the plan's name because rules must be deterministic. */
function anotherId(plan: Plan): number {
  const used = [plan.entry.api, plan.entry.application].flatMap((choice) =>
    choice.kind === 'keepalived' ? [choice.virtualRouterId] : [],
  );
  let seed = 0;
  for (const letter of plan.name) seed = (seed * 31 + letter.charCodeAt(0)) % 204;
  let id = randomRouterId(() => seed / 204);
  while (used.includes(id)) id = id === 255 ? 52 : id + 1;
  return id;
}

/** Checks for router ID conflicts. The schema checks the range (1 to 255). */
export const planVipVrid = rule('plan.vip.vrid', 'entry', ({ plan }) => {
  const { api, application } = plan.entry;
  const found = (['api', 'application'] as const).flatMap((entry): RuleFinding[] => {
    const choice = plan.entry[entry];
    if (choice.kind !== 'keepalived' || choice.virtualRouterId !== everyonesDefault) return [];
    const fix = setRouterId.offer({ entry, id: anotherId(plan) });
    return [{ severity: 'warn', path: pathOf(entry), values: { problem: 'default', found: everyonesDefault }, fix }];
  });
  if (api.kind !== 'keepalived' || application.kind !== 'keepalived') return found;
  if (api.virtualRouterId !== application.virtualRouterId || api.address === application.address) return found;
  const values = { problem: 'shared', found: api.virtualRouterId };
  const fix = setRouterId.offer({ entry: 'application', id: anotherId(plan) });
  return [{ severity: 'block', path: pathOf('application'), values, fix }, ...found];
});

/** VRRP version 2 carries the interval in whole seconds (RFC 3768 5.3.7). */
export const planVipAdvert = rule('plan.vip.advert', 'entry', ({ plan }) => {
  return (['api', 'application'] as const).flatMap((entry) => {
    const choice = plan.entry[entry];
    if (choice.kind !== 'keepalived' || choice.vrrpVersion !== 2) return [];
    const found = choice.advertIntervalSeconds;
    if (Number.isInteger(found)) return [];
    const values = { found, needed: Math.max(1, Math.round(found)) };
    const fix = setAdvertInterval.offer({ entry, seconds: values.needed });
    return [{ severity: 'block' as const, path: `entry.${entry}.advertIntervalSeconds`, values, fix }];
  });
});

export default [planVipHost, planVipTwice, planVipSubnet, planVipInterface, planVipVrid, planVipAdvert];
