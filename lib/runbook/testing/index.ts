import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { z } from 'zod';
import { listArtifacts } from '@/lib/artifacts/list-artifacts';
import { compileJoin } from '@/lib/operations/add-hosts/compile';
import { compileBackup } from '@/lib/operations/back-up-etcd/compile';
import { compileMysqlBackup } from '@/lib/operations/back-up-mysql/compile';
import { sampleBackupRunbook } from '@/lib/operations/back-up-platform/testing/samples';
import { compileHostOff } from '@/lib/operations/confirm-host-off/compile';
import { compileDefragmentation } from '@/lib/operations/defragment-etcd/compile';
import { compileDrill } from '@/lib/operations/drill/compile';
import { compileMaintenanceEnd } from '@/lib/operations/end-maintenance/compile';
import { compileMaintenance } from '@/lib/operations/enter-maintenance/compile';
import { compileExpansion } from '@/lib/operations/expand-volume/compile';
import { compileFinishVolumeRestore } from '@/lib/operations/finish-volume-restore/compile';
import { compilePatches } from '@/lib/operations/patch-components/compile';
import { compileRecovery } from '@/lib/operations/recover-mysql/compile';
import { compileRemoval } from '@/lib/operations/remove-host/compile';
import { compileLeftoverRemoval } from '@/lib/operations/remove-leftover-replicas/compile';
import { compileRenewal } from '@/lib/operations/renew-certificates/compile';
import { compileReset } from '@/lib/operations/reset/compile';
import { compileRestart, compileUndrainedRestart } from '@/lib/operations/restart-hosts/compile';
import { compileRestore } from '@/lib/operations/restore-etcd/compile';
import { compileBuiltInRestore } from '@/lib/operations/restore-mysql/built-in';
import { compileMysqlRestore } from '@/lib/operations/restore-mysql/compile';
import { compilePlatformRestore } from '@/lib/operations/restore-platform/compile';
import { withIsolation } from '@/lib/operations/restore-platform/rehearsal/isolation';
import { sampleSource, sampleVolumeRestore } from '@/lib/operations/restore-platform/testing/samples';
import { compileMysqlSwitch } from '@/lib/operations/switch-mysql/compile';
import { compileNfsSwitch } from '@/lib/operations/switch-nfs/compile';
import { compileEtcdRestoreTest } from '@/lib/operations/try-etcd-restore/compile';
import { compileUpgrade } from '@/lib/operations/upgrade-kubernetes/compile';
import { compileLonghornUpgrade } from '@/lib/operations/upgrade-longhorn/compile';
import { compileRainbondUpgrade } from '@/lib/operations/upgrade-rainbond/compile';
import { artifactSource } from '@/lib/plan/artifact-source';
import { migratePlan } from '@/lib/plan/document/migrate-plan';
import { type FactsByHost, hostFactsSchema } from '@/lib/plan/facts';
import { type BundleIndex, bundleIndexSchema, emptyBundle } from '@/lib/plan/images/bundle-index';
import { newPlan, planTemplates } from '@/lib/plan/new-plan';
import { type Plan, type PlanHost, planSchema } from '@/lib/plan/schema';
import { compileFix } from '@/lib/preflight/fix/compile-fix';
import { compile } from '../compile';
import { layoutOf } from '../context';
import { detachFromInstall } from '../milestones';
import {
  compileConsoleMigration,
  compileConsoleRollback,
  dockerConsoleDefaults,
} from '../rainbond/console-move/migrate-console';
import { entryAddressOf } from '../rainbond/target';
import { compileUninstall } from '../rainbond/uninstall/uninstall';
import type { Runbook } from '../runbook';
import { goldenFolder as golden, templateCase } from './cases';
import { fetchedBundle } from './fetched-bundle';

const yaml = (path: string): unknown => parse(readFileSync(join(golden, path), 'utf8'));

/** The first template, with only the addresses that a user must enter. */
function templatePlan(): Plan {
  const plan = newPlan(templateCase, planTemplates[0], () => 0.5);
  return planSchema.parse({
    ...plan,
    hosts: plan.hosts.map((host, index) => ({ ...host, address: `10.0.0.${11 + index}` })),
    entry: {
      ...plan.entry,
      api: { ...plan.entry.api, address: '10.0.0.100' },
      application: { ...plan.entry.application, address: '10.0.0.101' },
    },
  });
}

/** A golden case's plan and facts. Its facts override the shared defaults. */
export function goldenInput(name: string): { plan: Plan; facts: FactsByHost } {
  const own = z.record(z.string(), z.record(z.string(), z.unknown())).parse(yaml(`${name}/facts.yaml`));
  const usual = z.record(z.string(), z.unknown()).parse(yaml('usual-facts.yaml'));
  const facts = Object.entries(own).map(([host, found]) => [host, hostFactsSchema.parse({ ...usual, ...found })]);
  const plan = name === templateCase ? templatePlan() : migratePlan(yaml(`${name}/plan.yaml`));
  return { plan, facts: Object.fromEntries(facts) };
}

/** @param name a golden case whose images, if it has any, replace the shared ones */
export function goldenBundle(name = ''): BundleIndex {
  const bundle = bundleIndexSchema.parse(yaml('bundle.yaml'));
  if (name === templateCase) {
    const { plan, facts } = goldenInput(name);
    return fetchedBundle(listArtifacts(plan, facts), bundle);
  }
  if (!existsSync(join(golden, name, 'images.yaml'))) return bundle;
  const own = bundleIndexSchema.pick({ files: true, images: true }).parse(yaml(`${name}/images.yaml`));
  const others = bundle.files.filter(({ path }) => !path.startsWith('images/'));
  return { ...bundle, files: [...others, ...own.files], images: own.images };
}

const planId = '0b9cbb4e-7f3f-4a53-9c52-5a0d3f1f2c11';
const snapshot = { id: 'the-backup', artifact: 'the-plan/the-backup.sealed', sha256: '0'.repeat(64), bytes: 1 };

const volumeOrder = (plan: Plan, host: PlanHost) => ({
  ...{ plan, host, copy: 'manual7-before-restore-1' },
  volume: { namespace: 'shop', claim: 'manual7' },
});

/** Operations that need no plan of their own: each is compiled for the cluster of another case. */
const onInstalled: Record<string, [string, (plan: Plan, host: PlanHost, facts: FactsByHost) => Runbook | null]> = {
  'back-up-etcd': ['three-hosts-debian', (plan, host) => compileBackup(plan, { host, newest: null })],
  'back-up-mysql': [
    'restore-mysql',
    (plan, { name }) =>
      compileMysqlBackup({ plan, runner: { host: name, kubeconfig: 'admin.conf', zstd: false } }, null),
  ],
  'back-up-platform': ['rainbond-three-hosts', (plan) => sampleBackupRunbook(plan)],
  'restore-platform': [
    'rainbond-three-hosts',
    (plan, _host, facts) => {
      const install = compile(plan, facts, goldenBundle('rainbond-three-hosts'), planId);
      const restore = compilePlatformRestore(plan, install, sampleSource(plan));
      // Omit the install steps, which the install's golden case already covers.
      const steps = restore.steps.filter(({ id }) => !install.steps.some((each) => each.id === id));
      return { ...restore, steps: detachFromInstall(steps) };
    },
  ],
  'restore-volume': ['rainbond-three-hosts', (plan, host) => sampleVolumeRestore(volumeOrder(plan, host))],
  'replace-volume': ['rainbond-three-hosts', (plan, host) => sampleVolumeRestore(volumeOrder(plan, host), 'replace')],
  'finish-volume-restore': [
    'rainbond-three-hosts',
    (plan, host) => compileFinishVolumeRestore(volumeOrder(plan, host), true),
  ],
  'confirm-host-off': [
    'rainbond-three-hosts',
    (plan, host) => (plan.hosts[1] ? compileHostOff(plan, host, plan.hosts.slice(1), plan.hosts[1]) : null),
  ],
  'patch-components': [
    'three-hosts-debian',
    (plan, _host, facts) =>
      compilePatches({
        ...{ plan, facts, index: goldenBundle() },
        running: { containerd: '2.3.6', runc: '1.5.1', flannel: '0.28.9' },
        wanted: { containerd: '2.3.7', runc: '1.5.2', flannel: '0.28.10' },
      }),
  ],
  'defragment-etcd': ['three-hosts-debian', (plan, host) => compileDefragmentation(plan, host)],
  drill: [
    'rainbond-three-hosts',
    (plan, { name }, facts) => compileDrill(plan, facts, [name], 180, ['https://shop.example.com/health']),
  ],
  'expand-volume': [
    'rainbond-three-hosts',
    (plan, host) => compileExpansion(plan, host, { namespace: 'shop', claim: 'manual7', gib: 15 }),
  ],
  fix: [
    'three-hosts-debian',
    (plan, { name }, facts) =>
      compileFix({ plan, facts, bundle: null }, [{ check: 'swap.off', host: name, values: { gib: 2, areas: 1 } }]),
  ],
  'remove-leftover-replicas': [
    'rainbond-three-hosts',
    (plan, host) =>
      compileLeftoverRemoval(plan, host, [
        { resource: 'orphans', name: 'orphan-1', volume: 'pvc-1', directory: 'pvc-1-0a1b2c3d', verdict: 'redundant' },
      ]),
  ],
  'recover-mysql': [
    'restore-mysql',
    (plan, seed) =>
      compileRecovery(
        { plan, runner: { host: seed.name, kubeconfig: 'admin.conf', zstd: false } },
        { seed, followers: plan.hosts.slice(1, 2), diverged: [], missing: plan.hosts.slice(2) },
      ),
  ],
  'renew-certificates': ['three-hosts-debian', (plan) => compileRenewal(plan)],
  'renew-expired': ['six-hosts-openeuler', (plan) => compileRenewal(plan, plan.hosts)],
  reinstall: ['three-hosts-debian', (plan, _host, facts) => compile(plan, facts, goldenBundle(), planId, plan)],
  reset: ['rainbond-three-hosts', (plan) => compileReset(plan, planId, plan.hosts.slice(0, 2))],
  'restart-hosts': [
    'rainbond-three-hosts',
    (plan, _host, facts) => compileRestart(layoutOf(plan, facts), ['node-1', 'node-2'], {}),
  ],
  'restart-unhealthy': [
    'rainbond-three-hosts',
    (plan, { name }, facts) => compileUndrainedRestart(layoutOf(plan, facts), name, []),
  ],
  'enter-maintenance': [
    'rainbond-three-hosts',
    (plan, { name }, facts) =>
      compileMaintenance(layoutOf(plan, facts), { name, down: false, pods: { alone: [], forced: [] }, out: [] }),
  ],
  'end-maintenance': [
    'rainbond-three-hosts',
    (plan, { name }, facts) => compileMaintenanceEnd(layoutOf(plan, facts), name, []),
  ],
  'restore-built-in-mysql': [
    'one-host-alma',
    (plan, { name }) =>
      compileBuiltInRestore(
        { plan, runner: { host: name, kubeconfig: 'admin.conf', zstd: false } },
        { ...snapshot, at: Date.UTC(2026, 0, 1, 2) },
        true,
      ),
  ],
  rehearsal: [
    'rainbond-three-hosts',
    (plan) => {
      const restore = withIsolation(plan, goldenRunbook('restore-platform'), ['192.0.2.11', 'mysql.corp.example']);
      return {
        ...restore,
        steps: detachFromInstall(restore.steps.filter(({ action }) => action === 'isolate-rehearsal').slice(0, 1)),
      };
    },
  ],
  'restore-etcd': ['three-hosts-debian', (plan) => compileRestore(plan, plan.hosts, snapshot)],
  'upgrade-longhorn': [
    templateCase,
    (plan, _host, facts) => {
      const { storage } = plan;
      if (storage.kind !== 'longhorn' || !storage.release) return null;
      return compileLonghornUpgrade(plan, { ...storage, release: storage.release }, facts, goldenBundle(templateCase));
    },
  ],
  'try-etcd-restore': [
    'three-hosts-debian',
    (plan, host) => compileEtcdRestoreTest(plan, host, { ...snapshot, openBytes: 1000, revision: '4711' }),
  ],
};

export function goldenRunbook(name: string): Runbook {
  const [installed, operation] = onInstalled[name] ?? [];
  if (installed && operation) {
    const { plan, facts } = goldenInput(installed);
    const runbook = plan.hosts[0] && operation(plan, plan.hosts[0], facts);
    if (!runbook) throw new Error(`the case ${name} compiles to nothing`);
    return runbook;
  }
  const { plan, facts } = goldenInput(name);
  if (name.startsWith('uninstall-')) {
    const runner = { host: plan.hosts[0]?.name ?? '', kubeconfig: 'admin.conf' as const, zstd: false };
    const hosts = plan.hosts.map((host) => host.name);
    return compileUninstall({ plan, runner, hostNames: hosts, hostFiles: hosts });
  }
  if (name.endsWith('remove-host')) {
    const [host, runner] = plan.hosts;
    if (!host || !runner) throw new Error('the case needs two hosts');
    const accepted = { alone: ['default/by-hand'], forced: ['web/shop-0'], volumes: ['pvc-1 of web/data-shop-0'] };
    return compileRemoval({ plan, facts, host, runner, gone: false, away: [], ...accepted });
  }
  if (name === 'add-hosts')
    return compileJoin({ planId: '', plan, facts, bundle: goldenBundle(), names: ['node-2', 'node-4'] });
  if (['upgrade-kubernetes', 'upgrade-existing', 'upgrade-etcd-hosts'].includes(name)) {
    const accepted = { 'node-4': { alone: ['default/by-hand'], forced: ['web/shop-0'] } };
    const etcd = { oldest: '3.6.11', tag: '3.6.17-0' };
    const known = { plan, facts, bundle: goldenBundle('upgrade-kubernetes'), now: 'v1.36.3', kubelet: 'v1.36.3', etcd };
    return compileUpgrade({ ...known, runtime: name !== 'upgrade-existing', atOnce: 2, accepted });
  }
  if (name === 'upgrade-rainbond') return compileRainbondUpgrade(plan, facts, goldenBundle());
  if (name === 'switch-mysql') {
    const [primary, replica] = plan.hosts;
    if (!primary || !replica) throw new Error('the case needs two hosts');
    return compileMysqlSwitch(plan, replica, primary);
  }
  if (name === 'switch-nfs') {
    const [primary, secondary] = plan.hosts;
    const { storage, hosts: nodes } = plan;
    if (!primary || !secondary || storage.kind !== 'nfs-server') throw new Error('the case needs a pair');
    return compileNfsSwitch({ plan, storage, primary, secondary, gone: false, runner: primary, nodes });
  }
  if (name === 'restore-mysql') {
    const runner = { host: plan.hosts[0]?.name ?? '', kubeconfig: 'admin.conf' as const, zstd: false };
    return compileMysqlRestore({ plan, runner }, { ...snapshot, at: Date.UTC(2026, 0, 1, 2) }, true);
  }
  if (name.startsWith('migrate-console') && plan.rainbond.kind !== 'none') {
    const { hosts, rainbond } = plan;
    const nodes = hosts.map(({ address, roles }) => ({ internalIP: address, gateway: roles.includes('gateway') }));
    const runner = { host: hosts[0]?.name ?? '', kubeconfig: 'admin.conf' as const, zstd: false };
    const target = { plan, rainbond, runner, entryAddress: entryAddressOf(plan, nodes) };
    const old = { ...dockerConsoleDefaults, host: hosts[1]?.name ?? '' };
    return name === 'migrate-console-back' ? compileConsoleRollback(target, old) : compileConsoleMigration(target, old);
  }
  const bundle = artifactSource(plan) === 'cluster' ? emptyBundle : goldenBundle(name);
  return compile(plan, facts, bundle, planId);
}
