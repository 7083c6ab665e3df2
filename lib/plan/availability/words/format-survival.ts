import type { Reason } from '../grade';
import type { AvailabilityModel } from '../model';
import type { RemedyStep } from '../remedies/edit';
import type { LossSet } from '../smallest-sets';
import { formatCapabilities, formatCommaList, formatDomains, formatHolders } from './names';
import type { Translate } from './translate';

/** Formats a failure set, such as "any 2 of 3: node-1, node-2, node-3, with node-4". */
export function formatLossSet(t: Translate, model: AvailabilityModel, set: LossSet): string {
  const [first = '', ...others] = set.parts.map(({ holders, count }) => {
    const hosts = formatHolders(t, model, holders);
    return count === holders.length ? t('sets.one', { hosts }) : t('sets.any', { hosts, count, of: holders.length });
  });
  return others.reduce((text, rest) => t('sets.with', { first: text, rest }), first);
}

export function formatGradeReason(t: Translate, model: AvailabilityModel, reason: Reason): string {
  return t(`grade.reasons.${reason.key}`, {
    met: reason.met ? 'yes' : reason.unknown ? 'unknown' : 'no',
    hosts: formatHolders(t, model, reason.hosts),
    domains: formatDomains(t, model, reason.domains),
    capabilities: formatCapabilities(t, reason.capabilities),
    count: reason.key === 'domains' ? reason.hosts.length : reason.count,
    of: reason.of,
  });
}

/** A remedy step's title and cost. */
export function formatRemedyStep(t: Translate, { id, values, hosts }: RemedyStep): { title: string; cost: string } {
  const said = { hosts: formatCommaList(t, hosts), ...values };
  return { title: t(`remedies.${id}.title`, said), cost: t(`remedies.${id}.cost`, said) };
}
