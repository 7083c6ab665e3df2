import { expect, test } from 'vitest';
import { samplePlan } from '@/lib/plan/samples';
import { storageSchema } from '@/lib/plan/schema';
import { contextOf, judged, testUnreadable } from '../testing';
import { diskDeviceChecks } from './disk-devices';

const [rotational, empty, multipath] = diskDeviceChecks;
if (!rotational || !empty || !multipath) throw new Error('three checks are expected');

test('disk.rotational: an SSD passes, a rotating disk warns', () => {
  expect(judged(rotational, 'rotational 0 nvme0n1\n')).toMatchObject({
    state: 'passed',
    values: { device: 'nvme0n1' },
  });
  expect(judged(rotational, 'rotational 1 sda\n')).toMatchObject({
    severity: 'warn',
    values: { device: 'sda', use: 'etcd', path: '/var/lib/etcd' },
  });
});

test('disk.rotational: a file system without a device is not run', () => {
  expect(judged(rotational, 'unknown tmpfs\n')).toMatchObject({ state: 'not-run', reason: 'unsupported' });
});

test('disk.rotational: concerns hosts of etcd and builds', () => {
  const plan = samplePlan();
  const [host] = plan.hosts;
  if (!host) throw new Error('the plan has no host');
  const applies = (...roles: typeof host.roles) => rotational.appliesTo(contextOf({ plan }), { ...host, roles });
  expect([applies('worker'), applies('worker', 'etcd'), applies('build')]).toEqual([false, true, true]);
});

const gib = 2 ** 30;
const listed = (content: string, bytes: number) =>
  `sda ${100 * gib} used /dev/sda\nsdb ${bytes} ${content} /dev/sdb\nlisted\n`;

test('block.empty: a raw disk of exactly 10 GiB passes, one byte less blocks', () => {
  expect(judged(empty, listed('empty', 10 * gib))).toMatchObject({
    state: 'passed',
    values: { count: 1, devices: '/dev/sdb' },
  });
  expect(judged(empty, listed('empty', 10 * gib - 1))).toMatchObject({
    severity: 'block',
    values: { count: 0, devices: '' },
    evidence: expect.stringContaining('/dev/sdb'),
  });
});

test('block.empty: a disk that the cluster’s own Ceph has passes, one with anything else does not', () => {
  expect(judged(empty, listed('ceph', 20 * gib))).toMatchObject({ state: 'passed' });
  expect(judged(empty, listed('used', 20 * gib))).toMatchObject({ state: 'finding', values: { count: 0 } });
});

test('block.empty: concerns hosts that carry Ceph', () => {
  const plan = samplePlan((each) => {
    each.storage = storageSchema.parse({ kind: 'ceph' });
    each.hosts[1]?.roles.push('ceph');
  });
  expect(plan.hosts.map((host) => empty.appliesTo(contextOf({ plan }), host))).toEqual([false, true, false]);
});

for (const check of [rotational, empty]) testUnreadable(check);

test('disk.multipath: with Longhorn it is told of a multipathd that runs', () => {
  const plan = samplePlan((plan) => {
    plan.storage = storageSchema.parse({ kind: 'longhorn' });
  });
  const [host] = plan.hosts;
  if (!host) throw new Error('the plan has no host');
  expect([contextOf(), contextOf({ plan })].map((context) => multipath.appliesTo(context, host))).toEqual([
    false,
    true,
  ]);
  expect(judged(multipath, 'inactive\n')).toMatchObject({ state: 'passed' });
  expect(judged(multipath, 'active\n')).toMatchObject({ severity: 'info' });
});

testUnreadable(multipath);
