import type { RainbondState } from '@/lib/kubernetes/rainbond/state';
import { status } from '@/lib/modules/lists/status';
import type { Plan } from '@/lib/plan/schema';
import { consolePort } from '../entry-ports';
import { current } from '../reading';
import type { Readings } from '../readings';
import type { CapabilityStatus } from '../view';
import { capabilityStatus, type StatusEvaluator, unknownStatus, unmonitoredStatus } from './capability-status';
import { componentOf, ofComponent } from './of-service';

/** Evaluates the builders, the message queue and the API, without which no build starts. */
export const builds: StatusEvaluator = (known) => {
  const { rainbond } = known.readings;
  const state = current(rainbond);
  if (!state) return unknownStatus('builds', [rainbond]);
  const chaos = componentOf(state, 'rbd-chaos');
  const queue = componentOf(state, 'rbd-mq');
  // The builders' readiness probe uses the message queue, so a queue outage makes all builders unready.
  if (chaos && queue?.ready === 0) return capabilityStatus('builds', [rainbond], 'down', 'queueDown');
  if (chaos && componentOf(state, 'rbd-api')?.ready === 0)
    return capabilityStatus('builds', [rainbond], 'down', 'regionApiDown');
  return ofComponent('builds', rainbond, chaos, 'rbd-chaos');
};

/** Delegates to the selected module's status check. */
const ofModule =
  (section: 'registry' | 'database'): StatusEvaluator =>
  (known) =>
    (status[section] as Partial<Record<string, StatusEvaluator>>)[known.plan[section].kind]?.(known) ??
    unmonitoredStatus(section, 'noCredential');

export const registry = ofModule('registry');
export const database = ofModule('database');

/** Whether the cluster has a Rainbond console that the plan lacks, as after a move from Docker. */
export const hasUnmanagedConsole = ({ rainbond }: Plan, state: RainbondState | null): boolean =>
  rainbond.kind !== 'none' && !rainbond.console && Boolean(state && componentOf(state, 'rbd-app-ui'));

/** The Rainbond console needs both ready pods and an open port at the application entry. */
export const rainbondConsole: StatusEvaluator = (known) => {
  const { rainbond, entry } = known.readings;
  const id = 'rainbond-console';
  const state = current(rainbond);
  if (!state) return unknownStatus(id, [rainbond]);
  const pods = ofComponent(id, rainbond, componentOf(state, 'rbd-app-ui'), 'rbd-app-ui');
  if (pods.state === 'down') return pods;
  const seen = current(entry);
  if (!seen) return unknownStatus(id, [entry]);
  const port = seen.ports.find((each) => each.port === consolePort);
  if (port && !port.open)
    return capabilityStatus(id, [rainbond, entry], 'down', 'consoleShut', {
      address: `${seen.address}:${consolePort}`,
    });
  return pods;
};

/** A successful request overrules an outage that was inferred from pod states or dependencies. */
export function withConsoleResponse(now: CapabilityStatus, { entry }: Readings): CapabilityStatus {
  const serves = now.id === 'rainbond-console' && current(entry)?.ports.some(({ serving }) => serving);
  return serves && now.state === 'down' ? { ...now, state: 'degraded' } : now;
}
