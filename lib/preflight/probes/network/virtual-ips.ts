import { vipsForHost, vipsOf } from '@/lib/modules/entry/of-plan';
import { internalAddressOf, type Plan } from '@/lib/plan/schema';
import { type CheckContext, finding, notRun, type Outcome, passed } from '../../check';
import { behindFirewall, firewallOpensOnInstall } from '../behind-firewall';
import { findInterfaceByAddress, mostSevereOutcome, plannedVips } from './address';
import { hostAt, namesOf, type Readings, reached } from './readings';
import type { ProbeParticipant } from './station';

/**
 * Returns [sender, receiver] pairs of hosts that share a VIP. Each pair is tested in one direction only, because a
 * stateful firewall would accept the reverse packet as a reply while still blocking Keepalived. Directions alternate,
 * so that each of three hosts is a receiver.
 */
export function vrrpPairs(plan: Plan): [number, number][] {
  const pairs = vipsOf(plan).flatMap(({ entry }) => {
    const holders = plan.hosts.flatMap((host, index) =>
      vipsForHost(plan, host).some((each) => each.entry === entry) ? [index] : [],
    );
    return holders.flatMap((one, place) =>
      holders.slice(place + 1).map((other, gap): [number, number] => (gap % 2 === 0 ? [one, other] : [other, one])),
    );
  });
  return [...new Map(pairs.map((pair) => [pair.toSorted().join(), pair])).values()];
}

/** The receiver's addresses for the VIPs that both hosts can hold: one for each network. */
export function vrrpAddresses(plan: Plan, from: ProbeParticipant, to: ProbeParticipant): string[] {
  const entries = vipsForHost(plan, from.host).map(({ entry }) => entry);
  const shared = plannedVips(plan, to.host, to.measured).filter(({ entry }) => entries.includes(entry));
  return [...new Set(shared.map(({ source }) => source))];
}

/** Checks that IP protocol 112 passes between VIP holders. Reports the result on both hosts. */
export function evaluateVrrpConnectivity(readings: Readings, context: Pick<CheckContext, 'plan' | 'facts'>): Outcome[] {
  const pairs = vrrpPairs(readings.plan).map(([from, to]) => {
    const outcome = (): Outcome => {
      const answer = readings.measured[from]?.vrrp.get(to);
      const receiver = readings.measured[to];
      if (answer === undefined || !receiver || !reached(readings, from, to))
        return notRun('depends', { check: 'net.matrix' });
      const values = { from: namesOf(readings, [from]), to: namesOf(readings, [to]) };
      if (answer) return passed({ ...values, problem: 'none' });
      if (!receiver.vrrpAtCard.has(from)) return finding('block', { ...values, problem: 'network' });
      return firewallOpensOnInstall(context, values.to, internalAddressOf(hostAt(readings, from)))
        ? behindFirewall(context, values.to)
        : finding('block', { ...values, problem: 'host' });
    };
    return { ends: [from, to], outcome: outcome() };
  });
  return readings.plan.hosts.map((_, index) =>
    mostSevereOutcome(pairs.filter(({ ends }) => ends.includes(index)).map(({ outcome }) => outcome)),
  );
}

/**
 * Users can accept a failure: a cloud network may reroute the VIP more slowly than this test allows, and the install
 * tests it again.
 */
export const deliveryOutcome = (values: Record<'address' | 'holder' | 'from', string>, delivered: boolean): Outcome =>
  delivered ? passed({ ...values, delivered: 'yes' }) : finding('risk', { ...values, delivered: 'no' });

/** Lifetime of a test address in seconds, so that the kernel removes it even if the prober dies. */
const leaseSeconds = 15;
/** Maximum number of holders to test. */
const mostHolders = 5;

/**
 * Briefly assigns each free VIP to each holder and tests it from another host. An installed VIP is tested on its
 * current holder.
 *
 * @returns outcomes by host index
 */
export async function probeVipDelivery(
  readings: Readings,
  context: Pick<CheckContext, 'plan' | 'facts'>,
  stations: ProbeParticipant[],
  ask: (station: ProbeParticipant, orders: string[]) => Promise<unknown>,
): Promise<Outcome[]> {
  const { plan } = readings;
  const tryOne = async (entry: string, address: string): Promise<Outcome> => {
    if (!address) return notRun('incomplete', { what: 'address' });
    const holders = stations.flatMap((station) => {
      const nic = plannedVips(plan, station.host, station.measured).find((each) => each.entry === entry)?.nic;
      return nic ? [{ station, nic }] : [];
    });
    if (holders.length === 0) return notRun('unsupported', { what: 'vipSubnet' });
    const installed = holders.filter(({ station }) => findInterfaceByAddress(station.measured, address));
    const free = holders.every(({ station }) => {
      const answer = station.measured.arp.get(entry);
      return answer?.state === 'heard' && answer.macs.length === 0;
    });
    if (installed.length > 0 ? !installed.every(({ station }) => readings.own.has(station.index)) : !free)
      return notRun('depends', { check: 'vip.free' });
    let outcome = notRun('depends', { check: 'net.matrix' });
    // Test the first host last: ARP caches retain the last host tested, and the install assigns the VIP to the first.
    for (const { station, nic } of installed.length > 0 ? installed : holders.slice(0, mostHolders).toReversed()) {
      const asker = [...holders.map((each) => each.station), ...stations].find(
        (each) => each !== station && reached(readings, each.index, station.index),
      );
      if (!asker) continue;
      asker.measured.delivered.delete(address);
      if (installed.length === 0) await ask(station, [`hold ${nic} ${address} ${leaseSeconds}`]);
      const held = installed.length > 0 || station.measured.held.has(address);
      if (held) await ask(asker, [`reach ${address} 10250`]);
      if (held && installed.length === 0) await ask(station, [`release ${nic} ${address}`]);
      const delivered = asker.measured.delivered.get(address);
      if (delivered === undefined) return notRun('unreadable', { found: '' });
      const values = { address, holder: station.host.name, from: asker.host.name };
      if (!delivered) {
        const pings = (asker.measured.pings.get(station.index)?.received ?? 0) > 0;
        return !pings && firewallOpensOnInstall(context, values.holder, internalAddressOf(asker.host))
          ? behindFirewall(context, values.holder)
          : deliveryOutcome(values, false);
      }
      outcome = deliveryOutcome(values, true);
    }
    return outcome;
  };
  const outcomes = new Map<string, Outcome>();
  for (const { entry, vip } of vipsOf(plan)) outcomes.set(entry, await tryOne(entry, vip.address));
  return plan.hosts.map((host) =>
    mostSevereOutcome(vipsForHost(plan, host).flatMap(({ entry }) => outcomes.get(entry) ?? [])),
  );
}
