import { expect, test } from 'vitest';
import { htmlOf } from '@/components/ui/testing';
import { capabilityStatus } from '@/lib/cluster/now/capability-status';
import type { NodeView } from '@/lib/cluster/view';
import { samplePlan } from '@/lib/plan/samples';
import { MysqlNotice } from './mysql-notice';

const plan = samplePlan(({ hosts }) => {
  for (const host of hosts) host.roles.push('mysql');
});
const nodes = ['node-1', 'node-2'].map((name) => ({ name, ready: 'ready' }) as NodeView);
const notice = (key: string, mayStart = true) =>
  htmlOf(
    <MysqlNotice
      planId="p"
      {...{ plan, mayStart }}
      view={{ nodes, capabilities: [capabilityStatus('database', [], 'down', key)] }}
    />,
  );

test('the MySQL notice names the missing host and offers recovery to authorized users', async () => {
  expect(await notice('mysqlNoMajority')).toMatch(/waiting for node-3,.*href="\/plans\/p\/operations\/recover-mysql"/s);
  expect(await notice('mysqlNoMajority', false)).not.toContain('href=');
  expect(await notice('componentMissing')).toBe('');
});
