import { domainKey, domainKindFromName, findDomainByLabel } from '../network/domain-name';
import type { FailureDomain, Plan } from '../schema';
import { changeHosts, type HostIndexes } from './change-hosts';

/** The declared domains in order, followed by those that only hosts refer to, as in an imported plan. */
export function domainsOf(plan: Plan): FailureDomain[] {
  const known = new Set(plan.domains.map(({ name }) => name));
  const others = new Set(
    plan.hosts.map((host) => host.failureDomain).filter((name) => name !== '' && !known.has(name)),
  );
  return [...plan.domains, ...[...others].map((name): FailureDomain => ({ name, kind: 'rack' }))];
}

/**
 * The first free name of A, B, …, Z, AA, AB, … The localised kind is prefixed at display time.
 * @param named adds the kind to the letter, to keep names unique when a room and a rack share a letter
 */
export function freeDomainName(plan: Plan, kind: FailureDomain['kind'], named: (letter: string) => string): string {
  const domains = domainsOf(plan);
  const shown = new Set(domains.map(domainKey));
  const names = new Set(domains.map(({ name }) => name));
  for (let number = 0; ; number += 1) {
    const letter = lettersOf(number);
    if (shown.has(domainKey({ name: letter, kind }))) continue;
    if (!names.has(letter)) return letter;
    if (!names.has(named(letter))) return named(letter);
  }
}

function lettersOf(number: number): string {
  const last = String.fromCharCode(65 + (number % 26));
  return number < 26 ? last : lettersOf(Math.floor(number / 26) - 1) + last;
}

/** Whether the plan has a failure domain with the same name or an equivalent label, such as "A" and "Rack A". */
function isTaken(plan: Plan, domain: FailureDomain): boolean {
  const key = domainKey(domain);
  return domainsOf(plan).some((each) => each.name === domain.name || domainKey(each) === key);
}

/** Adds an empty domain. Ignores an empty or duplicate name. */
export function addDomain(plan: Plan, domain: FailureDomain): Plan {
  if (domain.name === '' || isTaken(plan, domain)) return plan;
  return { ...plan, domains: [...plan.domains, domain] };
}

/** Also updates the domain's hosts. Ignores an empty name, or a duplicate, which would merge two domains. */
export function renameDomain(plan: Plan, from: string, to: string): Plan {
  const domains = domainsOf(plan);
  if (to === '' || to === from || isDomainNameTaken(plan, from, to)) return plan;
  return {
    ...plan,
    domains: domains.map((domain) => (domain.name === from ? { ...domain, name: to } : domain)),
    hosts: plan.hosts.map((host) => (host.failureDomain === from ? { ...host, failureDomain: to } : host)),
  };
}

/** Whether a domain other than `from` has the name `to` or the same label. */
export function isDomainNameTaken(plan: Plan, from: string, to: string): boolean {
  const domains = domainsOf(plan);
  const kind = domains.find(({ name }) => name === from)?.kind ?? 'rack';
  return isTaken({ ...plan, domains: domains.filter(({ name }) => name !== from), hosts: [] }, { name: to, kind });
}

export function setDomainKind(plan: Plan, name: string, kind: FailureDomain['kind']): Plan {
  return { ...plan, domains: domainsOf(plan).map((domain) => (domain.name === name ? { ...domain, kind } : domain)) };
}

/** Moves a domain one position earlier (−1) or later (1) in display order, if possible. */
export function moveDomain(plan: Plan, name: string, by: -1 | 1): Plan {
  const domains = domainsOf(plan);
  const from = domains.findIndex((domain) => domain.name === name);
  const [moving, other] = [domains[from], domains[from + by]];
  if (!moving || !other) return plan;
  return { ...plan, domains: domains.with(from, other).with(from + by, moving) };
}

/** The domain's hosts remain in the plan, without a domain. */
export function removeDomain(plan: Plan, name: string): Plan {
  return {
    ...plan,
    domains: plan.domains.filter((domain) => domain.name !== name),
    hosts: plan.hosts.map((host) => (host.failureDomain === name ? { ...host, failureDomain: '' } : host)),
  };
}

/**
 * @param text a domain's name or label; '' for no domain. An unknown name creates a domain whose kind is inferred from
 * the name (default: rack).
 */
export function moveToDomain(plan: Plan, places: HostIndexes, text: string): Plan {
  const known = findDomainByLabel(domainsOf(plan), text);
  const name = known?.name ?? text;
  const moved = changeHosts(plan, places, (host) =>
    host.failureDomain === name ? host : { ...host, failureDomain: name },
  );
  if (name === '') return moved;
  // Use the original plan: after the move, the host would make a new domain appear to exist.
  const listed = known ?? { name, kind: domainKindFromName(name) ?? 'rack' };
  const domains = plan.domains.some((each) => each.name === name) ? plan.domains : [...plan.domains, listed];
  return { ...moved, domains };
}

/** The same plan without failure domains. */
export function withoutDomains(plan: Plan): Plan {
  return { ...plan, domains: [], hosts: plan.hosts.map((host) => ({ ...host, failureDomain: '' })) };
}
