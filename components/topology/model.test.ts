import { describe, expect, it } from 'vitest';
import { addDomain, withoutDomains } from '@/lib/plan/edits/domains';
import { addHost, placeSlipway } from '@/lib/plan/edits/hosts';
import { addService } from '@/lib/plan/edits/services';
import { setRole } from '@/lib/plan/edits/set-role';
import { newPlan } from '@/lib/plan/new-plan';
import { databaseSchema, type Plan, registrySchema } from '@/lib/plan/schema';
import { topologyOf } from './model';

function three(): Plan {
  const plan = withoutDomains(newPlan('demo', 'three-hosts', () => 0));
  plan.hosts.forEach((host, index) => {
    host.address = `10.0.0.1${index + 1}`;
  });
  return plan;
}

const ids = (plan: Plan) => topologyOf(plan).nodes.map((node) => node.id);

describe('topologyOf', () => {
  it('includes clients, Slipway, the virtual IP and every host', () => {
    expect(ids(three())).toEqual(['clients', 'console', 'entry:api', 'host:0', 'host:1', 'host:2']);
  });

  it('routes traffic to the host with the virtual IP and marks the others as standby', () => {
    const edges = topologyOf(three()).edges.filter((edge) => edge.from === 'entry:api');
    expect(edges.map((edge) => [edge.to, edge.kind, edge.label])).toEqual([
      ['host:0', 'traffic', 'activeApi'],
      ['host:1', 'standby', null],
      ['host:2', 'standby', 'standby'],
    ]);
  });

  it('sends traffic to all hosts behind a load balancer', () => {
    const plan = three();
    plan.entry.api = { kind: 'load-balancer', address: '10.0.0.9', port: 6443, declared: '' };
    const edges = topologyOf(plan).edges.filter((edge) => edge.from === 'entry:api');
    expect(edges.map((edge) => edge.kind)).toEqual(['traffic', 'traffic', 'traffic']);
  });

  it('connects clients to the first control plane when there is no entry point', () => {
    const plan = newPlan('one', 'one-host');
    expect(topologyOf(plan).edges.find((edge) => edge.from === 'clients')?.to).toBe('host:0');
  });

  it('computes a quorum of 2 for 3 etcd members', () => {
    expect(topologyOf(three()).etcd).toEqual({ members: ['host:0', 'host:1', 'host:2'], quorum: 2, alive: 3 });
  });

  it('marks roles that only one host has, except in a single-host plan', () => {
    const plan = three();
    for (const host of plan.hosts.slice(1)) host.roles = host.roles.filter((role) => role !== 'build');
    const lone = topologyOf(plan).nodes.flatMap((node) => (node.kind === 'host' ? [node.lone] : []));
    expect(lone).toEqual([['build'], [], []]);
    const single = topologyOf(newPlan('one', 'one-host')).nodes.find((node) => node.kind === 'host');
    expect(single?.kind === 'host' && single.lone).toEqual([]);
  });

  it('groups hosts by failure domain inside the network', () => {
    const plan = three();
    plan.hosts.forEach((host, index) => {
      host.failureDomain = index < 2 ? 'rack A' : '';
    });
    const { groups, nodes } = topologyOf(plan);
    expect(groups.map((group) => [group.id, group.name, group.hosts])).toEqual([
      ['network', '10.0.0.0/24', 3],
      ['domain:rack A', 'rack A', 2],
    ]);
    expect(nodes.flatMap((node) => (node.kind === 'host' ? [node.group] : []))).toEqual([
      'domain:rack A',
      'domain:rack A',
      'network',
    ]);
  });

  it('includes empty failure domains, in plan order', () => {
    const plan = addDomain(addDomain(three(), { name: 'B', kind: 'rack' }), { name: 'A', kind: 'room' });
    for (const host of plan.hosts) host.failureDomain = 'A';
    const domains = topologyOf(plan).groups.filter((group) => group.kind === 'domain');
    expect(domains.map(({ name, domain, hosts }) => [name, domain, hosts])).toEqual([
      ['B', 'rack', 0],
      ['A', 'room', 3],
    ]);
  });

  it('draws a database node with its port only for an external database', () => {
    const plan = three();
    expect(ids(plan)).not.toContain('service:database');
    plan.database = databaseSchema.parse({ kind: 'external', host: '10.0.0.50', port: 3307 });
    expect(ids(plan)).toContain('service:database');
    expect(topologyOf(plan).edges.find((edge) => edge.to === 'service:database')?.ports).toBe('3307');
  });

  it('distinguishes a single server from an active/standby pair', () => {
    const one = addService(three(), 'storage/nfs-server', { places: 1 });
    const edges = (plan: Plan) =>
      topologyOf(plan)
        .edges.filter((edge) => edge.to === 'service:storage')
        .map(({ from, kind, label, host }) => [from, kind, label, host]);
    expect(edges(one)).toEqual([
      ['network', 'uses', 'mount', ''],
      ['host:1', 'only', 'served', 'node-2'],
    ]);
    expect(edges(setRole(one, 2, 'nfs-secondary', true)).slice(1)).toEqual([
      ['host:1', 'serves', 'served', 'node-2'],
      ['host:2', 'standby', 'served', 'node-3'],
    ]);
  });

  it('does not mark an NFS server with a standby as a single point of failure', () => {
    const plan = setRole(addService(three(), 'storage/nfs-server', { places: 1 }), 2, 'nfs-secondary', true);
    const lone = topologyOf(plan).nodes.flatMap((node) => (node.kind === 'host' ? node.lone : []));
    expect(lone).toEqual([]);
  });

  it('lists Ceph’s hosts without drawing an edge from each', () => {
    const { edges, nodes } = topologyOf(addService(three(), 'storage/ceph'));
    expect(edges.filter((edge) => edge.to === 'service:storage').map(({ kind }) => kind)).toEqual(['uses']);
    expect(nodes.find((node) => node.kind === 'service')).toMatchObject({ servers: ['host:0', 'host:1', 'host:2'] });
  });

  it('reads the registry port from its URL, defaulting to the scheme’s port', () => {
    const ports = (address: string, scheme: 'http' | 'https') => {
      const plan = three();
      plan.registry = registrySchema.parse({ kind: 'external', address, scheme });
      return topologyOf(plan).edges.find((edge) => edge.to === 'service:registry')?.ports;
    };
    expect([ports('hub:5000', 'https'), ports('hub', 'https'), ports('hub', 'http')]).toEqual(['5000', '443', '80']);
  });

  it('connects kubelets to the API entry on the load balancer’s port', () => {
    const plan = three();
    plan.entry.api = { kind: 'load-balancer', address: '10.0.0.9', port: 8443, declared: '' };
    expect(topologyOf(plan).edges.find(({ id }) => id === 'kubelets')).toMatchObject({
      from: 'network',
      to: 'entry:api',
      ports: '8443',
    });
  });

  it('draws Slipway on the host that runs it instead of as a separate node', () => {
    const { nodes, edges } = topologyOf(placeSlipway(three(), 1));
    expect(nodes.map((node) => node.id)).not.toContain('console');
    expect(edges.map((edge) => edge.kind)).not.toContain('control');
    expect(nodes.flatMap((node) => (node.kind === 'host' ? [node.slipway] : []))).toEqual([false, true, false]);
  });

  it('uses compact cards above 60 hosts', () => {
    let plan = three();
    while (plan.hosts.length < 60) plan = addHost(plan);
    expect([topologyOf(plan).compact, topologyOf(addHost(plan)).compact]).toEqual([false, true]);
  });

  it('handles an empty plan', () => {
    const { nodes, groups } = topologyOf(newPlan('x', 'empty', () => 0));
    expect(nodes.map((node) => node.id)).toEqual(['clients', 'console', 'entry:api']);
    expect(groups).toEqual([]);
  });
});

it('labels client edges with only the ports that the firewall allows', () => {
  const plan = newPlan('demo', 'rainbond-three-hosts', () => 0);
  const labels = (of: Plan) =>
    topologyOf(of)
      .edges.filter(({ from }) => from === 'clients')
      .map(({ label, ports, adminPorts }) => [label, ports, adminPorts]);
  expect(labels(plan)).toEqual([
    ['admins', '', '6443'],
    ['clientsAndAdmins', '80, 443', '6060, 7070, 8443'],
  ]);
  expect(labels({ ...plan, adminNetworks: undefined })).toEqual([
    ['clients', '6443', ''],
    ['clients', '80, 443, 6060, 7070, 8443', ''],
  ]);
});
