import { expect, test } from 'vitest';
import { sameSubnet } from '@/lib/plan/network/vip-link';
import { evaluateIpCollision, evaluateVipAvailability } from './address';
import { healthy, macOf, states } from './testing';

test('ip.collision: passes without an ARP reply and reports another MAC address', () => {
  const readings = healthy();
  expect(states(evaluateIpCollision(readings))).toEqual(['passed', 'passed', 'passed']);
  readings.measured[0]?.arp.set('own', { state: 'heard', macs: ['52:54:00:aa:aa:aa'] });
  expect(evaluateIpCollision(readings)[0]).toMatchObject({
    severity: 'block',
    values: { mac: '52:54:00:aa:aa:aa', owned: 'no', address: '10.0.0.11' },
  });
});

test('ip.collision: names the plan host that owns the MAC address', () => {
  const readings = healthy();
  readings.measured[0]?.arp.set('own', { state: 'heard', macs: [macOf(2)] });
  expect(evaluateIpCollision(readings)[0]).toMatchObject({
    values: { owner: readings.plan.hosts[2]?.name, owned: 'yes' },
  });
});

test('ip.collision: is not run if the address is missing or the interface has no ARP', () => {
  const readings = healthy();
  readings.measured[0]?.addresses.splice(0);
  readings.measured[1]?.arp.set('own', { state: 'no-arp', macs: [] });
  readings.measured[2]?.arp.delete('own');
  expect(evaluateIpCollision(readings).map((one) => one.state === 'not-run' && one.reason)).toEqual([
    'depends',
    'unsupported',
    'unreadable',
  ]);
});

test('vip.free: reports an ARP reply or a locally assigned VIP', () => {
  const readings = healthy();
  expect(states(evaluateVipAvailability(readings))).toEqual(['passed', 'passed', 'passed']);
  readings.measured[0]?.arp.set('api', { state: 'heard', macs: [macOf(1)] });
  readings.measured[1]?.addresses.push({ nic: 'eth0', address: '10.0.0.100', prefix: 32 });
  const outcomes = evaluateVipAvailability(readings);
  expect(states(outcomes)).toEqual(['block', 'block', 'passed']);
  expect(outcomes[0]).toMatchObject({ values: { address: '10.0.0.100', owner: readings.plan.hosts[1]?.name } });
});

test('vip.free: passes on all hosts if this plan’s install assigned the VIP', () => {
  const readings = { ...healthy(), own: new Set([1]) };
  readings.measured[0]?.arp.set('api', { state: 'heard', macs: [macOf(1)] });
  readings.measured[1]?.addresses.push({ nic: 'eth0', address: '10.0.0.100', prefix: 32 });
  const outcomes = evaluateVipAvailability(readings);
  expect(states(outcomes)).toEqual(['passed', 'passed', 'passed']);
  expect(outcomes.map((one) => 'values' in one && one.values.by)).toEqual(['plan', 'plan', 'other']);
  expect(outcomes[0]).toMatchObject({ values: { owner: readings.plan.hosts[1]?.name } });
});

test('vip.free: reports unexpected or duplicate VIP holders after an install', () => {
  const heldBy = (holder: number, own: number[], macs: string[]) => {
    const readings = { ...healthy(), own: new Set(own) };
    readings.measured[0]?.arp.set('api', { state: 'heard', macs });
    readings.measured[holder]?.addresses.push({ nic: 'eth0', address: '10.0.0.100', prefix: 32 });
    return readings;
  };
  const foreign = evaluateVipAvailability(heldBy(1, [0, 1, 2], [macOf(1), '52:54:00:aa:aa:aa']));
  expect(states(foreign)).toEqual(['block', 'passed', 'passed']);
  expect(foreign[0]).toMatchObject({ values: { mac: '52:54:00:aa:aa:aa', owned: 'no', by: 'other' } });
  expect(states(evaluateVipAvailability(heldBy(1, [0, 2], [macOf(1)])))).toEqual(['block', 'block', 'passed']);
  const both = heldBy(1, [0, 1, 2], [macOf(1)]);
  both.measured[2]?.addresses.push({ nic: 'eth0', address: '10.0.0.100', prefix: 32 });
  expect(states(evaluateVipAvailability(both))).toEqual(['block', 'block', 'block']);
});

test('vip.free: is not run for a VIP outside the subnet', () => {
  const readings = healthy();
  for (const one of readings.measured)
    one.addresses[0] = { nic: 'eth0', address: one.addresses[0]?.address ?? '', prefix: 26 };
  expect(evaluateVipAvailability(readings)[0]).toMatchObject({
    state: 'not-run',
    reason: 'unsupported',
    values: { what: 'vipSubnet' },
  });
});

test('compares subnets by prefix length', () => {
  expect(sameSubnet('10.0.0.1', '10.0.0.62', 26)).toBe(true);
  expect(sameSubnet('10.0.0.1', '10.0.0.64', 26)).toBe(false);
  expect(sameSubnet('192.168.0.1', '10.0.0.64', 0)).toBe(true);
});
