import type { HostError, HostErrorCode } from '@/lib/hosts/error';
import type { HostFacts } from '@/lib/plan/facts';
import { messageKey } from '@/lib/plan/message-key';
import type { Plan, PlanHost } from '@/lib/plan/schema';
import { quote } from '@/lib/text/quote';
import {
  type CheckValues,
  finding,
  type HostCheck,
  notRun,
  type Outcome,
  type ProbeCheck,
  passed,
  unreadable,
} from '../check';
import { checkScript } from '../host-script';
import { everyHost } from './applies';

const access = (
  id: string,
  source: string,
  byHand: (host: PlanHost) => string,
  appliesTo: ProbeCheck['appliesTo'] = everyHost,
): ProbeCheck => ({
  kind: 'probe',
  id,
  group: 'access',
  section: 'hosts',
  source,
  appliesTo,
  byHand: (_context, host) => byHand(host),
});

type Hop = { address: string; port: number; user: string };

/** The host's jump hosts. */
function hopsTo({ ssh }: PlanHost): Hop[] {
  const { via, bastion } = ssh as {
    via?: Hop[];
    bastion?: Hop;
  };
  return via ?? (bastion ? [bastion] : []);
}

/** The ssh command equivalent to Slipway's connection. */
const sshTo = (host: PlanHost, options = ''): string => sshThrough(hopsTo(host), lastHop(host), options);

const lastHop = ({ address, ssh: { port, user } }: PlanHost): Hop => ({ address, port, user });

function sshThrough(via: Hop[], target: Hop, options = ''): string {
  const jumps = via.map(({ user, address, port }) => `${user}@${address}:${port}`);
  const jump = jumps.length > 0 ? `-J ${quote(jumps.join(','))} ` : '';
  return `ssh ${options}${jump}-p ${target.port} ${quote(`${target.user}@${target.address}`)}`;
}

/** Runs a command for each hop from the machine before it, and stops at the first that fails. */
function forEachHop(host: PlanHost, commandFor: (hop: Hop) => string): string {
  return [...hopsTo(host), lastHop(host)]
    .map((hop, at, hops) => {
      const from = hops[at - 1];
      return from ? `${sshThrough(hops.slice(0, at - 1), from)} ${quote(commandFor(hop))}` : commandFor(hop);
    })
    .join(' &&\n');
}

/** Access checks in connection order. A failure skips all later checks. */
const chain = [
  access(
    'ssh.forwarding',
    'sshd_config(5) AllowTcpForwarding',
    (host) => sshTo(host, '-v '),
    (_context, host) => hopsTo(host).length > 0,
  ),
  access('ssh.reach', 'RFC 4253, 4.2: the SSH server sends an identification string', (host) =>
    forEachHop(host, ({ address, port }) => `nc -vz ${quote(address)} ${port}`),
  ),
  access('ssh.hostkey', 'RFC 4251, 4.1: the host key must match the pinned key', (host) =>
    forEachHop(host, ({ address, port }) => `ssh-keyscan -p ${port} ${quote(address)} | ssh-keygen -lf -`),
  ),
  access('ssh.auth', 'RFC 4252: one authentication method, attempted once', (host) => `${sshTo(host, '-v ')} true`),
  access('host.shell', 'every step requires bash ≥ 4.2', (host) => `${sshTo(host)} bash --version`),
  access('host.linux', '/proc, systemd and Linux utilities', (host) => `${sshTo(host)} uname -s`),
  access('sudo.ok', 'sudoers(5); every step runs as root', (host) => `${sshTo(host)} sudo -k -n id -u`),
];
const notInstaller = access('host.notinstaller', 'machine-id(5)', () => 'cat /etc/machine-id');

/** Checks that are evaluated while connecting to a host. */
export const accessChecks: ProbeCheck[] = [...chain, notInstaller];

/** The check that reports each error. */
const owners: Record<HostErrorCode, string> = {
  'forwarding-not-allowed': 'ssh.forwarding',
  unreachable: 'ssh.reach',
  timeout: 'ssh.reach',
  refused: 'ssh.reach',
  'name-not-found': 'ssh.reach',
  dropped: 'ssh.reach',
  'connection-lost': 'ssh.reach',
  deadline: 'ssh.reach',
  cancelled: 'ssh.reach',
  protocol: 'ssh.reach',
  'host-key-unknown': 'ssh.hostkey',
  'host-key-changed': 'ssh.hostkey',
  'auth-failed': 'ssh.auth',
  'auth-method-not-offered': 'ssh.auth',
  'auth-needs-more': 'ssh.auth',
  'password-expired': 'ssh.auth',
  'credential-missing': 'ssh.auth',
  'credential-kind': 'ssh.auth',
  'key-unreadable': 'ssh.auth',
  'passphrase-wrong': 'ssh.auth',
  'no-shell': 'host.shell',
  'bash-missing': 'host.shell',
  'sessions-refused': 'host.shell',
  'command-failed': 'host.shell',
  'no-space': 'host.shell',
  'artifact-changed': 'host.shell',
  fenced: 'host.shell',
  'not-linux': 'host.linux',
  'facts-unreadable': 'host.linux',
  'sudo-missing': 'sudo.ok',
  'sudo-password-needed': 'sudo.ok',
  'sudo-password-wrong': 'sudo.ok',
  'sudo-not-allowed': 'sudo.ok',
  'sudo-needs-terminal': 'sudo.ok',
};
/** Errors raised before connecting, which leave reachability unknown. */
const beforeConnecting: readonly string[] = [
  'credential-missing',
  'credential-kind',
  'key-unreadable',
  'passphrase-wrong',
];

/** Maps a connection attempt to outcomes by check ID. `error` is null on success. */
export function accessOutcomes(host: PlanHost, error: HostError | null): Map<string, Outcome> {
  const outcomes = new Map<string, Outcome>();
  const good = valuesOf(host, null);
  if (!error) {
    for (const { id } of chain) outcomes.set(id, passed(good));
    return outcomes;
  }
  const owner = owners[error.code];
  const at = chain.findIndex(({ id }) => id === owner);
  // A jump host error reveals nothing about the target host.
  const nothingSent = beforeConnecting.includes(error.code) || error.values.hop !== undefined;
  chain.forEach(({ id }, index) => {
    if (index === at) outcomes.set(id, finding('block', valuesOf(host, error), error.stderr.trim() || undefined));
    else if (index > at || nothingSent) outcomes.set(id, notRun('depends', { check: owner }));
    else outcomes.set(id, passed(good));
  });
  return outcomes;
}

/** The error's values, with `code` as a letters-only ICU select key (`ok` if there is no error). */
function valuesOf({ address, ssh }: PlanHost, error: HostError | null): CheckValues {
  const { port, user } = ssh;
  return {
    address,
    port,
    user,
    found: error?.code ?? '',
    ...error?.values,
    code: error ? messageKey(error.code) : 'ok',
  };
}

/**
 * Warns if Slipway runs on this host and the plan doesn't declare it. Not run if `consoleMachineId` is '', as in a
 * container.
 */
export function evaluateSlipwayColocation(
  plan: Plan,
  host: PlanHost,
  facts: HostFacts | undefined,
  consoleMachineId: string,
): Outcome {
  if (!facts) return notRun('depends', { check: 'host.linux' });
  if (consoleMachineId === '' || facts.machineId === '') return notRun('unsupported', { what: 'machine-id' });
  const here = facts.machineId === consoleMachineId;
  const declared = plan.slipway.host === host.name;
  if (here && !declared) return finding('warn', { place: 'undeclared' });
  return passed({ place: here ? 'declared' : 'beside' });
}

/** Lock files of other installers, and the age in seconds at which a lock is stale (30 in k0sctl's phase/lock.go). */
const lockFiles = ['/run/lock/k0sctl', '/run/lock/kubekey', '/run/lock/slipway'];
const staleAfterSeconds = 30;
/**
 * Matches the systemd units of run steps and failure drills. Excludes Slipway's permanent units, such as the firewall.
 */
const workingUnit = /^slipway-([0-9a-f]{8}-|drill)/;

const lock: HostCheck = {
  kind: 'host',
  id: 'host.lock',
  group: 'access',
  section: 'hosts',
  source: 'k0sctl phase/lock.go: stale after 30 s; systemd units that run Slipway’s steps',
  appliesTo: everyHost,
  byHand: () =>
    `stat -c '%n %y' ${lockFiles.join(' ')}; systemctl list-units --state=active,activating 'slipway-*.service'`,
  script: () => checkScript('host.lock.sh', { files: lockFiles.join(' ') }),
  judge: (reading) => {
    const lines = reading.stdout.trim().split('\n');
    const units = lines.indexOf('units');
    if (units < 0 || lines.at(-1) !== 'end') return unreadable(reading);
    const held = lines
      .slice(0, units)
      .map((line) => line.split(' '))
      .filter(([, , age]) => Number(age) < staleAfterSeconds)
      .map(([, file = '']) => file);
    const running = lines.slice(units + 1, -1).map((line) => line.trim().split(/\s+/)[0] ?? '');
    const who = [...held, ...running.filter((unit) => workingUnit.test(unit))];
    const values = { who: who[0] ?? '', count: who.length };
    return who.length === 0 ? passed(values) : finding('block', values, who.join('\n'));
  },
};

/** Access checks that run in the host script. */
export const accessScripts: HostCheck[] = [lock];
