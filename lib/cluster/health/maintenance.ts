import type { ClusterView } from '../view';
import { type Cluster, operationAction } from './actions';
import { type Findings, openCluster, type Problem, type ProblemAction } from './problem';

/** Maintenance that lasts a week may have been forgotten. */
const holdSeconds = 7 * 86_400;

/** Actions that are unavailable during maintenance, and actions that are unavailable only while the host is off. */
const refused: ProblemAction['name'][] = ['install', 'finish-upgrade', 'upgrade-kubernetes'];
const refusedWhileOff: ProblemAction['name'][] = ['renew-certificates', 'defragment-etcd'];

/** Replaces the problems of each host in maintenance by one notice. */
export function withMaintenance(cluster: Cluster, view: ClusterView, found: Findings): Findings {
  const { maintenance = [], unreached, api } = view;
  const [first] = maintenance;
  if (!first) return found;
  const end = (host: string) =>
    (api.state === 'answering' && operationAction(cluster, 'end-maintenance', 'end-maintenance', { host })) ||
    openCluster(cluster.planId);
  const isOff = (host: string) => unreached.some((each) => each.host === host);
  // Don't suppress volume problems: a volume's `host` is just the node that mounts it.
  const isMuted = ({ values }: Problem) => values.kind !== 'volume' && maintenance.includes(String(values.host));
  const waiting = [...refused, ...(maintenance.some(isOff) ? refusedWhileOff : [])];
  const notices = maintenance.map(
    (host): Problem => ({
      id: `maintenance/${host}`,
      topic: 'maintenance',
      kind: 'maintenance',
      severity: 'warning',
      values: { host, off: isOff(host) ? 'yes' : 'no' },
      action: end(host),
      holdSeconds,
    }),
  );
  const others = found.problems
    .filter((problem) => !isMuted(problem))
    .map((problem) => (waiting.includes(problem.action.name) ? { ...problem, action: end(first) } : problem));
  // Mark the suppressed problems as undecided, so that a host that had already failed isn't reported as recovered.
  return {
    problems: [...notices, ...others],
    undecided: [...found.undecided, ...found.problems.filter(isMuted).map(({ id }) => id)],
  };
}

/** A demoted host's priorities can be restored only when it is back, so its problem waits until then. */
export function deferDemotions(problems: Problem[], { api, unreached }: ClusterView, hostsDown: string[]): Findings {
  const away = [...hostsDown, ...unreached.map(({ host }) => host)];
  const waits = ({ kind, values }: Problem) =>
    kind === 'host-demoted' && (api.state !== 'answering' || away.includes(String(values.host)));
  return { problems: problems.filter((each) => !waits(each)), undecided: problems.filter(waits).map(({ id }) => id) };
}
