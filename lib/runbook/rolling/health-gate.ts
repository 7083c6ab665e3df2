import { traitsOf } from '@/lib/modules/of-plan';
import { quote } from '@/lib/text/quote';
import { scriptFile } from '@/lib/text/script-file';
import type { Layout, Target } from '../context';
import { healthCheckMembers } from '../kubernetes/gate';
import type { Step } from '../runbook';
import { recheckWithRetry, step, waitFor } from '../step';
import { delegatedHostStep, type RollingTarget } from './in-turn';

/** Storage may have to rebuild whole volumes. */
const waitSeconds = 3600;

/** With `repairsStorage`, the gate waits only for replicas that the storage can rebuild without the run's later steps. */
export type GateLayout = Layout & { repairsStorage?: true };

/**
 * Defines the Bash function `healthy`, which checks etcd, the API servers, the database and storage, and prints any
 * failures.
 */
export function healthCheck(layout: GateLayout, except: Target[]): string {
  const { database, storage } = layout.plan;
  const node = except[0]?.name ?? '';
  const ofDatabase = traitsOf('database', database.kind).healthGate;
  const { operations, storageClass } = traitsOf('storage', storage.kind);
  return [
    scriptFile('lib/operations/upgrade-kubernetes/gate.sh', healthCheckMembers(layout, ...except)),
    ofDatabase && scriptFile(ofDatabase, { node }),
    operations &&
      `${scriptFile(operations.script, { node })}
storage_gate() {
  local found
  # An install may have failed before it reached the storage.
  found=$(kubectl get storageclass ${quote(storageClass?.(storage as never).name ?? '')} --ignore-not-found -o name) || return 1
  [ -n "$found" ] || return 0
  # Replicas on a host that an interrupted run has drained return only after its turn.
  [ -z "$node" ] || [ -z "$(kubectl get node "$node" --ignore-not-found -o 'jsonpath={.metadata.annotations.slipway\\.io/cordoned-for}')" ] || return 0
  ${layout.repairsStorage ? 'storage_is_settled' : 'storage_is_whole'}
}`,
    `healthy() { gate${ofDatabase ? ' && database_is_whole' : ''}${operations ? ' && storage_gate' : ''}; }`,
  ]
    .filter(Boolean)
    .join('\n');
}

function waiting(layout: GateLayout, except: Target[], skip: string) {
  const functions = healthCheck(layout, except);
  return {
    observe: `${skip}\n${functions}\nhealthy > /dev/null || exit 1`,
    act: `${functions}\n${waitFor}\nwait_for ${waitSeconds} 'a healthy cluster' healthy`,
    verify: `${functions}\n${recheckWithRetry('healthy')}\necho 'The cluster is healthy'`,
    deadlineSeconds: { act: waitSeconds + 120 },
    estimateSeconds: 2,
  };
}

/**
 * Waits until the cluster can tolerate losing this host. The host itself may be unhealthy, since the update may repair
 * it.
 * @param skip bash that exits with 0 if nothing will restart on the host
 */
export const healthGate = (layout: GateLayout, turn: RollingTarget, skip = '', action = 'health-gate'): Step =>
  delegatedHostStep(turn, { action, ...waiting(layout, [turn.host], skip) });

/** Health check after the last host is updated. */
export const finalHealthCheckStep = (layout: GateLayout, phase: string, needs: string[], skip = ''): Step =>
  step({ action: 'verify-health', host: layout.first.name, phase, needs, ...waiting(layout, [], skip) });
