import { expect, test } from 'vitest';
import { finding, passed } from '../../check';
import { evaluatePodPassword } from './pod-password';
import { warnIfInstalled } from './warn-if-installed';

const installed = { installedOn: ['10.0.0.11'] };

test('a risk before the install is only a warning afterwards', () => {
  const outcome = evaluatePodPassword('a$(UNDEFINED)');
  expect(warnIfInstalled(outcome, { installedOn: [] })).toEqual(finding('risk', { problem: 'expanded' }));
  expect(warnIfInstalled(outcome, installed)).toEqual(finding('warn', { problem: 'expanded' }));
});

test('leaves other outcomes unchanged', () => {
  for (const outcome of [finding('block'), passed({})]) expect(warnIfInstalled(outcome, installed)).toEqual(outcome);
});
