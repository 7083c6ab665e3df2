import { describe, expect, it } from 'vitest';
import { samplePlan, withRainbond } from '@/lib/plan/samples';
import type { Plan, PlanHost } from '@/lib/plan/schema';
import type { PreRemovalState } from './inspect';
import { notesOf, refusalFromClusterState, risksOf } from './judge';
import { refusedByPlan } from './refused-by-plan';

const plan = samplePlan();
const [host] = plan.hosts as [PlanHost];
const names = plan.hosts.map(({ name }) => name);
const well = Object.fromEntries(names.map((name) => [name, true]));
const empty = { cpu: 0, memory: 0 };
const look = (change: Partial<PreRemovalState> = {}): PreRemovalState => ({
  ...{
    nodes: well,
    etcd: well,
    members: {},
    alone: [],
    held: [],
    local: [],
    volumes: [],
    room: { asked: empty, free: empty },
  },
  ...change,
});

describe('refusedByPlan', () => {
  const keeping = (role: PlanHost['roles'][number]) => (changed: Plan) => {
    withRainbond(changed);
    for (const each of changed.hosts.slice(1)) each.roles = each.roles.filter((one) => one !== role);
  };
  it.each<{ code: string | null; change: (plan: Plan) => void }>([
    { code: null, change: () => {} },
    { code: 'last-control-plane', change: keeping('control-plane') },
    { code: 'last-gateway', change: keeping('gateway') },
    { code: 'last-build', change: keeping('build') },
    {
      code: 'console-here',
      change: (changed) => {
        changed.slipway.host = host.name;
      },
    },
    {
      code: 'services',
      change: (changed) => {
        changed.hosts[0]?.roles.push('nfs-primary');
      },
    },
    {
      code: 'is-endpoint',
      change: (changed) => {
        changed.entry.api = { kind: 'host' };
      },
    },
    {
      code: 'is-entry',
      change: (changed) => {
        withRainbond(changed);
        changed.entry.application = { kind: 'none' };
      },
    },
  ])('checking a removal against the plan returns the refusal code $code', ({ code, change }) => {
    expect(refusedByPlan(samplePlan(change), host.name)?.code ?? null).toBe(code);
  });

  it('requires a host that is in the plan', () => {
    expect(refusedByPlan(plan, '')?.code).toBe('no-host');
    expect(refusedByPlan(plan, 'node-99')?.code).toBe('no-such-host');
  });
});

describe('refusedNow', () => {
  const without = (...away: string[]) => ({ ...well, ...Object.fromEntries(away.map((name) => [name, false])) });
  const [first = '', second = '', third = ''] = names;
  const codes = (gone: boolean, away: string[], reached: string, among = plan) =>
    refusalFromClusterState(among, host, gone, look({ nodes: without(...away), etcd: without(...away) }), reached).map(
      ({ code }) => code,
    );

  it('allows removal only if the remaining hosts have quorum', () => {
    expect(codes(false, [], '')).toEqual([]);
    expect(codes(true, [first], 'unreachable')).toEqual([]);
    expect(codes(false, [second], '')).toEqual(['majority']);
    expect(codes(true, [first, third], 'timeout')).toEqual(['no-quorum']);
  });

  it('allows removing one of two control planes only if both are healthy', () => {
    const two = samplePlan((changed) => {
      changed.hosts.pop();
    });
    const { [third]: _, ...both } = well;
    const pair = (nodes: PreRemovalState['nodes'], gone: boolean) =>
      refusalFromClusterState(two, host, gone, look({ nodes, etcd: nodes }), gone ? 'timeout' : '').map(
        ({ code }) => code,
      );
    expect(pair(both, false)).toEqual([]);
    expect(pair({ ...both, [first]: false }, true)).toEqual(['no-quorum']);
  });

  it('allows removing lost control planes after etcd was restored without them', () => {
    const left = { [third]: true };
    expect(refusalFromClusterState(plan, host, true, look({ nodes: left, etcd: left }), 'timeout')).toEqual([]);
  });

  it('refuses a reachable host marked as lost, and an unreachable host not marked as lost', () => {
    expect(codes(true, [first], '')).toEqual(['still-there']);
    expect(codes(true, [], 'timeout')).toEqual(['still-there']);
    expect(codes(false, [first], 'timeout')).toContain('unreachable');
  });
});

describe('removing a MySQL group member', () => {
  const withGroup = (members: number) =>
    samplePlan((changed) => {
      changed.database = { kind: 'mysql-group', port: 3306 };
      for (const each of changed.hosts.slice(0, members)) each.roles.push('mysql');
    });
  const whole = withGroup(3);
  const [member = host] = whole.hosts;
  const [first = '', second = '', third = ''] = names;
  const against = (ready: string[]) =>
    refusalFromClusterState(whole, member, false, look({ members: { 'slipway-database/mysql': ready } }), '');

  it('allows removing a MySQL member from a group of three, but not from a group of two', () => {
    expect(refusedByPlan(whole, first)).toBeNull();
    expect(refusedByPlan(withGroup(2), first)).toMatchObject({ code: 'group-short', values: { found: 2, needed: 3 } });
  });

  it('allows removing a lost MySQL member from a group of two unless it has the last copy', () => {
    expect(refusedByPlan(withGroup(2), first, true)).toBeNull();
    expect(refusedByPlan(withGroup(1), first, true)).toMatchObject({ code: 'group-short' });
  });

  it('refuses to remove a MySQL member that is needed for quorum', () => {
    expect(against(names)).toEqual([]);
    expect(against([first, second])).toMatchObject([{ code: 'group-ill', values: { hosts: third } }]);
    expect(against([second])).toEqual([]);
  });

  it('reports removing a MySQL member as a risk unless its host is already lost', () => {
    const risks = (gone: boolean) => risksOf(whole, member, gone, look()).map(({ text }) => text);
    expect(risks(false)).toContain('risk.group');
    expect(risks(true)).toEqual([]);
    expect(notesOf(whole, member, true, look(), [])).toMatchObject([{ text: 'note.group' }]);
  });
});

it('the review notes when fewer hosts remain than the volume replica count', () => {
  const notes = (replicas: number) =>
    notesOf({ ...plan, storage: { kind: 'longhorn', replicas, storageClass: 'longhorn' } }, host, false, look(), []);
  expect(notes(3)).toEqual([{ text: 'note.copies', values: { copies: 3, left: 2 } }]);
  expect(notes(2)).toEqual([]);
});

it('a Ceph host can be removed only if other hosts have replicas', () => {
  const withCeph = (copies: number) =>
    samplePlan((changed) => {
      changed.storage = { kind: 'ceph', copies, storageClass: 'ceph', mounter: 'kernel' };
      for (const each of changed.hosts) each.roles.push('ceph');
    });
  expect(refusedByPlan(withCeph(3), host.name)).toBeNull();
  expect(refusedByPlan(withCeph(1), host.name)).toMatchObject({ code: 'services' });
});

describe('host removal risks', () => {
  const texts = (change: Partial<PreRemovalState>, gone = false, of = plan) =>
    risksOf(of, host, gone, look(change)).map(({ text }) => text);
  const held = (why: 'now' | 'never') => ({ pod: 'a/b', budget: 'c', why, healthy: 1, needed: 1 });

  it('reports losses as risks, and a temporarily blocking disruption budget as a note', () => {
    const worker = samplePlan((changed) => {
      for (const each of changed.hosts.slice(0, 1)) each.roles = ['worker'];
    });
    const leaving = worker.hosts[0] ?? host;
    const of = (change: Partial<PreRemovalState>) =>
      risksOf(worker, leaving, false, look(change)).map(({ text }) => text);
    expect(of({})).toEqual([]);
    expect(of({ alone: ['a/b'] })).toEqual(['risk.alone']);
    expect(of({ held: [held('now')] })).toEqual([]);
    expect(of({ held: [held('never')] })).toEqual(['risk.stuck']);
    expect(of({ volumes: [{ name: 'v', claim: '', bytes: 1 }] })).toEqual(['risk.volumes']);
    expect(of({ room: { asked: { cpu: 2, memory: 1 }, free: { cpu: 1, memory: 9 } } })).toEqual(['risk.room']);
    const notes = notesOf(worker, leaving, false, look({ held: [held('now')] }), []);
    expect(notes.map(({ text }) => text)).toEqual(['held.now']);
  });

  it('reports reduced fault tolerance when removing a control plane that is not already lost', () => {
    expect(texts({})).toEqual(['risk.spare']);
    expect(texts({}, true)).toEqual([]);
  });
});
