import { expect, test } from 'vitest';
import { samplePlan } from '@/lib/plan/samples';
import { healthy, states } from './testing';
import { evaluateVridConflict, parseAdvert } from './vrrp';

const version3 = '313364010064abcd0a000064';
const version2 = '2133c801010100000a0000640000000000000000';
const plan = samplePlan(({ entry }) => {
  if (entry.api.kind === 'keepalived') entry.api.virtualRouterId = 0x33;
});

test('vip.vrid: parses VRRPv2 and VRRPv3 advertisements', () => {
  expect(parseAdvert(version3)).toEqual({ version: 3, vrid: 51, priority: 100, addresses: ['10.0.0.100'] });
  expect(parseAdvert(version2)).toEqual({ version: 2, vrid: 51, priority: 200, addresses: ['10.0.0.100'] });
});

test('vip.vrid: rejects invalid advertisements', () => {
  for (const hex of ['', '31', '4133640100640000', '323364010064abcd0a000064', '31336402', '310064010064abcd0a000064'])
    expect(parseAdvert(hex)).toBeNull();
});

test('vip.vrid: reports only a matching ID, and is not run without a completed capture', () => {
  const readings = healthy(plan);
  readings.measured[0]?.adverts.push({ nic: 'eth0', source: '10.0.0.9', hex: version2 });
  readings.measured[1]?.adverts.push({ nic: 'eth0', source: '10.0.0.9', hex: version3.replace('3133', '3134') });
  readings.measured[2]?.listened.clear();
  const outcomes = evaluateVridConflict(readings);
  expect(states(outcomes)).toEqual(['block', 'passed', 'not-run']);
  expect(outcomes[0]).toMatchObject({ values: { vrid: 51, source: '10.0.0.9', priority: 200, version: 2 } });
});

test('vip.vrid: allows only advertisements from this plan’s Keepalived', () => {
  const readings = { ...healthy(plan), own: new Set([1]) };
  const heard = (index: number, source: string, hex = version3) =>
    readings.measured[index]?.adverts.push({ nic: 'eth0', source, hex });
  heard(0, '10.0.0.12');
  // One advertisement comes from an uninstalled host, and the other contains a different VIP.
  heard(1, '10.0.0.13');
  heard(2, '10.0.0.12', version3.replace('0a000064', '0a000065'));
  const outcomes = evaluateVridConflict(readings);
  expect(states(outcomes)).toEqual(['passed', 'block', 'block']);
  expect(outcomes[0]).toMatchObject({ values: { by: 'plan', speakers: 1, owner: readings.plan.hosts[1]?.name } });
  expect(outcomes[1]).toMatchObject({ values: { by: 'other', source: '10.0.0.13' } });
});

test('vip.vrid: detects a foreign router alongside this plan’s own', () => {
  const readings = { ...healthy(plan), own: new Set([1]) };
  readings.measured[0]?.adverts.push({ nic: 'eth0', source: '10.0.0.12', hex: version3 });
  readings.measured[0]?.adverts.push({ nic: 'eth0', source: '10.0.0.9', hex: version2 });
  expect(evaluateVridConflict(readings)[0]).toMatchObject({
    severity: 'block',
    values: { source: '10.0.0.9', by: 'other' },
  });
});

test('vip.vrid: recognises this plan’s Keepalived by its address on a second network', () => {
  const readings = { ...healthy(plan), own: new Set([1]) };
  readings.measured[1]?.addresses.push({ nic: 'eth1', address: '192.0.2.12', prefix: 24 });
  readings.measured[0]?.adverts.push({ nic: 'eth0', source: '192.0.2.12', hex: version3 });
  expect(evaluateVridConflict(readings)[0]).toMatchObject({ state: 'passed', values: { by: 'plan', owner: 'node-2' } });
});
