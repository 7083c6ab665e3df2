import { expect, it } from 'vitest';
import type { NodeView } from '@/lib/cluster/view';
import { samplePlan } from '@/lib/plan/samples';
import { nodeRows } from './node-rows';

const plan = samplePlan((each) => each.hosts[1]?.roles.push('nfs-primary'));
const node = (name: string) => ({ name, address: '10.9.9.9' }) as NodeView;

it('matches hosts to nodes, including hosts without a node and nodes outside the plan', () => {
  const rows = nodeRows(plan, [node('node-9'), node('node-1')]);
  expect(rows.map((row) => [row.name, row.node !== null])).toEqual([
    ['node-1', true],
    ['node-2', false],
    ['node-3', false],
    ['node-9', true],
  ]);
  expect(rows[3]).toMatchObject({ address: '10.9.9.9', roles: [] });
});

it('marks a service role that only one host has', () => {
  expect(nodeRows(plan, [])[1]?.only).toEqual(['nfs-primary']);
});
