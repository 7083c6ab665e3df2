import { entryPorts, probedAddress, virtualAddress } from '../entry-ports';
import { current } from '../reading';
import type { CapabilityStatus } from '../view';
import { capabilityStatus, type StatusEvaluator, unknownStatus, unmonitoredStatus } from './capability-status';

/** Evaluates the entry's ports from a client's perspective, and which host has the virtual IP. */
const atAddress: StatusEvaluator = ({ plan, readings: { entry, vip } }) => {
  const id = 'application-entry';
  if (probedAddress(plan) === '') return unmonitoredStatus(id, 'entryNone');
  const virtual = virtualAddress(plan) !== null;
  const holders = virtual ? current(vip) : null;
  if (virtual && holders && holders.holders.length > 1)
    return capabilityStatus(id, [vip], 'degraded', 'vipTwice', { hosts: holders.holders.join(', ') });
  const wanted = entryPorts(plan);
  if (wanted.length === 0) {
    // Without Rainbond nothing listens, so check only that a host has the virtual IP.
    if (!virtual) return unmonitoredStatus(id, 'entryUnused');
    if (!holders) return unknownStatus(id, [vip]);
    const [holder] = holders.holders;
    if (holder) return capabilityStatus(id, [vip], 'up', 'vip', { host: holder });
    return holders.unasked.length > 0
      ? unmonitoredStatus(id, 'vipUnasked', { hosts: holders.unasked.join(', ') })
      : capabilityStatus(id, [vip], 'down', 'vipNobody', { address: holders.address });
  }
  const seen = current(entry);
  if (!seen) return unknownStatus(id, [entry]);
  const open = seen.ports.filter((port) => port.open);
  const shut = seen.ports.filter((port) => !port.open).map(({ port }) => port);
  if (open.length === 0) return capabilityStatus(id, [entry], 'down', 'entryShut', { address: seen.address });
  if (shut.length > 0) return capabilityStatus(id, [entry], 'degraded', 'entrySome', { ports: shut.join(', ') });
  const [holder] = holders?.holders ?? [];
  if (holder) return capabilityStatus(id, [entry, vip], 'up', 'vip', { host: holder });
  const ms = Math.max(...open.map((port) => port.ms ?? 0));
  return capabilityStatus(id, [entry], 'up', 'entry', { of: open.length, ms: Math.max(1, Math.round(ms)) });
};

/** Maps each gateway fault to its detail message key, most severe first. */
export const gatewayFaults = { empty: 'gatewaysEmpty', stale: 'gatewaysStale', silent: 'gatewaysSilent' };

/** Whether a detail describes a gateway fault on these hosts only. */
export const isGatewayFaultOn = (hosts: string[], { key, values }: CapabilityStatus['detail']): boolean =>
  Object.values(gatewayFaults).includes(key) &&
  String(values.hosts)
    .split(', ')
    .every((host) => hosts.includes(host));

/** Evaluates the entry address and then each gateway. Open ports alone don't prove that routing or failover works. */
const withGateways: StatusEvaluator = (seen) => {
  const verdict = atAddress(seen);
  if (verdict.state === 'down' || verdict.detail.key === 'vipTwice') return verdict;
  const { gateways, objects } = seen.readings;
  // Skip failed hosts: they are reported separately, and restarting their gateways wouldn't help.
  const isReady = (host: string) =>
    current(objects)?.nodes.some(({ name, ready }) => name === host && ready === 'ready');
  const all = current(gateways) ?? [];
  // The application entry works, so a firewall must be blocking direct requests to the gateways.
  if (verdict.state === 'up' && all.every(({ state }) => state === 'silent')) return verdict;
  const judged = all.filter(({ host, state }) => state !== 'silent' || isReady(host));
  const [worst, ...otherFaults] = Object.entries(gatewayFaults).flatMap(
    ([fault, key]): CapabilityStatus['detail'][] => {
      const hosts = judged.filter(({ state }) => state === fault).map(({ host }) => host);
      return hosts.length > 0 ? [{ key, values: { hosts: hosts.join(', '), count: hosts.length } }] : [];
    },
  );
  if (!worst) return verdict;
  if (verdict.state === 'degraded') otherFaults.push(verdict.detail);
  return { ...capabilityStatus(verdict.id, [gateways], 'degraded', worst.key, worst.values), otherFaults };
};

/**
 * Ports that are blocked only for Slipway produce a note instead of a problem, because many sites allow Slipway only
 * SSH access.
 */
export const applicationEntry: StatusEvaluator = (seen) => {
  const verdict = withGateways(seen);
  const open = current(seen.readings.entry)?.ports.filter((port) => port.open) ?? [];
  const blocked = open.filter(({ onlyFromHost }) => onlyFromHost).map(({ port }) => port);
  if (blocked.length === 0) return verdict;
  const ports = blocked.length === open.length ? 'all' : blocked.join(', ');
  return { ...verdict, note: { key: 'entryBlocked', values: { ports } } };
};
