import { restoreVipPrioritySteps } from '@/lib/modules/entry/keepalived/maintenance';
import type { Layout } from '@/lib/runbook/context';
import { finalHealthCheckStep } from '@/lib/runbook/rolling/health-gate';
import { delegatedHostStep } from '@/lib/runbook/rolling/in-turn';
import type { Runbook } from '@/lib/runbook/runbook';
import { recheckWithRetry } from '@/lib/runbook/step';
import { scriptFile } from '@/lib/text/script-file';
import { restoreDatabaseWeightSteps } from '../enter-maintenance/database';
import { hostRunbook, rollingTargetOf } from '../host-runbook';

const kind = 'end-maintenance';

/**
 * @param out hosts that stay unhealthy or in maintenance, in which case the cluster can't become healthy
 * @param unreachable whether Slipway can't log in to the host
 */
export function compileMaintenanceEnd(layout: Layout, name: string, out: string[], unreachable = false): Runbook {
  const turn = rollingTargetOf(layout, kind, name, out);
  const functions = scriptFile('lib/operations/enter-maintenance/cordon.sh', { node: name });
  // `hostsInMaintenance` reads this step's ID.
  const release = delegatedHostStep(turn, {
    action: kind,
    observe: `${functions}\nreleased > /dev/null || exit 1`,
    act: `${functions}\nwait_for 60 'the node to be uncordoned' release`,
    verify: `${functions}\n${recheckWithRetry('released')}`,
    estimateSeconds: 2,
  });
  // Maintenance ends first: if a later step fails, the repair may need an install.
  return hostRunbook(layout, kind, [
    release,
    ...(unreachable ? [] : restoreVipPrioritySteps(layout, turn)),
    ...(out.includes(name) ? [] : restoreDatabaseWeightSteps(layout.plan, turn)),
    ...(out.length > 0 ? [] : [finalHealthCheckStep(layout, kind, [])]),
  ]);
}
