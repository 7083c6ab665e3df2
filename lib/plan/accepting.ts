import type { Finding, FindingValues } from './finding';
import type { Accepted, Plan } from './schema';

/** Values that are ignored when matching an acceptance, because they vary between measurements. */
const measured: Readonly<Record<string, readonly string[]>> = {
  'plan.time.skew': ['found'],
  'plan.storage.capacity': ['dataGib'],
  // Earlier releases reported the path as /var/lib.
  'plan.disk.size': ['path'],
  // Changes to the limit's type or source don't invalidate the acceptance.
  'plan.disk.used': ['found', 'limit', 'by'],
};

/** Whether the acceptance has the same rule, hosts and field as the finding. */
function isAbout(accepted: Accepted, { id, hosts, path }: Pick<Finding, 'id' | 'hosts' | 'path'>): boolean {
  return (
    accepted.id === id &&
    accepted.path === (path ?? '') &&
    accepted.hosts.length === hosts.length &&
    hosts.every((host) => accepted.hosts.includes(host))
  );
}

/**
 * Whether an acceptance matches the finding's current values. Legacy records have no values: they accept a warning, but
 * not a risk.
 */
function covers(accepted: Accepted, finding: Finding): boolean {
  if (!isAbout(accepted, finding)) return false;
  // Accepting a warning (1 s of clock skew) must not also accept a risk (one minute). For plan rules, the value
  // comparison below covers this.
  if (finding.risk && !finding.id.startsWith('plan.') && !accepted.risk) return false;
  return accepted.found ? sameValues(finding.id, accepted.found, finding.values) : !finding.risk;
}

/**
 * Ignores the values of preflight checks (ids without `plan.`), which are remeasured, except for `preflight.changed`.
 */
function sameValues(id: string, before: FindingValues, now: FindingValues): boolean {
  if (!id.startsWith('plan.') && id !== 'preflight.changed') return true;
  const aside = measured[id] ?? [];
  const keys = (values: FindingValues) => Object.keys(values).filter((key) => !aside.includes(key));
  return keys(before).length === keys(now).length && keys(now).every((key) => before[key] === now[key]);
}

/** The acceptance that matches this finding. Records without a reason are ignored. */
export function acceptanceOf(plan: Plan, finding: Finding): Accepted | null {
  return plan.accepted.find((each) => covers(each, finding) && each.reason.trim() !== '') ?? null;
}

/** The latest acceptance for the same rule, hosts and field that no longer matches the finding. */
export function formerAcceptanceOf(plan: Plan, finding: Finding): Accepted | null {
  if (acceptanceOf(plan, finding)) return null;
  return plan.accepted.findLast((each) => isAbout(each, finding) && each.reason.trim() !== '') ?? null;
}

export function canBeAccepted({ risk, severity }: Finding): boolean {
  return severity !== 'block' || risk === true;
}

/** Accepted findings are still displayed, marked as accepted. */
export function isAccepted(plan: Plan, finding: Finding): boolean {
  return finding.severity !== 'block' && acceptanceOf(plan, finding) !== null;
}

/** Findings that still need an action. */
export function openFindings(plan: Plan, findings: Finding[]): Finding[] {
  return findings.filter((finding) => !isAccepted(plan, finding));
}

/** Sets a risk's severity from the current plan: a warning if accepted, otherwise blocking. */
export function withAcceptedSeverity(plan: Plan, finding: Finding): Finding {
  if (!finding.risk) return finding;
  return { ...finding, severity: acceptanceOf(plan, finding) ? 'warn' : 'block' };
}

/** Lists the accepted risks, which no longer block an install, with their acceptance records. */
export function acceptedRisks(plan: Plan, findings: readonly Finding[]): { finding: Finding; record: Accepted }[] {
  return findings.flatMap((finding) => {
    const record = finding.risk ? acceptanceOf(plan, finding) : null;
    return record ? [{ finding, record }] : [];
  });
}

/** Records an acceptance, replacing any earlier one for the same finding. */
export function accept(plan: Plan, finding: Finding, record: Pick<Accepted, 'reason' | 'by' | 'at'>): Plan {
  const { id, hosts, path = '', values, risk } = finding;
  const said = { id, hosts, path, found: values, ...(risk && { risk }) };
  return { ...plan, accepted: [...withdrawAcceptance(plan, finding).accepted, { ...said, ...record }] };
}

/** Removes the acceptance. Records for other values of the same rule stay, because those values may recur. */
export function withdrawAcceptance(plan: Plan, finding: Finding): Plan {
  const gone = (each: Accepted) => covers(each, finding) || (isAbout(each, finding) && !each.found);
  return { ...plan, accepted: plan.accepted.filter((each) => !gone(each)) };
}

const sameFound = (a: Accepted['found'], b: Accepted['found']): boolean =>
  a === b || (a !== undefined && b !== undefined && sameValues('plan.', a, b));

/** Sets the user and time on acceptances that are new since `before`. The client's values can't be trusted. */
export function withAcceptanceAuthor(before: Plan, after: Plan, by: string, at: string): Plan {
  const stored = (record: Accepted) =>
    before.accepted.find(
      (each) =>
        isAbout(each, record) &&
        sameFound(each.found, record.found) &&
        each.reason === record.reason &&
        each.by === record.by,
    );
  return { ...after, accepted: after.accepted.map((record) => stored(record) ?? { ...record, by, at }) };
}
