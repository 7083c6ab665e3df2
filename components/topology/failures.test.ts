import { describe, expect, it } from 'vitest';
import { moveToDomain, withoutDomains } from '@/lib/plan/edits/domains';
import { addService } from '@/lib/plan/edits/services';
import { newPlan } from '@/lib/plan/new-plan';
import type { Plan } from '@/lib/plan/schema';
import { withStates } from './failures';
import { topologyOf } from './model';
import type { NodeStates } from './node-state';

const three = () => withoutDomains(newPlan('demo', 'three-hosts', () => 0));
const failed = { state: 'failed', mode: 'powered-off' } as const;
const afterFailures = (plan: Plan, states: NodeStates) => withStates(topologyOf(plan), states);
const lines = (plan: Plan, states: NodeStates, from: string) =>
  afterFailures(plan, states)
    .edges.filter((edge) => edge.from === from)
    .map(({ to, kind, label, cut }) => [to, kind, label, cut ? 'cut' : 'whole']);
const holder = (plan: Plan, states: NodeStates) =>
  afterFailures(plan, states).nodes.flatMap((node) => (node.kind === 'entry' ? [node.holder] : []));

describe('withStates', () => {
  it('leaves the topology unchanged when nothing has failed', () => {
    const topology = topologyOf(three());
    expect(withStates(topology, {})).toBe(topology);
  });

  it('disconnects a failed standby host without moving the virtual IP', () => {
    const states = { 'host:1': failed };
    expect(lines(three(), states, 'entry:api')).toEqual([
      ['host:0', 'traffic', 'activeApi', 'whole'],
      ['host:1', 'standby', null, 'cut'],
      ['host:2', 'standby', 'standby', 'whole'],
    ]);
    expect(holder(three(), states)).toEqual(['node-1']);
  });

  it('moves the virtual IP to the next healthy host', () => {
    const states = { 'host:0': failed, 'host:1': failed };
    expect(lines(three(), states, 'entry:api')).toEqual([
      ['host:0', 'traffic', null, 'cut'],
      ['host:1', 'standby', null, 'cut'],
      ['host:2', 'traffic', 'activeApi', 'whole'],
    ]);
    expect(holder(three(), states)).toEqual(['node-3']);
  });

  it('unassigns the virtual IP and disconnects the kubelets when all control planes are down', () => {
    const states = { 'host:0': failed, 'host:1': failed, 'host:2': failed };
    expect(holder(three(), states)).toEqual(['']);
    expect(afterFailures(three(), states).edges.find(({ id }) => id === 'kubelets')?.cut).toBe(true);
    expect(afterFailures(three(), { 'host:0': failed }).edges.find(({ id }) => id === 'kubelets')?.cut).toBe(false);
  });

  it('shows the virtual IP on the host where it was observed, if any', () => {
    const kinds = (seen: string | null) =>
      lines(three(), { 'entry:api': { state: 'up', holder: seen } }, 'entry:api').map(([, kind]) => kind);
    expect(kinds('node-2')).toEqual(['standby', 'traffic', 'standby']);
    expect(kinds(null)).toEqual(['standby', 'standby', 'standby']);
  });

  it('counts the remaining etcd members', () => {
    expect(afterFailures(three(), { 'host:1': failed }).etcd).toMatchObject({ alive: 2, quorum: 2 });
  });

  it('hosts without an explicit state inherit the failure of their domain', () => {
    const plan = moveToDomain(three(), new Set([0, 1]), 'A');
    const topology = afterFailures(plan, { 'domain:A': failed, 'host:1': { state: 'degraded', text: 'on a battery' } });
    expect(topology.nodes.flatMap((node) => (node.kind === 'host' ? [node.state?.state ?? null] : []))).toEqual([
      'failed',
      'degraded',
      null,
    ]);
    expect(topology.groups.map(({ id, failed: count, hosts }) => [id, count, hosts])).toEqual([
      ['network', 1, 3],
      ['domain:A', 1, 2],
    ]);
  });

  it('disconnects a service when its only server fails', () => {
    const plan = addService(three(), 'storage/nfs-server', { places: 1 });
    const states: NodeStates = {
      'host:1': { state: 'failed', mode: 'lost' },
      'service:storage': { state: 'lost', text: 'no copy: 4 volumes lost' },
      'uses:service:storage': { state: 'down', text: 'mounts hang' },
    };
    const edges = afterFailures(plan, states).edges.filter((edge) => edge.to === 'service:storage');
    expect(edges.map(({ kind, label, cut, text }) => [kind, label, cut, text])).toEqual([
      ['uses', 'mount', true, 'mounts hang'],
      ['only', 'gone', true, null],
    ]);
  });

  it('keeps a degraded host connected', () => {
    const topology = afterFailures(three(), { 'host:0': { state: 'degraded', text: 'CPU requests 58 → 87%' } });
    expect(topology.edges.some(({ cut }) => cut)).toBe(false);
    expect(topology.nodes.find(({ id }) => id === 'host:0')?.state?.text).toBe('CPU requests 58 → 87%');
  });

  it('disconnects all edges of a failed external load balancer', () => {
    const plan = three();
    plan.entry.api = { kind: 'load-balancer', address: '', port: 6443, declared: '' };
    const cut = afterFailures(plan, { 'entry:api': failed }).edges.filter((edge) => edge.cut);
    expect(cut.map(({ id }) => id)).toEqual([
      'clients:entry:api',
      'entry:api:host:0',
      'entry:api:host:1',
      'entry:api:host:2',
      'kubelets',
    ]);
  });
});
