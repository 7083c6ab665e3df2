import { expect, test } from 'vitest';
import en from '@/messages/en/availability.json';
import { buildPlan, outside } from '../testing/build-plan';
import { strictTranslator } from '../testing/texts';
import { grade } from './grade';
import { modelOf } from './model';
import { formatGradeReason } from './words/format-survival';

const t = strictTranslator('en', en);
const explained = (plan: Parameters<typeof modelOf>[0]) => {
  const model = modelOf(plan);
  const found = grade(model);
  return [found.grade, ...found.reasons.map((each) => formatGradeReason(t, model, each))];
};

test('lists the criteria behind an availability grade', () => {
  const plan = buildPlan(['all', 'all nfs', 'all'], { ...outside, storage: { kind: 'nfs-server' } });
  expect(explained(plan)).toEqual([
    'C',
    'Nothing is missing',
    'Kubernetes survives losing any 1 of 3 hosts',
    'builds, storage, console may stop if you lose node-2',
    'No copy of stored data outside node-2',
    'Failure domains can’t be assessed: 3 hosts aren’t in a domain',
    'Survives 0 of 3 two-host failures',
  ]);
});

test('grade A requires replicated data and tolerance of any domain failure', () => {
  const hosts = ['all ceph @a', 'all ceph @b', 'all ceph @c'];
  const best = buildPlan(hosts, { ...outside, storage: { kind: 'ceph' } });
  expect(explained(best)[0]).toBe('A');
  const nfs = buildPlan(['all nfs @a', 'all @b', 'all @c'], { storage: { kind: 'nfs-server' } });
  expect(explained(nfs)[0]).toBe('C');
  expect(explained(buildPlan(['all @a', 'all @b', 'all'], {}))[0]).toBe('B');
});
