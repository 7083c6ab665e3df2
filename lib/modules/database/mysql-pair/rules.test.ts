import { describe } from 'vitest';
import { planDbPair } from '@/lib/modules/database/mysql-pair/rules';
import { testRule } from '@/lib/plan/rules/testing';
import type { Plan, ServiceRole } from '@/lib/plan/schema';

describe('plan.db.pair', () => {
  const pair = (...holders: [number, ServiceRole][]) => ({
    plan: (plan: Plan) => {
      plan.database = { kind: 'mysql-pair', replication: 'semi-synchronous' };
      for (const [index, role] of holders) plan.hosts[index]?.roles.push(role);
    },
  });
  const found = (problem: string, count: number, hosts: string[] = []) => ({
    severity: 'block' as const,
    path: 'database.kind',
    hosts,
    values: { problem, found: count },
  });

  testRule(planDbPair, {
    accepted: [
      { title: 'another database' },
      { title: 'a primary and a replica', ...pair([0, 'mysql-primary'], [1, 'mysql-replica']) },
    ],
    rejected: [
      {
        title: 'a primary and two replicas',
        ...pair([0, 'mysql-primary'], [1, 'mysql-replica'], [2, 'mysql-replica']),
        findings: [found('replica', 2, ['node-2', 'node-3'])],
      },
      {
        title: 'no host',
        ...pair(),
        findings: [found('primary', 0), found('replica', 0)],
      },
      {
        title: 'two primaries',
        ...pair([0, 'mysql-primary'], [1, 'mysql-primary'], [2, 'mysql-replica']),
        findings: [found('primary', 2, ['node-1', 'node-2'])],
      },
      {
        title: 'both on one host',
        ...pair([0, 'mysql-primary'], [0, 'mysql-replica']),
        findings: [found('same', 1, ['node-1'])],
      },
    ],
  });
});
