import { expect, test } from 'vitest';
import { sampleFacts, samplePlan, withRainbond } from '@/lib/plan/samples';
import { contextOf, evaluateHostCheck, testUnreadable } from '../testing';
import { securityChecks } from './security';

const [mode, labels, apparmor] = securityChecks;
if (!mode || !labels || !apparmor) throw new Error('three checks are expected');

const [host] = contextOf().plan.hosts;
if (!host) throw new Error('the plan has no host');
const onOs = (id: string, versionId: string, change: (plan: ReturnType<typeof samplePlan>) => void = () => {}) =>
  contextOf({
    plan: samplePlan(change),
    facts: {
      [host.name]: sampleFacts('10.0.0.11', (facts) => {
        facts.os = { id, versionId, idLike: [], prettyName: id };
      }),
    },
  });

test.each([
  ['enforce absent\n', 'disabled'],
  ['enforce 0\nSELINUX=permissive\n', 'permissive'],
  ['enforce absent\nSELINUX=disabled\n', 'disabled'],
])('selinux.mode: passes for output %j', (printed, found) => {
  expect(evaluateHostCheck(mode, printed)).toMatchObject({ state: 'passed', values: { mode: found } });
});

test.each([
  ['permissive', 'debian', { severity: 'info', values: { by: 'install' } }],
  ['keep', 'rocky', { risk: true, values: { by: 'nobody' } }],
  [undefined, 'rocky', { severity: 'info', values: { by: 'install' } }],
  [undefined, 'debian', { severity: 'warn', values: { by: 'nobody' } }],
] as const)('selinux.mode: evaluates enforcing mode with plan setting %s on %s', (selinux, id, expected) => {
  const context = onOs(id, '9');
  const plan = { ...context.plan, selinux };
  expect(evaluateHostCheck(mode, 'enforce 1\nSELINUX=enforcing\n', { ...context, plan })).toMatchObject(expected);
});

test('selinux.mode: reports permissive mode that won’t persist across a reboot', () => {
  expect(evaluateHostCheck(mode, 'enforce 0\nSELINUX=enforcing\n', onOs('openEuler', '24.03'))).toMatchObject({
    severity: 'info',
    values: { mode: 'permissive', atBoot: 'enforcing' },
  });
});

test('selinux.mode: offers no fix if a kernel parameter overrides the configuration file', () => {
  const outcome = evaluateHostCheck(mode, 'enforce 0\nparameter enforcing=1\nSELINUX=permissive\n');
  expect(outcome).toMatchObject({ risk: true, values: { atBoot: 'parameter' } });
  expect(mode.fix?.script(contextOf(), host, outcome.values)).toBeNull();
  expect(evaluateHostCheck(mode, 'enforce 0\nparameter enforcing=0\nSELINUX=permissive\n')).toMatchObject({
    state: 'passed',
  });
});

const label = (usr: string, local: string, lib: string) =>
  `label system_u:object_r:${usr}:s0 /usr/bin\nlabel system_u:object_r:${local}:s0 /usr/local/bin\nlabel system_u:object_r:${lib}:s0 /var/lib\n`;

test('selinux.labels: passes with the default policy labels', () => {
  expect(evaluateHostCheck(labels, `enforce 1\n${label('bin_t', 'bin_t', 'var_lib_t')}`)).toMatchObject({
    state: 'passed',
  });
  expect(evaluateHostCheck(labels, 'enforce absent\n')).toMatchObject({
    state: 'passed',
    values: { mode: 'disabled' },
  });
});

test('selinux.labels: wrong labels warn in enforcing mode and are otherwise a note', () => {
  const wrong = label('bin_t', 'usr_t', 'unlabeled_t');
  const outcome = evaluateHostCheck(labels, `enforce 1\n${wrong}`);
  expect(outcome).toMatchObject({
    severity: 'warn',
    values: { count: 2, labels: '/usr/local/bin usr_t, /var/lib unlabeled_t' },
  });
  expect(evaluateHostCheck(labels, `enforce 0\n${wrong}`)).toMatchObject({ severity: 'info' });
  expect(labels.fix?.script(contextOf(), host, outcome.values)).toBe(
    'restorecon -R -F /usr/local/bin\nrestorecon -F /var/lib',
  );
});

test('selinux.labels: is not run if a label is missing from the output', () => {
  expect(evaluateHostCheck(labels, 'enforce 1\nlabel system_u:object_r:bin_t:s0 /usr/bin\n')).toMatchObject({
    state: 'not-run',
  });
});

test('apparmor.tools: passes if AppArmor is disabled or its parser is installed', () => {
  expect(evaluateHostCheck(apparmor, 'enabled absent\nparser missing\n')).toMatchObject({ state: 'passed' });
  expect(evaluateHostCheck(apparmor, 'enabled N\nparser missing\n')).toMatchObject({ state: 'passed' });
  expect(evaluateHostCheck(apparmor, 'enabled Y\nparser there\n')).toMatchObject({ state: 'passed' });
});

test('apparmor.tools: treats a missing parser as a warning, or as blocking for RKE2', () => {
  const printed = 'enabled Y\nparser missing\n';
  expect(evaluateHostCheck(apparmor, printed)).toMatchObject({ state: 'finding', severity: 'warn' });
  const rke2 = onOs('debian', '12', (plan) => {
    plan.kubernetes.distribution = 'rke2';
  });
  expect(evaluateHostCheck(apparmor, printed, rke2)).toMatchObject({ severity: 'block' });
});

test('apparmor.tools: lets the user accept a missing parser for Rainbond on kubeadm', () => {
  const context = onOs('debian', '12', withRainbond);
  const outcome = evaluateHostCheck(apparmor, 'enabled Y\nparser missing\n', context);
  expect(outcome).toMatchObject({ severity: 'block', risk: true });
});

test('apparmor.tools: offers a fix only for online installs', () => {
  expect(apparmor.fix?.script(contextOf(), host, {})).toBeNull();
  const online = onOs('debian', '12', (plan) => {
    plan.artifacts = { kind: 'online', mirror: '' };
  });
  expect(apparmor.fix?.script(online, host, {})).toContain('install --no-install-recommends apparmor');
});

for (const check of [mode, labels, apparmor]) testUnreadable(check);
