import { schedulable } from '@/lib/plan/availability/holders';
import { failoverOf } from '@/lib/plan/rainbond/rainbond-failover';
import { appliedManifest } from '../../applied';
import { disruptionBudget, preferOtherHosts } from '../../replicas';
import type { Step } from '../../runbook';
import { stepId } from '../../step';
import type { ComponentFields } from '../chart/component-fields';
import { clusterStep } from '../cluster-step';
import { consoleCanSpread } from '../console/console';
import { namespace } from '../names';
import type { RainbondTarget } from '../target';

const operator = 'rainbond-operator';
const podsOf = (name: string) => ({ label: 'name', value: name });

export const operatorAffinity = preferOtherHosts(podsOf(operator));

/** The operator passes `spec.affinity` on to the pods, and sets none itself. */
export const spreadComponents = ({ plan }: RainbondTarget): ComponentFields =>
  Object.fromEntries(
    (failoverOf(plan)?.replicated ?? []).map((name) => [name, { affinity: preferOtherHosts(podsOf(name)) }]),
  );

/** Skips replicas that can't move to another host, since their budget would block `kubectl drain` indefinitely. */
export function rainbondBudgets(target: RainbondTarget): Step | null {
  const failover = failoverOf(target.plan);
  if (!failover || schedulable(target.plan).length < 2) return null;
  const movable = failover.replicated.filter((name) => consoleCanSpread(target) || !failover.onVolume.includes(name));
  const budgets = [operator, ...movable].map((name) => disruptionBudget({ namespace, name, ...podsOf(name) }));
  const { files, check, apply } = appliedManifest('rainbond-budgets', budgets);
  return clusterStep(target, {
    action: 'rainbond-budgets',
    phase: 'rainbond',
    needs: [stepId('rainbond-namespace', { name: target.runner.host })],
    files,
    observe: check,
    act: apply,
    verify: `${check}\necho 'A drain evicts one replica of each component at a time'`,
    estimateSeconds: 1,
  });
}
