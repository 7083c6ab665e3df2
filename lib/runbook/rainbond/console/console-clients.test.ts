import { expect, test } from 'vitest';
import { admits } from '@/lib/plan/network/admin-networks';
import { sampleFactsOf, samplePlan } from '@/lib/plan/samples';
import type { Plan } from '@/lib/plan/schema';
import { targetOf } from '../testing';
import { consoleClientsOf } from './console-clients';

function admitted(adminNetworks: string[], addresses: string[], application?: Plan['entry']['application']) {
  const plan = samplePlan((each) => {
    each.adminNetworks = adminNetworks;
    each.entry.application = application ?? Object.assign(each.entry.application, { address: '10.0.0.101' });
  }, 'rainbond-three-hosts');
  const facts = sampleFactsOf(plan, (host) => {
    host.addresses.push({ interface: 'eth1', address: '10.7.0.2', prefix: 24, family: 'inet' });
  });
  const clients = consoleClientsOf({ ...targetOf(plan), facts });
  return addresses.filter((address) => admits(clients, address));
}

const cluster = [
  '10.0.0.11',
  '10.0.0.13',
  '10.7.0.2',
  '10.0.0.100',
  '10.0.0.101',
  '10.244.1.0',
  '10.244.2.7',
  '10.96.0.1',
];

test.each([['host-subnets'], ['10.0.0.0/8'], ['0.0.0.0/0'], ['10.0.0.14', '10.244.2.0/24', ...cluster]])(
  'admin networks with %s allow administrators but exclude hosts, virtual IPs and pods',
  (...networks) => {
    expect(admitted(networks, ['10.0.0.14', ...cluster])).toEqual(['10.0.0.14']);
  },
);

test('allows only loopback and the configured IPv6 admin networks', () => {
  expect(admitted(['fd00::/64'], ['127.0.0.1', 'fd00::5', 'fd01::5', '10.0.0.14'])).toEqual(['127.0.0.1', 'fd00::5']);
});

test('allows a load balancer only when its address is listed explicitly', () => {
  const balancer = { kind: 'load-balancer', address: '10.0.0.5', declared: '' } as const;
  expect(admitted(['host-subnets'], ['10.0.0.5'], balancer)).toEqual([]);
  expect(admitted(['10.0.0.5'], ['10.0.0.5'], balancer)).toEqual(['10.0.0.5']);
});
