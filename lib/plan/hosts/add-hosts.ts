import { hostSchema, type Plan, type PlanHost } from '../schema';
import { freeName, type ParsedHost } from './parse-host-lines';

/** A pasted host that the plan already has; it is not added. */
export type DuplicateHost = { line: number; on: 'address' | 'name'; found: string; existing: string };

export type AddedHosts = { plan: Plan; added: PlanHost[]; duplicates: DuplicateHost[] };

/**
 * Merges pasted hosts into a plan. Template hosts without an address are filled first; they keep their roles and,
 * unless the line has one, their name.
 * @param defaults roles for new hosts, and SSH fields that the line omits
 */
export function addHosts(
  plan: Plan,
  parsed: readonly ParsedHost[],
  defaults: Partial<Pick<PlanHost, 'roles'>> & { ssh?: Partial<PlanHost['ssh']> } = {},
): AddedHosts {
  const hosts = plan.hosts.map((host) => ({ ...host, ssh: { ...host.ssh } }));
  const added: PlanHost[] = [];
  const duplicates: DuplicateHost[] = [];
  for (const host of parsed) {
    const waiting = hosts.find(({ address }) => address === '');
    const ssh = { ...(waiting?.ssh ?? {}), ...defaults.ssh };
    if (host.user !== undefined) ssh.user = host.user;
    if (host.port !== undefined) ssh.port = host.port;

    const duplicate = duplicateIn(hosts, host, ssh.port ?? 22, waiting);
    if (duplicate) {
      duplicates.push(duplicate);
      continue;
    }
    if (waiting) {
      Object.assign(waiting, { address: host.address, ssh: { ...waiting.ssh, ...ssh } });
      if (!host.generated) waiting.name = host.name;
      added.push(waiting);
      continue;
    }
    const names = new Set(hosts.map(({ name }) => name));
    const name = host.generated && names.has(host.name) ? freeName(names) : host.name;
    const fresh = hostSchema.parse({ name, address: host.address, ssh, roles: defaults.roles ?? [] });
    hosts.push(fresh);
    added.push(fresh);
  }
  return { plan: { ...plan, hosts }, added, duplicates };
}

function duplicateIn(hosts: PlanHost[], host: ParsedHost, port: number, waiting?: PlanHost): DuplicateHost | null {
  const sameAddress = hosts.find(({ address, ssh }) => address.toLowerCase() === host.address && ssh.port === port);
  if (sameAddress) return { line: host.line, on: 'address', found: host.address, existing: sameAddress.name };
  const sameName = host.generated ? undefined : hosts.find((each) => each !== waiting && each.name === host.name);
  return sameName ? { line: host.line, on: 'name', found: host.name, existing: sameName.address } : null;
}

export type AddedFromFile = {
  plan: Plan;
  added: number /** Names of hosts whose address the plan has. */;
  present: string[];
};

/**
 * Adds imported hosts, skipping those whose address and port are already in the plan. Duplicate names are replaced with
 * generated ones, and `credential` is the default credential.
 */
export function addFileHosts(plan: Plan, hosts: readonly PlanHost[], credential = ''): AddedFromFile {
  const all = plan.hosts.filter(({ address }) => address !== '');
  const present: string[] = [];
  const before = all.length;
  for (const host of hosts) {
    if (all.some((each) => each.address === host.address && each.ssh.port === host.ssh.port)) {
      present.push(host.name);
      continue;
    }
    const names = new Set(all.map(({ name }) => name));
    const name = host.name === '' || names.has(host.name) ? freeName(names) : host.name;
    all.push({ ...host, name, ssh: { ...host.ssh, credential: host.ssh.credential || credential } });
  }
  const known = new Set(plan.domains.map((domain) => domain.name));
  const domains = [...new Set(all.map(({ failureDomain }) => failureDomain))].filter(
    (each) => each && !known.has(each),
  );
  return {
    plan: {
      ...plan,
      hosts: all,
      domains: [...plan.domains, ...domains.map((name) => ({ name, kind: 'rack' as const }))],
    },
    added: all.length - before,
    present,
  };
}
