import type { CapabilityId } from '@/lib/plan/availability/requirement';
import { internalCheckErrors } from '../reading';
import type { NextFailure } from './next-failure';
import type { Problem } from './problem';

/** next-intl's translator without a namespace. Keys are computed here, so their types aren't checked. */
export type Translator = (key: never, values?: never) => string;

type Values = Record<string, string | number>;
export const textOf = (t: Translator, key: string, values?: Values): string => t(key as never, values as never);

const listOf = (t: Translator, names: string[]) => names.join(textOf(t, 'ui.separator'));

export const capabilityNames = (t: Translator, ids: CapabilityId[]): string =>
  listOf(
    t,
    ids.map((id) => textOf(t, `availability.capabilities.${id}`)),
  );

export type DescribedProblem = { title: string; cause: string; action: { label: string; href: string } };

/** Translates a health problem into the user's language. */
export function describeProblem(
  t: Translator,
  { kind, values, capability, missing, action, flapping }: Problem,
): DescribedProblem {
  const all: Values = { stuck: 0, limit: 0, ...values };
  const own = internalCheckErrors.find((each) => each === values.found);
  if (own) all.found = textOf(t, `cluster.problems.${own}`);
  if (capability && kind !== 'disk') {
    const { id, detail, dependents } = capability;
    // The count selects the plural verb form, as in “Builds are down”.
    all.nameCount = id === 'builds' ? 2 : 1;
    all.name = capabilityNames(t, [id]);
    all.dependents = capabilityNames(t, dependents);
    all.count = dependents.length;
    // Problems stored by earlier releases don't name Longhorn's disk limit.
    const details = { limit: 75, ...detail.values };
    if (kind !== 'capability-unknown') all.detail = textOf(t, `cluster.detail.${detail.key}`, details);
  }
  if (missing) all.found = describeMissing(t, missing, Number(values.count));
  if (kind === 'backup-method' && values.reason) all.found = textOf(t, `volumeBackup.fallback.${values.reason}`);
  if (kind === 'slipway-backup' && values.code)
    all.found = textOf(t, `settings.backups.problems.${values.code}`, values);
  if (values.operation) all.operation = textOf(t, `operations.${values.operation}.name`);
  const onlyVolumes = capability?.detail.values.platformClaims !== undefined;
  const title = textOf(t, onlyVolumes ? 'health.volumesDown' : `health.problems.${kind}.title`, all);
  return {
    title: flapping ? textOf(t, 'health.flapping', { title, ...flapping }) : title,
    cause: textOf(t, `health.problems.${kind}.cause`, all),
    action: { label: textOf(t, `health.actions.${action.name}`, all), href: action.href },
  };
}

function describeMissing(t: Translator, missing: NonNullable<Problem['missing']>, count: number): string {
  const parts = missing.map(({ what, name, why, detail }) => {
    const key = why === 'failed' ? 'health.missing.failed' : `recovery.missingParts.why.${why}`;
    return textOf(t, key, { part: textOf(t, `recovery.missingParts.what.${what}`, { name }), detail });
  });
  return [...parts, ...(count > parts.length ? ['…'] : [])].join(textOf(t, 'health.missing.separator'));
}

const mostHosts = 5;

/**
 * Describes the impact of another host failure: one sentence per group of hosts, or a single sentence if the cluster
 * tolerates any such failure. Empty if the impact is unknown.
 */
export function describeNextFailure(t: Translator, next: NextFailure[] | null): string[] {
  if (!next) return [];
  if (next.length === 0) return [textOf(t, 'health.next.survives')];
  return next.map(({ hosts, stops }) =>
    textOf(t, 'health.next.stops', {
      hosts: listOf(t, hosts.length > mostHosts ? [...hosts.slice(0, mostHosts), '…'] : hosts),
      any: hosts.length > 1 ? 'yes' : 'no',
      stops: capabilityNames(t, stops),
    }),
  );
}
