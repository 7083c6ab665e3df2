import { expect, test } from 'vitest';
import { choices, slots } from '@/lib/modules/choices';
import { fieldsOf } from './module-form';
import { isUntested, scenariosByChoice } from './tested-choices';

const standIn = { date: '2026-01-01' };
const real = { ...standIn, with: ['real-rainbond'] };

test('a choice is untested until one of its scenarios passes', () => {
  expect(isUntested('storage', 'ceph', { smoke: real })).toBe(true);
  expect(isUntested('storage', 'ceph', { ceph: standIn })).toBe(false);
  expect(isUntested('storage', 'ceph', { 'rainbond-on-ceph': real })).toBe(false);
});

test('a pass with the stand-in counts only for software that it doesn’t replace', () => {
  expect(isUntested('database', 'mysql-group', { smoke: standIn })).toBe(false);
  expect(isUntested('rainbond', '6.x', { smoke: standIn })).toBe(true);
  expect(isUntested('registry', 'built-in', { smoke: standIn })).toBe(true);
  expect(isUntested('registry', 'built-in', { smoke: real })).toBe(false);
});

test('a new field or value is untested, unless it selects no software', () => {
  expect(isUntested('storage', 'new', { smoke: real })).toBe(true);
  expect(isUntested('new', 'value', { smoke: real })).toBe(true);
  expect(isUntested('storage', 'none', {})).toBe(false);
});

test('the table has each choice of the module forms, and only values that they offer', () => {
  const offered = new Map<string, readonly string[]>();
  for (const slot of [...slots, 'rainbond'] as const) {
    offered.set(slot, choices[slot]);
    for (const kind of choices[slot])
      for (const field of fieldsOf(slot, kind))
        if (field.as === 'options' || field.as === 'segments') offered.set(`${slot}(${kind}).${field.name}`, field.of);
  }
  expect(Object.keys(scenariosByChoice)).toEqual(expect.arrayContaining([...offered.keys()]));
  for (const [field, values] of offered)
    expect(values, field).toEqual(expect.arrayContaining(Object.keys(scenariosByChoice[field] ?? {})));
});
