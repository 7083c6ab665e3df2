import { expect, test } from 'vitest';
import { newPlan } from '../new-plan';
import { type Plan, storageSchema } from '../schema';
import { applicationOutage } from './application-outage';
import { podReplacementSeconds } from './times';

const plan = newPlan('shop', 'rainbond-three-hosts');
const withKubernetes = (change: Partial<Plan['kubernetes']>) => ({
  ...plan,
  kubernetes: { ...plan.kubernetes, ...change },
});
const onStorage = (storage: object) =>
  applicationOutage({ ...plan, storage: storageSchema.parse(storage) }).singleReplica;

test('a new plan limits single-replica outages to one minute and request delays to 5 s', () => {
  const { singleReplica, slowestRequestSeconds } = applicationOutage(plan);
  expect(singleReplica.stateless.to).toBeLessThanOrEqual(60);
  expect(slowestRequestSeconds).toBeLessThanOrEqual(5);
});

test.each<[Partial<Plan['kubernetes']>, number]>([
  [{ applicationFailoverSeconds: 0 }, 20],
  [{ applicationFailoverSeconds: undefined }, 320],
  [{ version: 'v1.33.5' }, 25],
  [{ fastFailover: false }, 55],
  [{ fastFailover: false, version: 'v1.35.2' }, 350],
  [{ distribution: 'existing' }, 350],
])('with %o, a pod is evicted after %d s', (change, seconds) => {
  expect(applicationOutage(withKubernetes(change)).singleReplica.stateless.from).toBe(seconds);
});

test('the recovery time of a replica with a volume depends on the storage type', () => {
  expect(onStorage({ kind: 'longhorn' })).toMatchObject({ withVolume: { to: 209 }, statefulSet: { to: 89 } });
  expect(onStorage({ kind: 'external-nfs' })).toMatchObject({ withVolume: { to: 59 }, statefulSet: 'confirmation' });
  expect(onStorage({ kind: 'none' })).toMatchObject({ withVolume: 'stays-down', statefulSet: 'stays-down' });
});

test('the application failover time doesn’t apply to Rainbond’s pods', () => {
  expect(podReplacementSeconds(withKubernetes({ fastFailover: false })).from).toBe(350);
});
