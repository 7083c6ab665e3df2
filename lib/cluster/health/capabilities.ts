import { assess } from '@/lib/plan/availability/assess';
import { failureOf } from '@/lib/plan/availability/failure';
import { consolePort } from '../entry-ports';
import { installedModel } from '../installed-model';
import { failsOnlyOn } from '../members';
import { gatewayFaults, isGatewayFaultOn } from '../now/entry';
import type { CapabilityStatus, ClusterView } from '../view';
import { type Cluster, freeSpace, installAgain, repairActionFor } from './actions';
import { explainedBy } from './explained-by';
import { availability, type Findings, openCluster, type Problem } from './problem';

/** Details caused by routine activity, such as a deployment or a cordon, with no loss of redundancy. */
const everyday = new Set(['claimPods', 'claimsPending', 'volumeDisksFull', 'nodes']);

/**
 * Whether a check is still awaiting a result. Other unknown states, such as an entry without Rainbond, are permanent.
 */
export const isCheckPending = ({ state, detail }: CapabilityStatus): boolean =>
  state === 'unknown' && (detail.key === 'asking' || detail.key === 'silent');

export function capabilityProblems(cluster: Cluster, view: ClusterView, hostsDown: string[]): Findings {
  const model = installedModel(cluster.plan);
  const down = model.hosts.filter(({ name }) => hostsDown.includes(name)).map(({ id }) => id);
  const predicted = down.length > 0 ? assess(model, failureOf(model, down)) : null;
  const { capabilities, api, maintenance = [] } = view;
  const action = openCluster(cluster.planId);
  const outage = capabilities.some(({ id, state }) => id === 'kubernetes-api' && state === 'down');
  const consoleDown = capabilities.some(({ id, state }) => id === 'rainbond-console' && state === 'down');
  const away = api.state === 'away';

  const problems = capabilities.flatMap((now): Problem[] => {
    const { id, state, members, otherFaults = [] } = now;
    const detail = [now.detail, ...otherFaults].find((each) => !isGatewayFaultOn(maintenance, each)) ?? now.detail;
    const dependents = capabilities
      .filter((each) => each.because === id && each.state === 'down')
      .map((each) => each.id);
    const about = { id: `${state}/${id}`, capability: { id, detail, dependents }, values: {}, action };
    // Each of these is reported as part of another problem.
    if (now.because || (consoleDown && detail.key === 'entrySome' && detail.values.ports === `${consolePort}`))
      return [];
    if (state === 'down') {
      const back = predicted?.find(({ capability }) => capability === id)?.back;
      const holdSeconds = 40 + (back?.kind === 'seconds' ? back.to : 0);
      const repair = repairActionFor(cluster, view, now);
      return [
        { ...about, topic: availability, kind: 'capability-down', severity: 'critical', holdSeconds, action: repair },
      ];
    }
    if (state === 'degraded') {
      const degraded = { ...about, kind: 'capability-degraded', severity: 'warning' } as const;
      const advice = ['replicasNeedSpace', 'volumeDisksFull'].includes(detail.key) ? freeSpace : action;
      const repair = Object.values(gatewayFaults).includes(detail.key) ? installAgain(cluster) : advice;
      if (!everyday.has(detail.key)) {
        const hosts = explainedBy(model, view, now, hostsDown);
        return [{ ...degraded, topic: availability, holdSeconds: 90, action: repair, explainedBy: hosts }];
      }
      // This degradation is caused by a failed host, which has its own incident.
      if (predicted && hostsDown.some((host) => !maintenance.includes(host))) return [];
      // A host that is off for maintenance has no incident, so it covers only its own node and pods.
      if (predicted && members && failsOnlyOn(maintenance, members)) return [];
      const topic = detail.key === 'volumeDisksFull' ? 'disks' : id;
      return [{ ...degraded, id: `limited/${id}`, topic, holdSeconds: 600, action: advice }];
    }
    if (detail.key !== 'silent' || away) return [];
    const values = { found: now.problem };
    return [{ ...about, values, topic: 'unknown', kind: 'capability-unknown', severity: 'warning', holdSeconds: 300 }];
  });
  if (away && !outage) {
    const values = { found: api.problem };
    problems.push({
      id: 'unreachable',
      topic: availability,
      kind: 'unreachable',
      severity: 'critical',
      holdSeconds: 45,
      values,
      action,
    });
  }
  const hidden = capabilities.filter((each) => isCheckPending(each) || (each.because && each.state === 'down'));
  return {
    problems,
    undecided: [
      ...hidden.flatMap(({ id }) => [`down/${id}`, `degraded/${id}`, `unknown/${id}`]),
      ...capabilities.filter((each) => each.state !== 'up').map(({ id }) => `limited/${id}`),
      ...(api.state === 'connecting' ? ['unreachable'] : []),
    ],
  };
}
