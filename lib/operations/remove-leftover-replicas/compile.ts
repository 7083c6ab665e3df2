import type { Leftover } from '@/lib/modules/storage/longhorn/leftovers';
import type { Plan, PlanHost } from '@/lib/plan/schema';
import type { Runbook } from '@/lib/runbook/runbook';
import { waitFor } from '@/lib/runbook/step';
import { scriptFile } from '@/lib/text/script-file';
import { singleStep } from '../single-step';

/** @param host runs kubectl */
export function compileLeftoverRemoval(
  plan: Plan,
  host: PlanHost,
  chosen: Omit<Leftover, 'host' | 'claim'>[],
): Runbook {
  const leftovers = chosen
    .map(({ resource, name, volume, directory, verdict }) => [resource, name, volume, directory, verdict].join('/'))
    .join(' ');
  const functions = scriptFile('lib/operations/remove-leftover-replicas/remove.sh', { leftovers });
  return singleStep(plan, host, 'remove-leftover-replicas', {
    act: `${functions}\nremove_leftovers`,
    verify: `${functions}\n${waitFor}\nwait_for 600 'Longhorn to delete the files' leftovers_removed`,
    deadlineSeconds: { act: 120 + 30 * chosen.length, verify: 660 },
    estimateSeconds: 5 + 2 * chosen.length,
  });
}
