import { isMap, isSeq, parseDocument } from 'yaml';
import { rainbondOf, traitsOf } from '@/lib/modules/of-plan';
import { hostId, schedulable } from '../availability/holders';
import type { FactsByHost } from '../facts';
import { dataFilesystem } from '../hosts/data-folder';
import type { Plan } from '../schema';
import { packagesClaim, sharesPackages } from './uploaded-packages';

export type RainbondClaim = {
  component: string;
  /** The name of the component's PersistentVolumeClaim. */
  name: string;
  /** Whether pods on several hosts mount the volume. */
  shared: boolean;
  gib: number;
  /** The environment variable of Rainbond's operator that sets the volume size. */
  variable: string;
  /** The PVC's percentage of the storage capacity and its minimum size, used if `sizeClaims` is set. */
  percent: number;
  leastGib: number;
};

/** Whether Slipway sizes and creates all of Rainbond's own claims. */
export const managesClaimSizes = ({ rainbond }: Plan): boolean =>
  'sizeClaims' in rainbond && rainbond.sizeClaims === true;

/** GiB of data that the plan's storage can safely hold; undefined where that is unknown. */
export function capacityGib(plan: Plan, all: FactsByHost): number | undefined {
  const holders = schedulable(plan);
  const workers = plan.hosts.flatMap((host, index) => {
    const facts = all[host.name];
    if (!facts || !holders.includes(hostId(index))) return [];
    return [{ host, facts, filesystemAt: (path: string) => dataFilesystem(plan, host, facts, path) }];
  });
  return traitsOf('storage', plan.storage.kind).capacityGib?.(plan.storage, workers);
}

/**
 * Rainbond's volume claims. Sizes come from the chart values, or else from a share of the storage, capped at upstream's
 * default. They apply only to new claims, and NFS and local paths don't enforce them.
 */
export function rainbondClaims(plan: Plan, facts: FactsByHost = {}): RainbondClaim[] {
  const { rainbond } = plan;
  if (rainbond.kind === 'none') return [];
  const own = operatorVariables(rainbond.values);
  const capacity = managesClaimSizes(plan) ? capacityGib(plan, facts) : undefined;
  const shareOf = ({ gib, percent, leastGib }: RainbondClaim) =>
    capacity === undefined ? gib : Math.min(gib, Math.max(leastGib, Math.floor((capacity * percent) / 100)));
  const sizeOf = (claim: RainbondClaim) => Number.parseInt(own.get(claim.variable) ?? '', 10) || shareOf(claim);
  const claims = [...(rainbondOf(plan).claims?.(plan) ?? []), ...(sharesPackages(plan) ? [packagesClaim] : [])];
  return claims.map((claim) => ({ ...claim, gib: sizeOf(claim) }));
}

/** Reads `operator.env` from the plan's chart values; empty if it isn't a list. */
function operatorVariables(values: string): Map<string, string> {
  const document = parseDocument(values);
  const list = document.errors.length === 0 && isMap(document.contents) ? document.getIn(['operator', 'env']) : null;
  const items = isSeq(list) ? list.items.filter(isMap) : [];
  return new Map(items.map((item) => [String(item.get('name')), String(item.get('value'))]));
}
