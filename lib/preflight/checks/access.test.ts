import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, test } from 'vitest';
import { HostError, type HostErrorCode, hostErrorCodes } from '@/lib/hosts/error';
import { sampleFacts, samplePlan } from '@/lib/plan/samples';
import { strictTranslator } from '@/lib/plan/testing/texts';
import type { Outcome, Reading } from '../check';
import { accessChecks, accessOutcomes, accessScripts, evaluateSlipwayColocation } from './access';
import { textsOf } from './testing';

const { en, zh } = textsOf('access');
const plan = samplePlan();
const [host] = plan.hosts;
if (!host) throw new Error('the sample has hosts');
const context = { plan, facts: {}, bundle: null };
const failed = (code: HostErrorCode) =>
  accessOutcomes(host, new HostError(code, { host: host.name, address: host.address, port: 22, user: 'root' }));

/** Reduces each outcome to its state or, if skipped, the check that it depends on. */
const short = (outcomes: ReadonlyMap<string, Outcome>) =>
  Object.fromEntries(
    [...outcomes].map(([id, outcome]) => [
      id,
      outcome.state === 'not-run' ? `after ${outcome.values.check}` : outcome.state,
    ]),
  );

test('a successful connection passes all access checks', () => {
  expect(new Set(Object.values(short(accessOutcomes(host, null))))).toEqual(new Set(['passed']));
});

test('reports the failed stage, passes earlier stages and skips later ones', () => {
  expect(short(failed('sudo-not-allowed'))).toEqual({
    'ssh.forwarding': 'passed',
    'ssh.reach': 'passed',
    'ssh.hostkey': 'passed',
    'ssh.auth': 'passed',
    'host.shell': 'passed',
    'host.linux': 'passed',
    'sudo.ok': 'finding',
  });
  expect(short(failed('host-key-changed'))).toMatchObject({
    'ssh.reach': 'passed',
    'ssh.hostkey': 'finding',
    'ssh.auth': 'after ssh.hostkey',
    'sudo.ok': 'after ssh.hostkey',
  });
  expect(short(failed('forwarding-not-allowed'))).toMatchObject({
    'ssh.forwarding': 'finding',
    'ssh.reach': 'after ssh.forwarding',
  });
});

test('a missing credential also skips the connectivity checks', () => {
  expect(short(failed('credential-missing'))).toMatchObject({
    'ssh.reach': 'after ssh.auth',
    'ssh.hostkey': 'after ssh.auth',
    'ssh.auth': 'finding',
  });
});

test('every error code produces exactly one blocking finding', () => {
  for (const code of hostErrorCodes) {
    const found = [...failed(code).values()].filter(({ state }) => state === 'finding');
    expect(found, code).toHaveLength(1);
    expect(found[0], code).toMatchObject({ severity: 'block' });
  }
});

test.each([
  ['en', en],
  ['zh', zh],
] as const)('every outcome has messages (%s)', (language, messages) => {
  const t = strictTranslator(language, messages);
  const told: [string, Outcome][] = [null, ...hostErrorCodes].flatMap((code) => [
    ...(code === null ? accessOutcomes(host, null) : failed(code)),
  ]);
  told.push(['host.notinstaller', evaluateSlipwayColocation(plan, host, sampleFacts('10.0.0.11'), 'here')]);
  for (const count of [0, 1, 3])
    told.push(['host.lock', { state: 'passed', values: { count, who: count ? 'slipway-x.service' : '' } }]);
  for (const [id, outcome] of told) {
    for (const part of ['name', 'title', 'why', 'found', 'needed'] as const)
      if (outcome.state !== 'not-run') expect(t(`${id}.${part}`, outcome.values), `${id} ${part}`).toMatch(/\S/);
  }
  expect(new Set(told.map(([id]) => id))).toEqual(new Set([...accessChecks, ...accessScripts].map(({ id }) => id)));
});

test.each<[HostErrorCode, string, RegExp]>([
  ['password-expired', 'ssh.auth', /expired/],
  ['auth-method-not-offered', 'ssh.auth', /authentication method/],
  ['auth-needs-more', 'ssh.auth', /AuthenticationMethods/],
  ['bash-missing', 'host.shell', /bash or coreutils/],
  ['sessions-refused', 'host.shell', /MaxSessions/],
  ['sudo-needs-terminal', 'sudo.ok', /!requiretty/],
])('error %s is reported by check %s with its cause', (code, id, cause) => {
  const outcome = failed(code).get(id);
  expect(outcome?.state).toBe('finding');
  const t = strictTranslator('en', en);
  expect(['found', 'needed'].map((part) => t(`${id}.${part}`, outcome?.values)).join()).toMatch(cause);
});

test('no check passes when a jump host rejects the login', () => {
  const values = { host: host.name, address: '10.9.9.9', port: 22, user: 'jump', hop: 1 };
  const outcomes = short(accessOutcomes(host, new HostError('auth-failed', values)));
  expect(outcomes['ssh.auth']).toBe('finding');
  expect(Object.values(outcomes)).not.toContain('passed');
});

test('the forwarding check applies only to hosts behind a jump host', () => {
  const forwarding = accessChecks.find(({ id }) => id === 'ssh.forwarding');
  const hop = { address: '10.0.0.1', port: 22, user: 'ops', credential: 'k' };
  expect(forwarding?.appliesTo(context, host)).toBe(false);
  for (const way of [{ via: [hop] }, { bastion: hop }]) {
    const behind = { ...host, ssh: { ...host.ssh, ...way } };
    expect(forwarding?.appliesTo(context, behind)).toBe(true);
    expect(forwarding?.byHand(context, behind)).toContain('-J ops@10.0.0.1:22');
  }
});

test('warns when Slipway runs on a cluster host, unless the plan declares it', () => {
  const facts = sampleFacts(host.address, (each) => {
    each.machineId = 'abc';
  });
  expect(evaluateSlipwayColocation(plan, host, facts, 'xyz').state).toBe('passed');
  expect(evaluateSlipwayColocation(plan, host, facts, 'abc')).toMatchObject({ state: 'finding', severity: 'warn' });
  expect(evaluateSlipwayColocation({ ...plan, slipway: { host: host.name } }, host, facts, 'abc').state).toBe('passed');
  expect(evaluateSlipwayColocation(plan, host, facts, '')).toMatchObject({ state: 'not-run', reason: 'unsupported' });
  expect(evaluateSlipwayColocation(plan, host, undefined, 'abc')).toMatchObject({ state: 'not-run' });
});

const [lock] = accessScripts;
const judged = (stdout: string) =>
  lock?.judge({ stdout, stderr: '', exitCode: 0, tookMs: 1 } satisfies Reading, context, host);

test('blocks on a fresh lock and ignores a stale one', () => {
  expect(judged('lock /run/lock/k0sctl 29\nunits\nend\n')).toMatchObject({
    state: 'finding',
    severity: 'block',
    values: { who: '/run/lock/k0sctl', count: 1 },
  });
  expect(judged('lock /run/lock/k0sctl 30\nunits\nend\n')).toMatchObject({ state: 'passed' });
});

test('blocks while another Slipway instance is running steps', () => {
  expect(judged('units\nslipway-0a1b2c3d-prepare-1.service loaded active running x\nend\n')).toMatchObject({
    state: 'finding',
    values: { who: 'slipway-0a1b2c3d-prepare-1.service', count: 1 },
  });
});

test('empty or truncated output does not pass', () => {
  expect(judged('')).toMatchObject({ state: 'not-run', reason: 'unreadable' });
  expect(judged('units\n')).toMatchObject({ state: 'not-run', reason: 'unreadable' });
});

test('the script reports the lock file’s age', () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'slipway-lock-'));
  const file = path.join(folder, 'k0sctl');
  writeFileSync(file, '');
  const script = lock?.script(context, host).replaceAll('/run/lock', folder) ?? '';
  const run = () => execFileSync('bash', ['-c', script], { encoding: 'utf8' });
  expect(judged(run())).toMatchObject({ state: 'finding', values: { who: file } });
  const old = Date.now() / 1000 - 60;
  utimesSync(file, old, old);
  expect(judged(run())).toMatchObject({ state: 'passed' });
  rmSync(folder, { recursive: true });
});

test('manual commands test each hop from the machine before it', () => {
  const hops = [2223, 22].map((port, at) => ({ address: `192.0.2.${at + 1}`, port, user: 'ops', credential: '' }));
  const commands = (check: string, via: typeof hops) =>
    accessChecks
      .find(({ id }) => id === check)
      ?.byHand(context, { ...host, address: '192.0.2.9', ssh: { ...host.ssh, port: 2222, via } })
      .split(' &&\n');
  expect(commands('ssh.reach', [])).toEqual(['nc -vz 192.0.2.9 2222']);
  expect(commands('ssh.reach', hops)).toEqual([
    'nc -vz 192.0.2.1 2223',
    "ssh -p 2223 ops@192.0.2.1 'nc -vz 192.0.2.2 22'",
    "ssh -J ops@192.0.2.1:2223 -p 22 ops@192.0.2.2 'nc -vz 192.0.2.9 2222'",
  ]);
  expect(commands('ssh.hostkey', hops.slice(0, 1))).toEqual([
    'ssh-keyscan -p 2223 192.0.2.1 | ssh-keygen -lf -',
    "ssh -p 2223 ops@192.0.2.1 'ssh-keyscan -p 2222 192.0.2.9 | ssh-keygen -lf -'",
  ]);
});
