import { traitsOf } from '@/lib/modules/of-plan';
import { hostsWithRole, type Plan } from '@/lib/plan/schema';
import { delegatedHostStep, type RollingTarget } from '@/lib/runbook/rolling/in-turn';
import type { Step } from '@/lib/runbook/runbook';
import { recheckWithRetry } from '@/lib/runbook/step';
import { scriptFile } from '@/lib/text/script-file';

/** The database's maintenance functions; null unless the host has a member that another one can replace as primary. */
function functionsOf(plan: Plan, { host }: RollingTarget): string | null {
  const { maintenance } = traitsOf('database', plan.database.kind);
  const replaceable = host.roles.includes('mysql') && hostsWithRole(plan, 'mysql').length > 1;
  return maintenance && replaceable ? scriptFile(maintenance, { node: host.name }) : null;
}

export function demoteDatabaseSteps(plan: Plan, turn: RollingTarget): Step[] {
  const functions = functionsOf(plan, turn);
  if (!functions) return [];
  return [
    delegatedHostStep(turn, {
      action: 'demote-mysql',
      observe: 'exit 1',
      act: `${functions}\ndemote`,
      verify: `${functions}\n${recheckWithRetry('demoted')}`,
      estimateSeconds: 5,
    }),
  ];
}

export function restoreDatabaseWeightSteps(plan: Plan, turn: RollingTarget): Step[] {
  const functions = functionsOf(plan, turn);
  if (!functions) return [];
  return [
    delegatedHostStep(turn, {
      action: 'restore-mysql-weight',
      observe: 'exit 1',
      act: `${functions}\nwait_for 540 "MySQL on $node" restore_weight`,
      verify: `${functions}\n${recheckWithRetry('weight_restored')}`,
      estimateSeconds: 2,
    }),
  ];
}
