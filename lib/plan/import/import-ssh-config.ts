import { documentLevelError } from '../document/document-error';
import { textLimits } from '../document/read-yaml';
import { hostSchema, maxJumpHosts, type PlanHop } from '../schema';
import type { ImportResult, NotCarriedOver } from './imported';
import { nodeNames } from './node-names';
import { excludeNonMembers } from './non-members';
import { parseJumps } from './parse-jumps';
import { planOfHosts } from './plan-of-hosts';
import { addressOf, SshConfig, type SshOption, type SshOptions } from './read-ssh-config';
import { SecretList } from './secret-list';
import { shownValue } from './shown-value';
import { hopsOfCommand, type NamedHop } from './ssh-words';

const mostJumps = 32;

/**
 * Imports an ssh_config(5) file, with one host per literal alias. As in ssh, an option's first value wins and pattern
 * blocks apply to every matching alias.
 */
export function importSshConfig(text: string, name = 'imported'): ImportResult {
  const config = new SshConfig(text);
  const { notes } = config;
  const names = [...config.named.keys()];
  if (names.length === 0) return { imported: null, errors: [documentLevelError('noHosts')] };
  if (names.length > textLimits.items)
    return { imported: null, errors: [documentLevelError('tooMany', names.length, textLimits.items)] };
  const secrets = new SecretList();
  const lineOf = (alias: string) => config.named.get(alias)?.[0]?.line ?? 1;
  const places = names.map((alias) => ({ path: alias, line: lineOf(alias) }));
  const named = nodeNames(places.map((place) => ({ given: place.path, ...place })));
  const hosts = names.map((alias, index) => {
    const options = config.optionsOf(alias);
    const user = options.get('user')?.value ?? 'root';
    addKey(secrets, options, user, alias, `hosts.${index}.ssh.credential`);
    const via = hopsOf(config, options, secrets, index, notes);
    return hostSchema.parse({
      name: named.names[index],
      address: addressOf(options, alias),
      ssh: { user, port: portOf(options, notes), ...(via.length > 0 ? { via } : {}) },
    });
  });
  const { plan, nonMembers, notes: left } = excludeNonMembers(planOfHosts(name, hosts), places, secrets);
  config.listUnused();
  const notCarriedOver = [...notes, ...left].sort((a, b) => a.line - b.line);
  return {
    imported: {
      ...{ plan, nonMembers, notCarriedOver },
      ...{ guesses: named.guesses, secrets: secrets.of(name) },
    },
    errors: [],
  };
}

function portOf(options: SshOptions, notes: NotCarriedOver[]): number {
  const option = options.get('port');
  const port = Number(option?.value ?? 22);
  if (Number.isInteger(port) && port >= 1 && port <= 65535) return port;
  if (option && !notes.some(({ line }) => line === option.line))
    notes.push({ path: 'Port', line: option.line, value: shownValue(option.value), reason: 'unusable' });
  return 22;
}

function addKey(secrets: SecretList, options: SshOptions, user: string, subject: string, path: string): void {
  const file = options.get('identityfile')?.value;
  if (file && file !== 'none') secrets.add({ kind: 'private-key-path', value: file }, user, subject, path);
}

function namedHops({ name, value }: SshOption): NamedHop[] | null {
  if (name === 'proxycommand') return hopsOfCommand(value, '');
  return parseJumps(value, '')?.map((hop) => ({ ...hop, keyPath: '' })) ?? null;
}

/** Resolves jump hosts. An alias may have its own jump hosts, which precede it. */
function hopsOf(
  config: SshConfig,
  own: SshOptions,
  secrets: SecretList,
  host: number,
  notes: NotCarriedOver[],
): PlanHop[] {
  let budget = mostJumps;
  type Resolved = { hop: PlanHop; options: SshOptions; alias: string; keyPath: string };
  const resolve = (options: SshOptions): Resolved[] | null => {
    const jump = options.get('proxy');
    if (!jump) return [];
    const given = namedHops(jump);
    if (given === null || --budget < 0) return null;
    const all = given.map(({ keyPath, ...each }, position) => {
      const named = config.optionsOf(each.address);
      // ssh applies a jump host's own ProxyJump only to the first in a list.
      const before = position === 0 ? resolve(named) : [];
      const written = jump.name === 'proxyjump' ? (jump.value.split(',')[position] ?? '') : jump.value;
      const hasPort = written.includes(`${each.address}:`) || /\s-p\s*\d/.test(written);
      const hop = {
        ...each,
        address: addressOf(named, each.address),
        user: each.user || (named.get('user')?.value ?? 'root'),
        port: hasPort ? each.port : portOf(named, notes),
      };
      return before && [...before, { hop, options: named, alias: each.address, keyPath }];
    });
    return all.every((each) => each !== null) ? all.flat() : null;
  };
  const hops = resolve(own);
  if (hops === null || hops.length > maxJumpHosts) {
    const jump = own.get('proxy');
    if (!jump || notes.some(({ line }) => line === jump.line)) return [];
    const isCommand = jump.name === 'proxycommand';
    const path = isCommand ? 'ProxyCommand' : 'ProxyJump';
    const reason = isCommand && namedHops(jump) === null ? 'otherProxy' : 'unusable';
    notes.push({ path, line: jump.line, value: shownValue(jump.value), reason });
    return [];
  }
  return hops.map(({ hop, options, alias, keyPath }, index) => {
    const path = `hosts.${host}.ssh.via.${index}.credential`;
    if (keyPath) secrets.add({ kind: 'private-key-path', value: keyPath }, hop.user, alias, path);
    else addKey(secrets, options, hop.user, alias, path);
    return hop;
  });
}
