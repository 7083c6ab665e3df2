import { expect, onTestFinished, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { type Plan, rainbondSchema, registrySchema, storageSchema } from '@/lib/plan/schema';
import { inOrder } from '../../export-shell';
import { withoutMilestones } from '../../milestones';
import { rainbondSteps } from '../steps';
import { planWith, targetOf } from '../testing';
import { apiForKubectl, hasKubectl, runWithKubectl } from '../testing/kubectl';
import { rainbondSharedClaims } from './claims';

const rainbond = (change: object = {}) => rainbondSchema.parse({ kind: '6.x', sharedVolumes: true, ...change });
const storage = storageSchema.parse({ kind: 'storage-class', name: 'shared' });
const targetWith = (change: Partial<Plan> = {}) =>
  targetOf(
    planWith({ rainbond: rainbond(), storage, registry: registrySchema.parse({ kind: 'built-in' }), ...change }),
  );

function claimsOf(change: Partial<Plan> = {}) {
  const content = rainbondSharedClaims(targetWith(change))?.files[0]?.content;
  return content === undefined ? null : parseAllDocuments(content).map((document) => document.toJS());
}
const claim = (name: string, storage: string) => ({
  apiVersion: 'v1',
  kind: 'PersistentVolumeClaim',
  metadata: { name, namespace: 'rbd-system' },
  spec: { accessModes: ['ReadWriteMany'], storageClassName: 'shared', resources: { requests: { storage } } },
});
const packages = claim('rbd-packages', '20Gi');

test('creates ReadWriteMany claims with the operator’s names and sizes', () => {
  expect(claimsOf()).toEqual([claim('rbd-hub', '200Gi'), claim('rbd-app-ui-data', '5Gi'), packages]);
  const values = 'operator: {env: [{name: HUB_DATA_STORAGE_REQUEST, value: "40"}]}';
  expect(claimsOf({ rainbond: rainbond({ values, console: false }) })).toEqual([claim('rbd-hub', '40Gi'), packages]);
});

test('leaves claims to the operator when its defaults suffice', () => {
  const registry = registrySchema.parse({ kind: 'external', address: 'r.example' });
  expect(claimsOf({ registry, rainbond: rainbond({ console: false }) })).toEqual([packages]);
  expect(claimsOf({ rainbond: rainbond({ sharedVolumes: false }) })).toBeNull();
  expect(
    claimsOf({ storage: storageSchema.parse({ kind: 'storage-class', name: 'block', shared: false }) }),
  ).toBeNull();
  expect(claimsOf({ rainbond: rainbondSchema.parse({ kind: '5.17' }) })).toBeNull();
});

test('creates claims before installing the chart, so the operator reuses them', () => {
  const steps = withoutMilestones(rainbondSteps(targetWith()));
  expect(steps.find(({ action }) => action === 'rainbond-helm')?.needs).toContain('rainbond-claims/node-1');
  const order = inOrder(steps).map(({ action }) => action);
  const wanted = ['rainbond-namespace', 'rainbond-claims', 'rainbond-helm'];
  expect(order.filter((action) => wanted.includes(action))).toEqual(wanted);
});

test.skipIf(!hasKubectl)('verifies that every claim exists', async () => {
  const api = await apiForKubectl();
  onTestFinished(() => api.close());
  const verify = (claims: object[]) => {
    api.relist('/api/v1/namespaces/rbd-system/persistentvolumeclaims', claims);
    return runWithKubectl(api, rainbondSharedClaims(targetWith())?.verify.replace(/^export PATH.*\n/, '') ?? '');
  };
  const two = [claim('rbd-hub', '1Gi'), packages];
  expect(await verify(two)).toEqual({ code: 1, out: 'PersistentVolumeClaim rbd-system/rbd-app-ui-data not found\n' });
  expect((await verify([...two, claim('rbd-app-ui-data', '1Gi')])).code).toBe(0);
});
