import { expect, test } from 'vitest';
import { releaseName } from '@/lib/plan/releases/rainbond-releases';
import { withVersions } from '@/lib/plan/releases/with-versions';
import { samplePlan } from '@/lib/plan/samples';
import type { LiveVersions } from '../versions/live-versions';
import { installedOf } from './installed-of';
import type { PastRun } from './past-run';

type Run = Partial<PastRun>;
const chart = (version: string) => ({ version, installVersion: '' });
const plan = withVersions(
  samplePlan(() => {}, 'rainbond-three-hosts'),
  { kubernetes: 'v1.35.4', rainbond: chart('6.50.0') },
);

function after(runs: Run[], live?: LiveVersions) {
  const history = runs.map(
    (run, index): PastRun => ({
      state: 'succeeded',
      ...{ id: `run-${index}`, planId: 'p', number: index + 1, kind: '', revision: index + 1, document: plan },
      ...{ runbook: {}, attempts: [], hasKubeconfig: true, cleansHost: false, restoredOn: null },
      ...{ startedAt: index, lastStepAt: index, finishedAt: index + 1 },
      ...run,
    }),
  );
  const found = installedOf(history, live);
  if (!found) return null;
  const { kubernetes, rainbond, hosts } = found.plan;
  return {
    ...found,
    ...found.releases,
    kubernetes: kubernetes.version,
    rainbond: rainbond.kind === 'none' ? 'none' : releaseName(rainbond),
    hosts: hosts.length,
  };
}

const fixes = ['open-files'];
const old: Run = { kind: 'install' };
const install: Run = { kind: 'install', runbook: { fixes, releases: { runc: '1.4.0', flannel: '0.27.0' } } };
const upgrade: Run = { kind: 'upgrade-kubernetes', runbook: { kubernetes: 'v1.36.1' } };
const reinstall: Run = { ...install, document: withVersions(plan, { kubernetes: 'v1.36.1' }) };
const rainbond: Run = { kind: 'upgrade-rainbond', runbook: { rainbond: chart('6.51.0') } };
const patch: Run = { kind: 'patch-components', runbook: { components: { runc: '1.4.1', flannel: '0.27.1' } } };
const longhorn: Run = { kind: 'upgrade-longhorn', runbook: { storage: '1.12.1' } };
const onOldLonghorn: Run = { ...install, document: withVersions(plan, { storage: '1.11.3' }) };
const storage = (release: string) => ({ plan: { storage: { release } } });
const uninstall: Run = { kind: 'uninstall-rainbond' };
const remove: Run = { kind: 'remove-host', runbook: { removes: ['node-3'] } };
const reset: Run = { kind: 'reset' };
const document = withVersions(plan, { components: { runc: '1.4.9' } });
/** Restores a snapshot that was taken after the run with this number. */
const restore = (number: number): Run => ({ kind: 'restore-etcd', runbook: { restoresTo: number + 0.5 } });
const failed = (run: Run, ...done: string[]): Run => ({
  ...run,
  state: 'failed',
  attempts: done.map((action) => ({ action, host: 'node-1', state: 'succeeded', acted: true })),
});
const [before, upgraded] = [{ kubernetes: 'v1.35.4' }, { kubernetes: 'v1.36.1' }];

test.each<[string, Run[], object]>([
  ['a rollback undoes an upgrade', [install, upgrade, restore(1)], { ...before, restoredRevision: 1 }],
  [
    'runs still reach a host that was added before a rollback',
    [{ ...install, document: { ...plan, hosts: plan.hosts.slice(0, 2) } }, upgrade, reinstall, restore(1)],
    { ...before, hosts: 3, revision: 3 },
  ],
  [
    'a restore keeps a storage release that was implied before',
    [
      { ...install, document: { ...plan, storage: { kind: 'longhorn' } } },
      { ...install, document: withVersions(plan, { storage: '1.12.1' }) },
      restore(1),
    ],
    storage('1.12.1'),
  ],
  ['a rollback undoes it after another install', [install, upgrade, reinstall, restore(1)], before],
  ['a later snapshot keeps an upgrade', [install, upgrade, restore(2)], { ...upgraded, revision: 2 }],
  ['a restore on the new binaries keeps it', [install, upgrade, { ...restore(1), restoredOn: 'v1.36.1' }], upgraded],
  ['an upgrade can be repeated', [install, upgrade, { ...restore(1), restoredOn: 'v1.35.4' }, upgrade], upgraded],
  ['a second restore can undo the first', [install, upgrade, restore(1), restore(2)], upgraded],
  ['a snapshot contains earlier rollbacks', [install, upgrade, restore(1), upgrade, restore(3)], before],
  ['a restore that failed early changes nothing', [install, upgrade, failed(restore(1))], upgraded],
  ['a restore that failed late counts', [install, upgrade, failed(restore(1), 'restore-etcd-start')], before],
  ['a restore without a time changes nothing', [install, upgrade, { kind: 'restore-etcd' }], upgraded],
  ['a restore undoes only later runs', [install, rainbond, upgrade, restore(2)], { ...before, rainbond: '6.51.0' }],
  ['a restore undoes an uninstall', [install, uninstall, restore(1)], { rainbond: '6.50.0', uninstalledBy: null }],
  ['a restore undoes a reinstall', [install, uninstall, install, restore(2)], { rainbond: 'none', uninstalledBy: 2 }],
  ['a restore brings no host back', [install, remove, restore(1)], { hosts: 2, revision: 2 }],
  ['patches outlast an upgrade', [install, patch, upgrade], { runc: '1.4.1', flannel: '0.27.1' }],
  ['a restore undoes flannel’s patch only', [install, patch, restore(1)], { runc: '1.4.1', flannel: '0.27.0' }],
  ['a Longhorn upgrade outlasts a later rollback', [onOldLonghorn, longhorn, upgrade, restore(2)], storage('1.12.1')],
  ['a restore undoes a Longhorn upgrade', [onOldLonghorn, longhorn, restore(1)], storage('1.11.3')],
  [
    'the snapshot that ends a Longhorn upgrade keeps it',
    [onOldLonghorn, { ...failed(longhorn, 'longhorn-etcd-snapshot'), state: 'succeeded' }, restore(1)],
    storage('1.12.1'),
  ],
  ['a reset discards upgrades', [install, upgrade, reset, install, restore(2)], before],
  ['a Kubernetes upgrade applies planned components', [install, { ...upgrade, document }], { runc: '1.4.9' }],
  ['a Rainbond upgrade applies none', [install, { ...rainbond, document }], { runc: '1.4.0' }],
])('%s', (_, runs, expected) => {
  expect(after(runs)).toMatchObject(expected);
});

test('any four runs give the same versions as a simulated cluster', () => {
  type Cluster = { kubernetes: string; rainbond: string };
  const first = { ...before, rainbond: '6.50.0' };
  function explore(runs: Run[], states: (Cluster | null)[]) {
    const now = states.at(-1);
    const found = after(runs);
    const story = runs.map(({ kind, runbook }) => `${kind} ${runbook?.restoresTo ?? ''}`).join();
    expect(found && { kubernetes: found.kubernetes, rainbond: found.rainbond }, story).toEqual(now);
    if (runs.length > 4) return;
    const next = (run: Run, state: Cluster | null) => explore([...runs, run], [...states, state]);
    next(install, first);
    if (!now) return;
    next(reset, null);
    next(upgrade, { ...now, ...upgraded });
    next(uninstall, { ...now, rainbond: 'none' });
    if (now.rainbond !== 'none') next(rainbond, { ...now, rainbond: '6.51.0' });
    for (const [index, state] of states.entries())
      if (index > states.lastIndexOf(null)) next(restore(index + 1), state);
  }
  explore([install], [first]);
});

test.each<[string, LiveVersions, object]>([
  ['a manual upgrade counts', { kubernetes: ['v1.36.1'], runc: ['1.4.2'] }, { ...upgraded, runc: '1.4.2' }],
  ['an unfinished upgrade doesn’t', { kubernetes: ['v1.35.4', 'v1.36.1'] }, before],
  ['Rainbond’s newest component counts', { rainbond: ['6.50.0', '6.99.1'] }, { rainbond: '6.99.1' }],
  ['unread parts keep their record', { kubernetes: [], runc: [] }, { ...before, runc: '1.4.0', rainbond: '6.50.0' }],
])('live readings: %s', (_, live, expected) => {
  expect(after([install], live)).toMatchObject(expected);
});

test('custom images of the running Rainbond release stay in the plan', () => {
  const custom = withVersions(plan, { rainbond: { version: '6.50.0', installVersion: 'v6.98.0-site' } });
  expect(after([{ ...install, document: custom }], { rainbond: ['6.98.0'] })?.plan).toEqual(custom);
});

test.each<[string, Run[], string[] | null]>([
  ['an install by an earlier release has none', [old], []],
  ['another install applies them', [old, install], fixes],
  ['a platform restore applies them', [{ ...install, kind: 'restore-platform' }], fixes],
  ['a failed install applies none', [old, failed(install, 'verify-nodes')], []],
  ['a failed install removes none', [install, failed(install, 'verify-nodes')], fixes],
  ['an upgrade applies none', [old, { ...install, kind: 'upgrade-rainbond' }], []],
  ['they are unknown until the first install succeeds', [failed(install, 'verify-nodes')], null],
  ['a reset discards them', [install, reset, failed(install, 'verify-nodes')], null],
  ['restoring an earlier etcd snapshot undoes them', [old, install, restore(1)], []],
  ['restoring a snapshot from before the first install undoes them', [install, restore(0)], []],
  ['restoring a later snapshot keeps them', [old, install, restore(2)], fixes],
  ['a snapshot has the fixes of the install before it', [install, install, restore(1)], fixes],
  ['an install after a restore applies them again', [old, install, restore(1), install], fixes],
])('fixes: %s', (_, runs, expected) => {
  expect(after(runs)?.fixes).toEqual(expected);
});
