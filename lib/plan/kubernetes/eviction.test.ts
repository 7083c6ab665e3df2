import { expect, test } from 'vitest';
import { evaluateDiskUsage } from '../hosts/disk-needs';
import { samplePlan } from '../samples';
import { storageSchema } from '../schema';
import { storageEviction } from './eviction';

const longhorn = (override = 'maxPods: 200') =>
  samplePlan((plan) => {
    plan.storage = storageSchema.parse({ kind: 'longhorn' });
    plan.kubernetes.overrides.kubeadm = `apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\n${override}\n`;
  });

test('Longhorn lowers the disk thresholds and keeps memory eviction', () => {
  expect(storageEviction(longhorn())).toMatchObject({ 'imagefs.available': '5%', 'memory.available': '100Mi' });
});

test('other storage and a user’s own thresholds are left unchanged', () => {
  expect(storageEviction(samplePlan())).toBeNull();
  expect(storageEviction(longhorn('evictionHard: {nodefs.available: 1Gi}'))).toBeNull();
});

test.each([
  [14, 'warn'],
  [10, 'block'],
])('with Longhorn, preflight’s severity for %i percent of free disk space is %s', (availableBytes, severity) => {
  expect(evaluateDiskUsage(longhorn(), ['/var/lib/containerd'], { sizeBytes: 100, availableBytes }).severity).toBe(
    severity,
  );
});
