import type { CapabilityId } from '@/lib/plan/availability/requirement';
import type { ApplicationSummary } from '../applications/component';
import { installedModel } from '../installed-model';
import type { ClusterView } from '../view';
import type { Cluster } from './actions';
import { capabilityProblems, isCheckPending } from './capabilities';
import { applicableUpkeep, claimProblems } from './claims';
import { entryCertificateProblems } from './entry-certificates';
import { hostProblems } from './hosts';
import { leftoverReplicaProblems } from './leftover-replicas';
import {
  certificateProblems,
  diskProblems,
  etcdSpaceProblems,
  mergeDiskProblems,
  volumeCapacityProblems,
} from './limits';
import { deferDemotions, withMaintenance } from './maintenance';
import { type NextFailure, nextFailures } from './next-failure';
import { availability, type Findings, type Problem, problemKinds } from './problem';
import { protectionProblems } from './protection';
import { unmanagedConsoleProblems } from './unmanaged-console';
import { kubernetesSupportProblems, rainbondReleaseProblems } from './versions';

/**
 * - healthy: no problem;
 * - warning: everything works and is redundant, but something needs attention, such as a disk or a backup;
 * - degraded: everything works, but a host or a replica is missing;
 * - down: a capability is down;
 * - unknown: Slipway can't read the cluster, or not all of it yet.
 */
export const healthStates = ['healthy', 'warning', 'degraded', 'down', 'unknown'] as const;
export type HealthState = (typeof healthStates)[number];

export type Health = Findings & {
  state: HealthState;
  /** True if all checks have results, all hosts are up, and no capability is down or has lost redundancy. */
  whole: boolean;
  /** Capabilities that are up or degraded. */
  working: CapabilityId[];
  hostsDown: string[];
  /** Hosts in maintenance mode, running or not. Older stored reports lack the field. */
  maintenance?: string[];
  /** A summary of user applications; null while they can't be read. Applications don't affect `state`. */
  applications: ApplicationSummary | null;
  /** The impact of another host failure, most severe first. Null while the cluster can't be read. */
  next: NextFailure[] | null;
};

type Input = Cluster & {
  view: ClusterView;
  /** Problems from Slipway's own records: backups, schedules, failed runs (lib/watch/upkeep.ts). */
  upkeep?: Problem[];
  now: number;
};

/** The health model shared by pages, alerts, metrics and drills. Problems are sorted by severity. */
export function healthOf({ view, upkeep = [], now, ...cluster }: Input): Health {
  const model = installedModel(cluster.plan);
  const hosts = hostProblems(cluster, view);
  const hostsDown = hosts.problems.filter(({ kind }) => kind === 'host-down').map(({ values }) => String(values.host));
  const down = model.hosts.filter(({ name }) => hostsDown.includes(name)).map(({ id }) => id);
  const parts = [
    hosts,
    capabilityProblems(cluster, view, hostsDown),
    protectionProblems(cluster, view),
    diskProblems(cluster, view),
    volumeCapacityProblems(cluster, view),
    claimProblems(view),
    leftoverReplicaProblems(cluster, view),
    certificateProblems(cluster, view, now),
    entryCertificateProblems(cluster, view, now),
    rainbondReleaseProblems(cluster, view),
    unmanagedConsoleProblems(cluster, view),
    kubernetesSupportProblems(cluster, view, now),
    etcdSpaceProblems(cluster, view),
  ];
  const found = withMaintenance(cluster, view, {
    problems: parts.flatMap((part) => part.problems),
    undecided: parts.flatMap((part) => part.undecided),
  });
  const recorded = deferDemotions(applicableUpkeep(upkeep, view), view, hostsDown);
  const problems = [...mergeDiskProblems(found.problems, view), ...recorded.problems].toSorted(
    (a, b) => rank(a) - rank(b),
  );
  const state = stateOf(view, problems);
  return {
    state,
    whole: state === 'healthy' || state === 'warning',
    problems,
    undecided: [...found.undecided, ...recorded.undecided],
    working: view.capabilities.filter((each) => each.state === 'up' || each.state === 'degraded').map(({ id }) => id),
    hostsDown,
    maintenance: view.maintenance ?? [],
    applications: view.applications ?? null,
    next: view.api.state === 'answering' ? nextFailures(model, down, view.capabilities) : null,
  };
}

const rank = ({ severity, kind }: Problem): number =>
  (severity === 'critical' ? 0 : problemKinds.length) + problemKinds.indexOf(kind);

function stateOf({ api, capabilities }: ClusterView, problems: Problem[]): HealthState {
  if (capabilities.some(({ state }) => state === 'down')) return 'down';
  if (api.state !== 'answering') return 'unknown';
  if (problems.some(({ topic, kind }) => topic === availability || kind === 'maintenance')) return 'degraded';
  if (capabilities.some(isCheckPending)) return 'unknown';
  return problems.length > 0 ? 'warning' : 'healthy';
}
