import { isDeepStrictEqual } from 'node:util';
import { migratePlan } from '@/lib/plan/document/migrate-plan';
import { withoutHost } from '@/lib/plan/hosts/without-host';
import type { Component } from '@/lib/plan/releases/component-releases';
import { storageReleaseChange } from '@/lib/plan/releases/storage-release';
import { withVersions } from '@/lib/plan/releases/with-versions';
import type { Plan, PlanHost } from '@/lib/plan/schema';
import { withPrimaries } from '@/lib/plan/with-primary';
import type { RunState } from '@/lib/runs/view';
import { clusterCreationActions } from '@/lib/store/cluster-proof';
import { type LiveVersions, withLiveVersions } from '../versions/live-versions';
import { maintenanceOf } from './maintenance';
import { changedEtcdUntil, isInstall, type PastRun, reached, runsSince, succeededWith } from './past-run';

/** The run that installed a plan's cluster, and the installed configuration. */
export type Installed = {
  planId: string;
  runId: string;
  number: number;
  /** `succeeded` if the install finished. In any other state, the cluster exists but some steps remain. */
  state: RunState;
  /** The plan as installed, updated for later uninstalls, host removals, upgrades, switchovers and etcd restores. */
  plan: Plan;
  /** The component versions that online runs keep. An offline cluster runs those of its bundle instead. */
  releases: Record<Component, string>;
  /** Hosts removed by later runs. */
  removed: string[];
  /** The former settings of hosts that were removed as lost, and so weren't cleaned up. */
  lost: PlanHost[];
  /** Number of the run that uninstalled Rainbond, or null. */
  uninstalledBy: number | null;
  /** See `hasFix`. Null until an install has succeeded. */
  fixes: string[] | null;
  /** Hosts in maintenance mode. */
  maintenance?: string[];
  /** Hosts that left maintenance mode without getting their VRRP priority or MySQL election weight back. */
  demoted?: string[];
  /** The latest plan revision that was applied. Runs take hosts and credentials from it, so a restore never lowers it. */
  revision: number;
  /** The revision whose versions an etcd restore brought back, if they differ. */
  restoredRevision?: number;
  /** Milliseconds since the epoch. */
  startedAt: number;
  /** Null while the run is running. */
  finishedAt: number | null;
};

type Configuration = Pick<
  Installed,
  'plan' | 'releases' | 'removed' | 'lost' | 'uninstalledBy' | 'revision' | 'restoredRevision'
>;

/** The default versions at commit a7ff5b2f, whose runs didn't record component versions. Never update these values. */
const unrecorded = { containerd: '2.3.8', runc: '1.5.3', cniPlugins: '1.9.1', flannel: '0.28.11', helm: '3.22.2' };

/** An install counts once its nodes are Ready, even if later steps fail. It must have a kubeconfig to be reachable. */
const createdCluster = (run: PastRun) => isInstall(run) && run.hasKubeconfig && reached(run, clusterCreationActions);

/** A restore counts once an API server serves the snapshot. Early releases didn't record the snapshot's time. */
const restoredEtcd = (run: PastRun) => run.runbook.restoresTo !== undefined && reached(run, ['restore-etcd-start']);

/**
 * What is installed; null if no cluster was created, or after a reset.
 * @param history oldest first
 * @param live overrides the recorded versions, which miss changes made outside Slipway
 * @throws PlanDocumentError if a newer Slipway wrote the plan
 */
export function installedOf(history: PastRun[], live: LiveVersions = {}): Installed | null {
  const runs = runsSince(history, 'no-cluster');
  const install = runs.findLast(createdCluster);
  if (!install) return null;
  const kept = runsInEtcd(runs);
  let found = replay(install, runs);
  if (runs.some((run) => run.number > install.number && restoredEtcd(run))) {
    const restoredInstall = kept.findLast(createdCluster) ?? runs.find(createdCluster) ?? install;
    found = afterRestore(found, replay(restoredInstall, kept));
  }
  const finished = (run: PastRun) => succeededWith(run, 'cluster');
  const { planId, id: runId, number, state, startedAt, finishedAt } = install;
  return {
    ...{ planId, runId, number, state, startedAt, finishedAt },
    ...withLiveVersions(found, live),
    ...maintenanceOf(runs, install, found.plan),
    // Most fixes are Kubernetes objects, so a restore undoes them.
    fixes: runs.some(finished) ? (kept.findLast(finished)?.runbook.fixes ?? []) : null,
  };
}

/** The runs whose changes etcd contains. Restoring a later snapshot brings back runs that an earlier restore undid. */
function runsInEtcd(runs: PastRun[]): PastRun[] {
  const at = runs.findLastIndex(restoredEtcd);
  const snapshotAt = runs[at]?.runbook.restoresTo;
  if (snapshotAt === undefined) return runs;
  const inSnapshot = runs.slice(0, at).filter((run) => changedEtcdUntil(run) <= snapshotAt);
  return [...runsInEtcd(inSnapshot), ...runs.slice(at)];
}

function replay(install: PastRun, runs: PastRun[]): Configuration {
  const plan = migratePlan(install.document);
  const releases = { ...unrecorded, ...install.runbook.releases, ...plan.kubernetes.components };
  // Compare times too: earlier releases could retry an install after a run with a higher number.
  const later = runs.filter((run) => run.number > install.number && (run.finishedAt ?? 0) >= (install.lastStepAt ?? 0));
  return later.reduce(apply, {
    plan,
    releases,
    removed: [],
    lost: [],
    uninstalledBy: null,
    revision: install.revision,
  });
}

function apply(before: Configuration, run: PastRun): Configuration {
  const { plan } = before;
  const { runbook } = run;
  // A restore replaces no binaries. Only an operator who put the old ones back has rolled Kubernetes back.
  if (restoredEtcd(run)) return { ...before, plan: withVersions(plan, { kubernetes: run.restoredOn }) };
  if (succeededWith(run, 'no-rainbond'))
    return { ...before, uninstalledBy: run.number, plan: { ...plan, rainbond: { kind: 'none' } } };
  const revised = { ...before, revision: Math.max(before.revision, run.revision) };
  if (succeededWith(run, 'other-primary')) return { ...revised, plan: withPrimaries(plan, runbook) };
  if (succeededWith(run, 'fewer-hosts')) {
    const { removes = [] } = runbook;
    return {
      ...revised,
      plan: removes.reduce(withoutHost, plan),
      removed: [...before.removed, ...removes],
      lost: [...before.lost, ...plan.hosts.filter(({ name }) => !run.cleansHost && removes.includes(name))],
    };
  }
  if (!succeededWith(run, 'newer-versions')) return before;
  // A Kubernetes upgrade also installs the component versions that its plan specifies.
  const components = runbook.kubernetes ? migratePlan(run.document).kubernetes.components : runbook.components;
  return {
    ...revised,
    plan: withVersions(plan, { ...runbook, components }),
    releases: { ...before.releases, ...components },
  };
}

/** Takes what etcd stores from `restored`. Hosts, their container runtime and the primaries stay as they are. */
function afterRestore(latest: Configuration, restored: Configuration): Configuration {
  const { kubernetes, rainbond } = restored.plan;
  const { flannel } = restored.releases;
  const plan = withVersions(latest.plan, {
    kubernetes: kubernetes.version,
    storage: storageReleaseChange(latest.plan, restored.plan)?.to ?? null,
    rainbond: rainbond.kind === 'none' ? null : { version: rainbond.version, installVersion: rainbond.installVersion },
    ...(latest.plan.kubernetes.components?.flannel && { components: { flannel } }),
  });
  if (plan.rainbond.kind !== rainbond.kind) plan.rainbond = rainbond;
  return {
    ...latest,
    plan,
    releases: { ...latest.releases, flannel },
    uninstalledBy: restored.uninstalledBy,
    ...(!isDeepStrictEqual(plan, latest.plan) && { restoredRevision: restored.revision }),
  };
}
