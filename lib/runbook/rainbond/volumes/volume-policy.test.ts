import { expect, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { samplePlan } from '@/lib/plan/samples';
import { type PlanHost, rainbondSchema, storageSchema } from '@/lib/plan/schema';
import { planWith, targetOf } from '../testing';
import { rainbondVolumePolicy } from './volume-policy';

test.each<[string, PlanHost['roles'], string[]]>([
  ['longhorn', ['control-plane', 'etcd'], ['MutatingAdmissionPolicy', 'MutatingAdmissionPolicyBinding']],
  ['ceph', ['control-plane', 'etcd'], ['MutatingAdmissionPolicy', 'MutatingAdmissionPolicyBinding']],
  ['longhorn', ['control-plane', 'etcd', 'worker'], []],
])('for built-in MySQL on %s with host roles %j, creates the placement objects %j', (kind, roles, kinds) => {
  const target = targetOf(
    planWith({
      rainbond: rainbondSchema.parse({ kind: '6.x', applicationVolumes: true }),
      storage: storageSchema.parse({ kind }),
      database: { kind: 'built-in' },
    }),
  );
  const hosts = target.plan.hosts.map((host, index): PlanHost => ({ ...host, roles: index ? ['worker'] : roles }));
  const text = rainbondVolumePolicy({ ...target, plan: { ...target.plan, hosts } })?.files[0]?.content ?? '';
  const objects = parseAllDocuments(text).map((each) => each.toJS());
  const placing = objects.filter(({ metadata }) => metadata.name === 'slipway-database-placement');
  expect(placing.map((each) => each.kind)).toEqual(kinds);
});

test('policies that were applied in an earlier API version count as outdated', () => {
  const rainbond = rainbondSchema.parse({ kind: '6.x', applicationVolumes: true });
  const target = targetOf(planWith({ rainbond, storage: storageSchema.parse({ kind: 'longhorn' }) }));
  const [alpha, beta, laterBeta] = ['v1.33.1', 'v1.34.1', 'v1.35.1'].map((version) => {
    const kubernetes = { ...samplePlan().kubernetes, fastFailover: true, version };
    return rainbondVolumePolicy({ ...target, plan: { ...target.plan, kubernetes } })?.observe ?? expect.fail(version);
  });
  expect(beta).not.toBe(alpha);
  expect(laterBeta).toBe(beta);
});
