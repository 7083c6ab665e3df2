import { expect, test } from 'vitest';
import { findVipLink } from './vip-link';

const addresses = [
  { interface: 'cluster0', address: '192.0.2.100', prefix: 32 },
  { interface: 'wide0', address: '192.0.9.11', prefix: 16 },
  { interface: 'users0', address: '192.0.2.11', prefix: 24 },
  { interface: 'cluster0', address: '10.0.1.11', prefix: 24 },
  { interface: 'cluster0', address: '10.0.0.11', prefix: 24 },
];

test.each([
  ['in the cluster’s subnet', '10.0.0.100', '', 'cluster0 10.0.0.11'],
  ['in a second subnet of the cluster’s interface', '10.0.1.100', '', 'cluster0 10.0.0.11'],
  ['that is now on the wrong interface', '192.0.2.100', '', 'users0 192.0.2.11'],
  ['with a configured interface', '192.0.2.100', 'wide0', 'wide0 192.0.9.11'],
  ['outside the configured interface’s subnet', '192.0.2.100', 'cluster0', null],
  ['outside all subnets', '203.0.113.1', '', null],
])('chooses the link for a virtual IP %s', (_title, address, name, expected) => {
  const link = findVipLink({ address, interface: name }, '10.0.0.11', addresses);
  expect(link && `${link.interface} ${link.address}`).toBe(expected);
});
