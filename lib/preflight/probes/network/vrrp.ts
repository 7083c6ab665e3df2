import { internalAddressOf } from '@/lib/plan/schema';
import { finding, notRun, type Outcome, passed } from '../../check';
import { mostSevereOutcome, plannedVips } from './address';
import type { Readings } from './readings';

/** Long enough to capture an advertisement: the default interval is 1 s, and the longest common one is 3 s. */
export const listenSeconds = 4;

export type Advert = { version: 2 | 3; vrid: number; priority: number; addresses: string[] };

/**
 * Parses an IPv4 advertisement (type 1) of VRRPv2 (RFC 3768, 5.1) or VRRPv3 (RFC 5798, 5.1). Returns null for other
 * packets.
 */
export function parseAdvert(hex: string): Advert | null {
  const bytes = Buffer.from(hex, 'hex');
  const [first = 0, vrid = 0, priority = 0, count = 0] = bytes;
  const version = first >> 4;
  if ((version !== 2 && version !== 3) || (first & 15) !== 1 || vrid === 0 || bytes.length < 8 + count * 4) return null;
  const addresses = Array.from({ length: count }, (_, index) =>
    [...bytes.subarray(8 + index * 4, 12 + index * 4)].join('.'),
  );
  return { version, vrid, priority, addresses };
}

/** The index of the plan host that has the address, or -1. */
const senderOf = ({ plan, measured }: Readings, source: string): number =>
  plan.hosts.findIndex(
    (host, index) =>
      internalAddressOf(host) === source || measured[index]?.addresses.some(({ address }) => address === source),
  );

/** Whether an advertisement is from this plan's Keepalived: sent by an installed host, with only the plan's VIP. */
const fromInstall = (readings: Readings, advert: Advert & { source: string }, vip: string): boolean =>
  readings.own.has(senderOf(readings, advert.source)) && advert.addresses.length === 1 && advert.addresses[0] === vip;

/** Detects another machine that advertises the VIP's virtual router ID. */
export function evaluateVridConflict(readings: Readings): Outcome[] {
  return readings.plan.hosts.map((host, index): Outcome => {
    const measured = readings.measured[index];
    if (!measured) return notRun('depends', { check: 'ssh.reach' });
    return mostSevereOutcome(
      plannedVips(readings.plan, host, measured).map(({ nic, vrid, address }): Outcome => {
        if (!nic) return notRun('unsupported', { what: 'vipSubnet' });
        const heard = measured.adverts.flatMap((one) => {
          const advert = one.nic === nic ? parseAdvert(one.hex) : null;
          return advert ? [{ ...advert, source: one.source }] : [];
        });
        const group = heard.filter((advert) => advert.vrid === vrid);
        const foreign = group.find((advert) => !fromInstall(readings, advert, address));
        const same = foreign ?? group[0];
        if (same) {
          const owner = readings.plan.hosts[senderOf(readings, same.source)]?.name ?? '';
          const { source, priority, version } = same;
          const values = {
            ...{ vrid, source, owner, owned: owner ? 'yes' : 'no', by: foreign ? 'other' : 'plan' },
            ...{ priority, version, seconds: listenSeconds, speakers: 1, heard: heard.length },
          };
          if (!foreign && measured.listened.has(nic)) return passed(values);
          if (!foreign) return notRun('unreadable', { found: '' });
          return finding(
            'block',
            values,
            heard
              .map(
                (one) =>
                  `${one.source} VRRP ${one.version} id ${one.vrid} priority ${one.priority} ${one.addresses.join(' ')}`,
              )
              .join('\n'),
          );
        }
        if (!measured.listened.has(nic)) return notRun('unreadable', { found: '' });
        return passed({
          vrid,
          source: '',
          owner: '',
          owned: 'no',
          by: 'other',
          speakers: 0,
          priority: 0,
          version: 0,
          seconds: listenSeconds,
          heard: heard.length,
        });
      }),
    );
  });
}
