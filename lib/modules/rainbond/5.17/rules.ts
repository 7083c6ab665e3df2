import { z } from 'zod';
import { fix } from '@/lib/plan/fixes/fix';
import { rawValuesOf } from '@/lib/plan/overrides/chart-values';
import { overrideAt } from '@/lib/plan/overrides/override-keys';
import { missingForHa } from '@/lib/plan/rainbond/rainbond-ha';
import { type RuleFinding, rule } from '@/lib/plan/rule';
import type { Plan } from '@/lib/plan/schema';
import { shareKubernetesEtcd } from '../../etcd/built-in/rules';

/** Enables the Rainbond 5.17 chart value `Cluster.enableHA`. */
export const setEnableHa = fix('set-enable-ha', z.strictObject({}), ({ rainbond }) => {
  if (rainbond.kind !== '5.17' || rainbond.enableHA) return false;
  rainbond.enableHA = true;
  return true;
});

function missingFor(plan: Plan): RuleFinding[] {
  return missingForHa(plan).map((problem) => ({
    severity: 'block',
    section: problem,
    path: `${problem}.kind`,
    values: { problem, hosts: plan.hosts.length },
    ...(problem === 'etcd' ? { fix: shareKubernetesEtcd.offer({}) } : {}),
  }));
}

/** The old installer set enableHA only with four or more nodes, so three-node clusters weren't highly available. */
export const planRainbondHa = rule('plan.rainbond.ha', 'rainbond', ({ plan }) => {
  if (plan.rainbond.kind !== '5.17') return [];
  const missing = missingFor(plan);
  if (plan.rainbond.enableHA) return missing;
  if (plan.hosts.length < 3) return [];
  return [
    {
      severity: 'warn',
      path: 'rainbond.enableHA',
      values: { problem: 'off', hosts: plan.hosts.length },
      fix: missing.length === 0 ? setEnableHa.offer({}) : null,
    },
  ];
});

/** The operator starts most components only after it has logged in to the registry, and it refuses an empty login. */
export const planRainbondLogin = rule('plan.rainbond.login', 'registry', ({ plan, installed }) => {
  const { rainbond, registry } = plan;
  if (rainbond.kind !== '5.17' || registry.kind !== 'external' || registry.credential !== '') return [];
  if (overrideAt(rawValuesOf(plan) ?? {}, ['Cluster', 'imageHub', 'password'])) return [];
  // An installed cluster may have been given a login manually, and must stay operable.
  const before = installed?.rainbond.kind === '5.17' ? installed.registry : null;
  const inUse = before?.kind === 'external' && before.credential === '';
  return [{ severity: inUse ? 'warn' : 'block', path: 'registry.credential' }];
});

export default [planRainbondHa, planRainbondLogin];
