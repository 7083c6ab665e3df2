import { expect, test } from 'vitest';
import en from '@/messages/en/availability.json';
import { buildPlan, outside } from '../testing/build-plan';
import { strictTranslator } from '../testing/texts';
import { headlineOf } from './headline';
import { modelOf } from './model';
import { formatHeadline } from './words/format-headline';

const t = strictTranslator('en', en);
const english = (plan: Parameters<typeof modelOf>[0]) => {
  const model = modelOf(plan);
  const { title, text } = formatHeadline(t, model, headlineOf(model));
  return [title, text];
};

test('summarises a plan with a headline and an explanation', () => {
  const nfs = { ...outside, storage: { kind: 'nfs-server' as const } };
  expect(english(buildPlan(['all', 'all', 'all']))).toEqual(['Survives losing any 1 of 3 hosts', '']);
  expect(english(buildPlan(['all', 'all nfs', 'all'], nfs))).toEqual([
    'Survives losing any one of 2 hosts (out of 3), but not node-2',
    'builds, storage, console stop if you lose node-2',
  ]);
  expect(english(buildPlan(['all', 'all']))).toEqual(['Can’t tolerate a host failure', '']);
  expect(english(buildPlan([]))).toEqual(['No hosts yet', '']);
  expect(english(buildPlan(['all', 'all', 'all'], outside))).toEqual([
    'Survives losing any 1 of 3 hosts',
    'depends on the NFS server, the registry, the MySQL server, as declared',
  ]);
  expect(english(buildPlan(['cp', 'cp', 'cp']))).toEqual(['Incomplete: no host provides scheduling', '']);
});

test('the headline includes failure domains when they are known', () => {
  expect(english(buildPlan(['all @a', 'all @b', 'all @c']))[0]).toBe(
    'Survives losing any 1 of 3 hosts, or any 1 of 3 domains',
  );
  expect(english(buildPlan(['all @a', 'all @a', 'all @b']))[0]).toBe(
    'Survives losing any 1 of 3 hosts, but not Rack a',
  );
});

test('five hosts tolerate any two failures', () => {
  expect(english(buildPlan(['all', 'all', 'all', 'all', 'all']))[0]).toBe('Survives losing any 2 of 5 hosts');
});
