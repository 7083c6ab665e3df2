import { expect, test } from 'vitest';
import { sampleFactsOf, samplePlan } from '@/lib/plan/samples';
import { contextOf, evaluateHostCheck, testUnreadable } from '../testing';
import { rotational } from './disk-rotational';

test('disk.rotational: warns about a rotational disk but not an SSD', () => {
  expect(evaluateHostCheck(rotational, 'rotational 0 nvme0n1\n')).toMatchObject({
    state: 'passed',
    values: { device: 'nvme0n1' },
  });
  expect(evaluateHostCheck(rotational, 'rotational 1 sda\n')).toMatchObject({
    severity: 'warn',
    values: { device: 'sda', use: 'etcd', path: '/var/lib/etcd' },
  });
});

test('disk.rotational: is not run on a file system without a block device', () => {
  expect(evaluateHostCheck(rotational, 'unknown tmpfs\n')).toMatchObject({ state: 'not-run', reason: 'unsupported' });
});

test('disk.rotational: applies to etcd and build hosts', () => {
  const plan = samplePlan();
  const [host] = plan.hosts;
  if (!host) throw new Error('the plan has no host');
  const applies = (...roles: typeof host.roles) => rotational.appliesTo(contextOf({ plan }), { ...host, roles });
  expect([applies('worker'), applies('worker', 'etcd'), applies('build')]).toEqual([false, true, true]);
});

test.each([
  ['vda', 'vda', '', 'passed'],
  ['sda', 'sda', 'Virtual disk', 'passed'],
  ['dm-0', 'sda', 'QEMU HARDDISK', 'passed'],
  ['dm-0', 'sda', 'ST4000NM0035', 'finding'],
])('disk.rotational: trusts the flag of physical disks only: %s on %s %s', (device, name, model, state) => {
  const facts = sampleFactsOf(samplePlan(), (each) => {
    each.disks = [{ name, model, sizeBytes: 1, rotational: true }];
  });
  expect(evaluateHostCheck(rotational, `rotational 1 ${device}\n`, contextOf({ facts })).state).toBe(state);
});

testUnreadable(rotational);
