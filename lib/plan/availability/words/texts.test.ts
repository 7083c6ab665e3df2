import { describe, expect, test } from 'vitest';
import en from '@/messages/en/availability.json';
import zh from '@/messages/zh/availability.json';
import { catalogue } from '../../testing/catalogue';
import { strictTranslator } from '../../testing/texts';
import { assess } from '../assess';
import { failureModes, failureOf } from '../failure';
import { grade, grades } from '../grade';
import { headlineOf } from '../headline';
import { hostLossImpacts } from '../if-lost';
import { modelOf } from '../model';
import { remedyIds } from '../remedies/edit';
import { remedies } from '../remedies/remedies';
import { capabilityIds, componentIds, recoveryActions, states } from '../requirement';
import { ruleSources, sourceLinks } from '../rules';
import { minimalFailureSets } from '../smallest-sets';
import { timeline } from '../timeline';
import { formatHeadline } from './format-headline';
import { formatHostLossImpact } from './format-host-loss-impact';
import { formatGradeReason, formatLossSet, formatRemedyStep } from './format-survival';
import { formatTimelineEvent } from './format-timeline-event';
import {
  formatAvailabilityRule,
  formatCaution,
  formatComponentCounts,
  formatRecovery,
  formatVerdictState,
} from './format-verdict';

const languages = { en: strictTranslator('en', en), zh: strictTranslator('zh', zh) };

/** All message keys, including those that no catalogue plan uses. */
function keysOf(node: object, prefix = ''): string[] {
  return Object.entries(node).flatMap(([key, child]) =>
    typeof child === 'string' ? [`${prefix}${key}`] : keysOf(child, `${prefix}${key}.`),
  );
}

test('every id has a message, and every message has an id', () => {
  expect(keysOf(en.rules).sort()).toEqual(Object.keys(ruleSources).sort());
  expect(Object.keys(en.sources).sort()).toEqual([...new Set(Object.values(ruleSources))].sort());
  expect(Object.keys(sourceLinks).filter((id) => !Object.hasOwn(en.sources, id))).toEqual([]);
  expect(Object.keys(en.components).sort()).toEqual([...componentIds].sort());
  expect(Object.keys(en.numbers).sort()).toEqual([...componentIds].sort());
  expect(Object.keys(en.capabilities)).toEqual([...capabilityIds]);
  expect(Object.keys(en.short)).toEqual([...capabilityIds]);
  expect(Object.keys(en.states)).toEqual([...states]);
  expect(Object.keys(en.acts).sort()).toEqual([...recoveryActions].sort());
  expect(Object.keys(en.remedies).sort()).toEqual([...remedyIds].sort());
  expect(Object.keys(en.modes)).toEqual([...failureModes]);
  expect(Object.keys(en.grade.grades)).toEqual([...grades]);
});

describe.each(catalogue)('$name', ({ plan }) => {
  test.each(Object.entries(languages))('formats availability results in %s without missing values', (_, t) => {
    const model = modelOf(plan);
    const holders = [...model.hosts.slice(0, 5), ...model.services].map(({ id }) => id);
    const failures = [
      ...holders.flatMap((holder) => failureModes.map((mode) => failureOf(model, [holder], mode))),
      failureOf(
        model,
        model.hosts.map(({ id }) => id),
        'lost',
      ),
    ];
    const told = failures.flatMap((failure) => {
      const verdicts = assess(model, failure);
      return [
        ...verdicts.flatMap((verdict) => [
          formatVerdictState(t, verdict),
          formatRecovery(t, model, verdict.back).text,
          ...verdict.standing.map((each) => formatComponentCounts(t, each)),
          ...verdict.cautions.map((each) => formatCaution(t, model, each)),
          ...verdict.affected.flatMap((each) => [
            formatAvailabilityRule(t, each),
            formatComponentCounts(t, each),
            formatRecovery(t, model, each.back).text,
          ]),
        ]),
        ...timeline(model, failure).flatMap((each) => Object.values(formatTimelineEvent(t, model, each))),
      ];
    });
    const survival = [
      formatHeadline(t, model, headlineOf(model)).title,
      ...grade(model).reasons.map((each) => formatGradeReason(t, model, each)),
      ...Object.values(hostLossImpacts(model)).map((each) => formatHostLossImpact(t, each)),
      ...capabilityIds.flatMap((id) => minimalFailureSets(model, id).hosts.map((set) => formatLossSet(t, model, set))),
    ];
    for (const text of [...told, ...survival]) expect(text).toMatch(/\S/);
  });

  test.each(Object.entries(languages))('formats suggested remedies in %s', (_, t) => {
    const model = modelOf(plan);
    const failure = failureOf(
      model,
      model.hosts.slice(0, 1).map(({ id }) => id),
      'lost',
    );
    const steps = model.capabilities.flatMap(({ id }) => remedies(plan, failure, id).flatMap((each) => each.steps));
    for (const step of steps) {
      const { title, cost } = formatRemedyStep(t, step);
      expect(title).toMatch(/\S/);
      expect(cost).toMatch(/\S/);
    }
  });
});
