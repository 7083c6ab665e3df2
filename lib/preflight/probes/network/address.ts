import { vipsForHost } from '@/lib/modules/entry/of-plan';
import { findVipLink } from '@/lib/plan/network/vip-link';
import { internalAddressOf, type Plan, type PlanHost } from '@/lib/plan/schema';
import { type CheckValues, finding, notRun, type Outcome, passed } from '../../check';
import type { NetworkMeasurements } from './measured';
import { namesOf, type Readings } from './readings';

/** Returns the interface with the given address, or null. */
export function findInterfaceByAddress({ addresses }: NetworkMeasurements, address: string): string | null {
  return addresses.find((one) => one.address === address)?.nic ?? null;
}

/** A VIP and the interface to assign it to. `nic` is null if no interface is in the VIP's subnet. */
export type PlannedVip = {
  entry: 'api' | 'application';
  address: string;
  vrid: number;
  nic: string | null;
  /** The host's own address for VRRP. */
  source: string;
};

export function plannedVips(plan: Plan, host: PlanHost, measured: NetworkMeasurements): PlannedVip[] {
  const addresses = measured.addresses.map((each) => ({ ...each, interface: each.nic }));
  return vipsForHost(plan, host).map(({ entry, vip }) => {
    const link = findVipLink(vip, internalAddressOf(host), addresses);
    const source = link?.address ?? internalAddressOf(host);
    return { entry, address: vip.address, vrid: vip.virtualRouterId, nic: link?.interface ?? null, source };
  });
}

/** Describes the ARP responder, if any. `owned`: whether its MAC address belongs to a plan host. */
function holder(readings: Readings, mac: string, known = ''): CheckValues {
  const index = readings.measured.findIndex((one) => [...(one?.nics.values() ?? [])].some((nic) => nic.mac === mac));
  const owner = known || (mac === '' || index < 0 ? '' : namesOf(readings, [index]));
  return { mac, owner, owned: owner ? 'yes' : 'no', answers: mac || known ? 1 : 0 };
}

/** Tag of the ARP request for a host's own address. */
export const ownAddressArpTag = 'own';

/** Detects another machine that answers ARP for a host's address. */
export function evaluateIpCollision(readings: Readings): Outcome[] {
  return readings.plan.hosts.map((host, index): Outcome => {
    const measured = readings.measured[index];
    if (!measured) return notRun('depends', { check: 'ssh.reach' });
    if (!findInterfaceByAddress(measured, internalAddressOf(host))) return notRun('depends', { check: 'nic.ip' });
    const answer = measured.arp.get(ownAddressArpTag);
    if (!answer) return notRun('unreadable', { found: '' });
    if (answer.state !== 'heard') return notRun('unsupported', { what: 'arp' });
    const [mac = ''] = answer.macs;
    const values = { address: internalAddressOf(host), ...holder(readings, mac) };
    return mac ? finding('block', values, answer.macs.join('\n')) : passed(values);
  });
}

/** The VIP's sole holder, if this plan's install assigned it; otherwise null. */
function installedHolder({ measured, own }: Readings, address: string): NetworkMeasurements | null {
  const holders = measured.flatMap((one, index) =>
    one && findInterfaceByAddress(one, address) ? [{ one, index }] : [],
  );
  const [holder] = holders;
  return holder && holders.length === 1 && own.has(holder.index) ? holder.one : null;
}

/** Detects a VIP that is already in use, unless this plan's install assigned it. */
export function evaluateVipAvailability(readings: Readings): Outcome[] {
  return readings.plan.hosts.map((host, index): Outcome => {
    const measured = readings.measured[index];
    if (!measured) return notRun('depends', { check: 'ssh.reach' });
    const outcomes = plannedVips(readings.plan, host, measured).map((vip): Outcome => {
      if (!vip.address) return notRun('incomplete', { what: 'address' });
      const own = findInterfaceByAddress(measured, vip.address);
      const values = { address: vip.address, entry: vip.entry, by: 'other' };
      const installed = installedHolder(readings, vip.address);
      if (own) {
        const found = { ...values, ...holder(readings, measured.nics.get(own)?.mac ?? '', host.name) };
        return installed ? passed({ ...found, by: 'plan' }) : finding('block', found);
      }
      if (!vip.nic) return notRun('unsupported', { what: 'vipSubnet' });
      const answer = measured.arp.get(vip.entry);
      if (!answer) return notRun('unreadable', { found: '' });
      if (answer.state !== 'heard') return notRun('unsupported', { what: 'arp' });
      const cards = [...(installed?.nics.values() ?? [])];
      const foreign = answer.macs.find((mac) => !cards.some((card) => card.mac === mac));
      const [mac = ''] = answer.macs;
      const found = { ...values, ...holder(readings, foreign ?? mac) };
      if (mac && foreign === undefined) return passed({ ...found, by: 'plan' });
      return mac ? finding('block', found, answer.macs.join('\n')) : passed(found);
    });
    return mostSevereOutcome(outcomes);
  });
}

/** The worst outcome: a finding, then not run, then passed. */
export function mostSevereOutcome(outcomes: Outcome[]): Outcome {
  return (
    outcomes.find(({ state }) => state === 'finding') ??
    outcomes.find(({ state }) => state === 'not-run') ??
    outcomes[0] ??
    notRun('incomplete', { what: 'address' })
  );
}
