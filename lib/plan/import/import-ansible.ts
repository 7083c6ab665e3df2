import type { DocumentError } from '../document/document-error';
import { normalizeSpaces } from '../document/misleading-character';
import { textLimits } from '../document/read-yaml';
import type { PlanHop, PlanHost } from '../schema';
import { balancerEntry, virtualEntry } from './entry-of';
import type { Guess, ImportReason, ImportResult, NotCarriedOver } from './imported';
import { groupsOf, type Inventory, membersOf, type Variable, variablesOf } from './inventory';
import { nodeNames } from './node-names';
import { excludeNonMembers, type HostSourcePosition } from './non-members';
import { importedPlan } from './plan-of-hosts';
import { readIniInventory } from './read-ini-inventory';
import { readYamlInventory } from './read-yaml-inventory';
import { rolesOfPhrase, serversAreControlPlanes } from './role-words';
import { SecretList } from './secret-list';
import { shownValue } from './shown-value';
import { readSshArguments } from './ssh-words';

/** Equivalent variable names, in order of precedence. */
export const meanings = {
  name: ['k8s_nodename', 'kube_override_hostname', 'node_name', 'hostname'],
  // Ansible's ssh plugin prefers the older spellings, wherever they are set.
  address: ['ansible_ssh_host', 'ansible_host'],
  port: ['ansible_ssh_port', 'ansible_port'],
  user: ['ansible_ssh_user', 'ansible_user'],
  password: ['ansible_ssh_password', 'ansible_ssh_pass', 'ansible_password'],
  keyPath: ['ansible_ssh_private_key_file', 'ansible_private_key_file'],
  sudoPassword: ['ansible_sudo_pass', 'ansible_become_pass', 'ansible_become_password'],
  internalAddress: ['ip', 'access_ip', 'internal_ip', 'private_ip', 'internal_address'],
  domain: ['failure_domain', 'topology_zone', 'zone', 'rack'],
  jump: ['ansible_ssh_common_args', 'ansible_ssh_extra_args', 'ansible_ssh_args'],
  // Cluster-wide variables: Kubespray's names, then kubeasz's.
  version: ['kube_version', 'K8S_VER'],
  podCidr: ['kube_pods_subnet', 'CLUSTER_CIDR'],
  serviceCidr: ['kube_service_addresses', 'SERVICE_CIDR'],
  cni: ['kube_network_plugin', 'CLUSTER_NETWORK'],
  mask: ['kube_network_node_prefix'],
  clusterDomain: ['dns_domain', 'CLUSTER_DNS_DOMAIN'],
  balancer: ['loadbalancer_apiserver'],
  balancerAddress: ['EX_APISERVER_VIP'],
  balancerPort: ['EX_APISERVER_PORT'],
  virtualAddress: ['kube_vip_address'],
} as const;
type Meaning = keyof typeof meanings;

/** For each variable, the values that match Slipway's behaviour and the reason reported for other values. */
const understood = new Map<string, [RegExp, ImportReason]>([
  ['ansible_become', [/^(true|yes|1)$/i, 'becomeMethod']],
  ['ansible_become_method', [/(^|\.)sudo$/, 'becomeMethod']],
  ['ansible_become_user', [/^root$/, 'becomeMethod']],
  ['ansible_connection', [/(ssh|smart|paramiko)$/, 'otherConnection']],
  ['ansible_group_priority', [/^\d+$/, 'unusable']],
]);
const known: ReadonlySet<string> = new Set(Object.values(meanings).flat());

const nodeGroups = ['k8s_cluster', 'k8s-cluster', 'k3s_cluster', 'rke2_cluster'];
/** Structural groups, which imply no role. */
const structure = ['all', 'ungrouped', ...nodeGroups, 'kubernetes', 'k8s', 'cluster', 'bastion'];

/** Groups that identify a Kubespray inventory. */
const kubespray = ['kube_control_plane', 'kube-master'];

/** Imports hosts and SSH settings from an INI or YAML inventory, deriving roles from group names. */
export function importAnsible(text: string, name = 'imported', form: 'ini' | 'yaml' = 'ini'): ImportResult {
  const { inventory, errors } = form === 'yaml' ? readYamlInventory(text) : readIniInventory(text);
  if (errors.length > 0) return { imported: null, errors };
  const found = inventory.hosts.size;
  if (found > textLimits.items) {
    const error = { code: 'tooMany', line: 1, column: 1, path: '', found, needed: textLimits.items } as const;
    return { imported: null, errors: [error] };
  }
  return new AnsibleImport(inventory, name).result();
}

class AnsibleImport {
  private readonly errors: DocumentError[] = [];
  private readonly notes: NotCarriedOver[] = [];
  private readonly guesses: Guess[] = [];
  private readonly roles: Map<string, PlanHost['roles']>;
  /** Variables that were imported, and those reported as skipped. */
  private readonly used = new Set<Variable>();
  private readonly listed = new Set<Variable>();
  private readonly secrets = new SecretList();

  constructor(
    private readonly inventory: Inventory,
    private readonly name: string,
  ) {
    const groups = [...inventory.groups.keys()];
    const servers = serversAreControlPlanes(groups);
    this.roles = new Map(groups.map((group) => [group, rolesOfPhrase(group, servers).roles]));
    // As a parent of master and worker groups, `k8s_nodes` means all hosts. Kubespray's `kube_node` always means
    // workers.
    for (const { name: group, children } of inventory.groups.values()) {
      const below = children.flatMap((child) => this.roles.get(child) ?? []);
      if (
        /nodes$/i.test(group) &&
        !/worker/i.test(group) &&
        below.includes('control-plane') &&
        below.includes('worker')
      )
        this.roles.delete(group);
    }
  }

  result(): ImportResult {
    const [bastion, ...spare] = this.bastions();
    const others = [...this.inventory.hosts.keys()].filter((host) => !spare.includes(host));
    const names = others.filter((host) => !this.isThisMachine(host));
    const members = names.filter((host) => host !== bastion);
    const places = names.map((host) => this.placeOf(host));
    const labels = nodeNames(
      places.map((place) => ({
        given: this.value(variablesOf(this.inventory, place.path), 'name') || place.path,
        ...place,
      })),
    );
    this.guesses.push(...labels.guesses);
    const shared = bastion === undefined ? undefined : this.jumpThrough(bastion, names);
    const hosts = names.map((host, index) =>
      this.host(host, labels.names[index] ?? host, index, host === bastion ? undefined : shared),
    );
    if (members.length === 0) {
      const [local = ''] = others.filter((host) => host !== bastion);
      this.say(local === '' ? 'noHosts' : 'onlyLocalhost', { line: 1, column: 1 }, local, '');
    }
    for (const host of spare) this.notes.push({ ...this.placeOf(host), value: '', reason: 'jumpHost' });
    const kubernetes = this.kubernetes(members);
    const entry = { api: this.entry(members), application: { kind: 'none' } };
    this.listTheRest();
    if (this.errors.length > 0) return { imported: null, errors: this.errors };
    const domains = [...new Set(hosts.map(({ failureDomain }) => failureDomain))].filter((domain) => domain !== '');
    const whole = importedPlan({
      name: this.name,
      domains: domains.map((domain) => ({ name: domain })),
      hosts,
      entry,
      kubernetes,
    });
    const { plan, nonMembers, notes } = excludeNonMembers(
      whole,
      places.map((place) => ({ ...place, hasPurpose: this.hasPurpose(place.path) })),
      this.secrets,
    );
    const notCarriedOver = [...this.notes, ...notes].sort((a, b) => a.line - b.line);
    return {
      imported: { plan, nonMembers, notCarriedOver, guesses: this.guesses, secrets: this.secrets.of(this.name) },
      errors: [],
    };
  }

  private host(host: string, name: string, index: number, jump: PlanHop[] | undefined) {
    const variables = variablesOf(this.inventory, host);
    const value = (meaning: Meaning) => this.value(variables, meaning);
    const address = value('address') || host;
    const internal = value('internalAddress');
    const user = value('user') || 'root';
    this.addLogin(variables, user, name, `hosts.${index}.ssh.credential`);
    const via = this.jumpOf(variables, index) ?? jump;
    return {
      name,
      address,
      internalAddress: internal === address ? '' : internal,
      ssh: { user, port: this.number(variables, 'port', 1, 65535), ...(via ? { via } : {}) },
      failureDomain: value('domain'),
      roles: this.rolesOf(host),
    };
  }

  /** Detects the Ansible control node, which inventories list for local tasks. */
  private isThisMachine(host: string): boolean {
    const variables = variablesOf(this.inventory, host);
    const address = this.value(variables, 'address') || host;
    if (address !== 'localhost' && !address.startsWith('127.')) return false;
    const line = this.inventory.places.get(host)?.line ?? 1;
    this.notes.push({ path: host, line, value: '', reason: 'thisMachine' });
    return true;
  }

  private rolesOf(host: string): PlanHost['roles'] {
    const groups = groupsOf(this.inventory, host).toSorted((a, b) => a.line - b.line || a.column - b.column);
    return [...new Set(groups.flatMap(({ name }) => this.roles.get(name) ?? []))];
  }

  private hasPurpose(host: string): boolean {
    const groups = groupsOf(this.inventory, host).map(({ name }) => name);
    return groups.some((name) => !structure.includes(name)) && !groups.some((name) => nodeGroups.includes(name));
  }

  private placeOf(host: string): HostSourcePosition {
    return { path: host, line: this.inventory.places.get(host)?.line ?? 1 };
  }

  /** Hosts without a role in Kubespray's `bastion` group. The first is the jump host for all other hosts. */
  private bastions(): string[] {
    return [...membersOf(this.inventory, 'bastion')].filter((host) => this.rolesOf(host).length === 0);
  }

  private jumpThrough(bastion: string, hosts: string[]): PlanHop[] {
    const variables = variablesOf(this.inventory, bastion);
    const user = this.value(variables, 'user') || 'root';
    const address = this.value(variables, 'address') || bastion;
    for (const [index, host] of hosts.entries()) {
      if (host === bastion || this.namesJumps(host)) continue;
      this.addLogin(variables, user, address, `hosts.${index}.ssh.via.0.credential`);
    }
    return [{ address, user, port: this.number(variables, 'port', 1, 65535) ?? 22, credential: '' }];
  }

  /** Whether the host's ssh arguments specify jump hosts. */
  private namesJumps(host: string): boolean {
    const variables = variablesOf(this.inventory, host);
    return meanings.jump.some((name) => {
      const value = variables.get(name)?.value ?? '';
      return !unreadable(value) && (readSshArguments(value, '').hops ?? []).length > 0;
    });
  }

  /** Reads jump hosts from the host's three ssh argument variables. */
  private jumpOf(variables: Map<string, Variable>, index: number): PlanHop[] | undefined {
    const user = this.value(variables, 'user') || 'root';
    for (const name of meanings.jump) {
      const variable = variables.get(name);
      if (!variable || unreadable(variable.value)) continue;
      const { hops, rest, keyPath } = readSshArguments(variable.value, user);
      this.used.add(variable);
      if (hops === null) this.list(variable, 'otherProxy');
      else if (rest.length > 0 || keyPath) this.list(variable, 'sshArguments');
      else if (hops.length === 0) this.list(variable, 'sshOwn');
      if (!hops || hops.length === 0) continue;
      hops.forEach((hop, at) => {
        this.addLogin(variables, hop.user, hop.address, `hosts.${index}.ssh.via.${at}.credential`, hop.keyPath);
      });
      return hops.map(({ keyPath: _, ...hop }) => hop);
    }
    return undefined;
  }

  private addLogin(variables: Map<string, Variable>, user: string, subject: string, path: string, ownKey = ''): void {
    const password = this.secret(variables, 'password');
    const keyPath = ownKey || this.value(variables, 'keyPath');
    // su uses root's password, which sudo would reject.
    const bySudo = /(^|\.)sudo$/.test(variables.get('ansible_become_method')?.value ?? 'sudo');
    const sudoPassword = bySudo ? this.secret(variables, 'sudoPassword') : '';
    const unused = password && keyPath && !ownKey && this.variable(variables, 'password');
    if (unused) this.list(unused, 'oneLogin');
    if (keyPath) this.secrets.add({ kind: 'private-key-path', value: keyPath, sudoPassword }, user, subject, path);
    else if (password) this.secrets.add({ kind: 'password', value: password, sudoPassword }, user, subject, path);
    const sudo = this.variable(variables, 'sudoPassword');
    if (sudo && !bySudo) this.list(sudo, 'becomeMethod');
    if (sudo && sudoPassword && !keyPath && !password) this.list(sudo, 'becomeAlone');
  }

  /** Cluster variables are read from the first host with a role, or else from the first host. */
  private clusterVariables(hosts: string[]): Map<string, Variable> {
    const first = hosts.find((host) => this.rolesOf(host).length > 0) ?? hosts[0];
    return first === undefined ? new Map() : variablesOf(this.inventory, first);
  }

  /** The API entry: a kube-vip address or an external load balancer. */
  private entry(hosts: string[]): object {
    const variables = this.clusterVariables(hosts);
    const virtual = this.value(variables, 'virtualAddress');
    if (virtual) return virtualEntry(virtual);
    const balancer = this.value(variables, 'balancer');
    const [, address] = /["']?address["']?\s*:\s*["']?([\w.-]+)/.exec(balancer) ?? [];
    const [, port] = /["']?port["']?\s*:\s*["']?(\d{1,5})/.exec(balancer) ?? [];
    const given = this.variable(variables, 'balancer');
    if (given && balancer && !address) this.list(given, 'unusable');
    for (const [, key = ''] of balancer.matchAll(/(\w+)["']?\s*:/g))
      if (given && key !== 'address' && key !== 'port')
        this.list({ ...given, path: `${given.path}.${key}` }, 'unknownField');
    return address ? balancerEntry(address, port === undefined ? undefined : Number(port)) : this.kubeaszEntry();
  }

  /** kubeasz repeats the API's address on each of its load balancers. */
  private kubeaszEntry(): object {
    let entry: ReturnType<typeof balancerEntry> | undefined;
    for (const host of ['ex_lb', 'ex-lb'].flatMap((group) => [...membersOf(this.inventory, group)])) {
      const variables = variablesOf(this.inventory, host);
      // Leave a conflicting address unread, so that it is reported.
      if (entry && variables.get(meanings.balancerAddress[0])?.value !== entry.address) continue;
      const address = this.value(variables, 'balancerAddress');
      if (!address) continue;
      const port = this.number(variables, 'balancerPort', 1, 65535);
      entry ??= balancerEntry(address, port);
    }
    return entry ?? { kind: 'host' };
  }

  private kubernetes(hosts: string[]): object {
    const variables = new Map(this.clusterVariables(hosts));
    const group = kubespray.flatMap((name) => this.inventory.groups.get(name) ?? [])[0];
    // Outside Kubespray, this variable is the domain of the hosts.
    const hostDomain = group ? undefined : variables.get('dns_domain');
    if (hostDomain) {
      this.list(hostDomain, 'unknownField');
      variables.delete(hostDomain.name);
    }
    if (group && !variables.has('CLUSTER_CIDR') && !this.variable(variables, 'version')) {
      this.guesses.push({ path: 'kube_version', line: group.line, value: '', reason: 'groupVars' });
    }
    const version = this.value(variables, 'version');
    const cni = this.value(variables, 'cni');
    const plugin = this.variable(variables, 'cni');
    if (plugin && cni && !['flannel', 'calico', 'cilium'].includes(cni)) this.list(plugin, 'otherCni');
    const optional = (name: string, value: unknown) => (value === '' || value === undefined ? {} : { [name]: value });
    return {
      ...optional('version', version && `v${version.replace(/^v/, '')}`),
      ...optional('cni', ['flannel', 'calico', 'cilium'].includes(cni) ? cni : ''),
      ...optional('podCidr', this.value(variables, 'podCidr')),
      ...optional('serviceCidr', this.value(variables, 'serviceCidr')),
      ...optional('clusterDomain', this.value(variables, 'clusterDomain')),
      ...optional('nodeCidrMaskSize', this.number(variables, 'mask', 16, 30)),
    };
  }

  /** Reports groups without a role, unknown variables, and values that only Ansible can evaluate. */
  private listTheRest(): void {
    for (const group of this.inventory.groups.values()) {
      const members = membersOf(this.inventory, group.name);
      const meansNothing = !structure.includes(group.name) && this.roles.get(group.name)?.length === 0;
      if (meansNothing && members.size > 0) {
        const value = shownValue([...members].join(', '));
        this.notes.push({ path: group.name, line: group.line, value, reason: 'unknownGroup' });
      }
      for (const variable of group.variables) this.listUnread(variable);
    }
    const left = new Set(
      this.notes.flatMap(({ path, reason }) => (reason === 'thisMachine' || reason === 'jumpHost' ? [path] : [])),
    );
    for (const [host, variables] of this.inventory.hosts) {
      if (!left.has(host)) for (const variable of variables) this.listUnread(variable);
    }
  }

  private listUnread(variable: Variable): void {
    const { name, value, path, line } = variable;
    const reason = unreadable(value);
    const [usual, otherwise = 'noPlace'] = understood.get(name) ?? [];
    if (reason) this.list(variable, reason);
    else if (this.used.has(variable)) {
      const doubt = /^[“‘].*[”’]$/.test(value) ? 'curlyQuotes' : variable.doubt;
      if (doubt) this.guesses.push({ path, line, value: shownValue(value, name), reason: doubt });
    } else if (value !== '' && !usual?.test(value)) {
      if (known.has(name)) this.list(variable, 'overridden');
      else this.list(variable, name.startsWith('ansible_') ? otherwise : 'unknownField');
    }
  }

  private variable(variables: Map<string, Variable>, meaning: Meaning): Variable | undefined {
    const all = meanings[meaning].flatMap((name) => variables.get(name) ?? []);
    for (const each of all) if (each.value === all[0]?.value) this.used.add(each);
    return all[0];
  }

  private value(variables: Map<string, Variable>, meaning: Meaning): string {
    const variable = this.variable(variables, meaning);
    return variable && !unreadable(variable.value) ? normalizeSpaces(variable.value).trim() : '';
  }

  /** Reads the value verbatim. */
  private secret(variables: Map<string, Variable>, meaning: 'password' | 'sudoPassword'): string {
    const variable = this.variable(variables, meaning);
    return variable && !unreadable(variable.value) ? variable.value : '';
  }

  private number(variables: Map<string, Variable>, meaning: Meaning, least: number, most: number): number | undefined {
    const variable = this.variable(variables, meaning);
    const value = this.value(variables, meaning);
    if (!variable || value === '') return undefined;
    if (!/^\d+$/.test(value)) this.say('wrongType', variable, value, 'integer', variable.path);
    else if (Number(value) < least) this.say('tooSmall', variable, value, least, variable.path);
    else if (Number(value) > most) this.say('tooBig', variable, value, most, variable.path);
    return Number(value);
  }

  private say(
    code: DocumentError['code'],
    { line, column }: { line: number; column: number },
    found: string,
    needed: string | number,
    path = '',
  ): void {
    // A group variable is read once per host; report its error only once.
    if (this.errors.some((error) => error.code === code && error.line === line && error.column === column)) return;
    this.errors.push({ code, line, column, path, found, needed });
  }

  private list(variable: Variable, reason: ImportReason): void {
    if (this.listed.has(variable)) return;
    this.listed.add(variable);
    const { path, line, name, value } = variable;
    this.notes.push({ path, line, value: reason === 'unknownField' ? '' : shownValue(value, name), reason });
  }
}

function unreadable(value: string): ImportReason | null {
  if (value.includes('$ANSIBLE_VAULT')) return 'vault';
  return value.includes('{{') || value.includes('{%') ? 'template' : null;
}
