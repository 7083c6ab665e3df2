import { expect, test } from 'vitest';
import { rainbondClaims } from '@/lib/plan/rainbond/rainbond-claims';
import { sampleFactsOf, samplePlan } from '@/lib/plan/samples';
import type { Plan } from '@/lib/plan/schema';
import { plannedCapacity } from './capacity';
import { overProvisioningOf } from './room';

const withStorage = (settings = {}) =>
  samplePlan(({ storage }) => Object.assign(storage, settings), 'rainbond-three-hosts');
const template = withStorage();
const disk = (size: number, free: number, mount = '/') => ({
  ...{ mount, device: mount, type: 'ext4', sizeBytes: size * 2 ** 30, availableBytes: free * 2 ** 30 },
});
const hostsWith = (...filesystems: ReturnType<typeof disk>[]) =>
  sampleFactsOf(template, (facts) => Object.assign(facts, { filesystems }));

test.each([
  ['100 GiB', [disk(96, 84)], 13, 40],
  ['100 GB', [disk(88, 76)], 11, 34],
  ['100 GB with a swap partition', [disk(80, 76)], 10, 37],
  ['100 GiB with half of it unassigned', [disk(47.9, 38.6)], 4, 9],
  ['100 GiB for Longhorn alone', [disk(40, 30), disk(98, 93, '/var/lib/longhorn')], 13, 63],
  ['15 GiB', [disk(15, 10)], 0, 0],
])('estimates volumes and data on disks of %s', (_title, disks, volumes, dataGib) => {
  expect(plannedCapacity(template, hostsWith(...disks))).toMatchObject({ volumes, dataGib });
});

test.each([80, 88, 98])('ten volumes stay below the capacity alert on a file system of %i GiB', (size) => {
  const { storage } = template;
  if (storage.kind !== 'longhorn') throw new Error('the template has no Longhorn');
  const own = rainbondClaims(template, hostsWith(disk(size, size))).reduce((sum, { gib }) => sum + gib, 0);
  // ProvisionedLimit in IsSchedulableToDisk of longhorn-manager 1.12.1.
  const limit = ((size - size * 0.3) * overProvisioningOf(storage)) / 100;
  expect((own + 100) / limit).toBeLessThan(0.8);
});

test('follows the smallest disk, the replica count and the plan’s over-provisioning', () => {
  const facts = hostsWith(disk(96, 84));
  const volumes = (plan: Plan, all = facts) => plannedCapacity(plan, all)?.volumes;
  const { 'node-2': _, ...large } = facts;
  expect(volumes(template, { ...hostsWith(disk(47.9, 38.6)), ...large })).toBe(4);
  expect(volumes(withStorage({ replicas: 2 }))).toBe(23);
  expect(volumes(withStorage({ overProvisioningPercent: 100 }))).toBe(0);
});

test('gives no estimate for other storage or while a host lacks facts', () => {
  const { 'node-3': _, ...some } = hostsWith(disk(96, 84));
  expect(plannedCapacity(template, some)).toBeNull();
  expect(plannedCapacity(samplePlan(), hostsWith(disk(96, 84)))).toBeNull();
});
