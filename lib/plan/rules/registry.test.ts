import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { type Texts, textsOf } from '@/lib/i18n/messages';
import { planFixes } from '@/lib/plan/fixes/fix';
import { checkOfRule } from '@/lib/preflight/finding-text';
import { planRules } from './registry';

const [en, zh] = (['en', 'zh'] as const).map((language) => textsOf(language).findings as Texts) as [Texts, Texts];

const ids = planRules.map(({ id }) => id);
/** The other rules use a preflight check's messages. */
const withTexts = ids.filter((id) => !checkOfRule[id]);
const fixIds = [...planFixes.keys()];

function textsAt(messages: unknown, id: string): unknown {
  return id.split('.').reduce<unknown>((at, key) => (at as Record<string, unknown> | undefined)?.[key], messages);
}

test('rule ids are unique', () => {
  expect(new Set(ids).size).toBe(ids.length);
});

test('every rule and fix has a test suite named after its ID', () => {
  const tests = globSync(['lib/plan/{rules,fixes}/*.test.ts', 'lib/modules/**/*rules.test.ts']);
  const texts = tests.map((file) => readFileSync(file, 'utf8')).join('\n');
  expect([...ids, ...fixIds].filter((id) => !texts.includes(`describe('${id}'`))).toEqual([]);
});

test('every rule has title and detail messages in both languages, or uses a preflight check’s messages', () => {
  for (const id of withTexts) {
    for (const messages of [en, zh]) {
      expect(textsAt(messages, id), id).toMatchObject({
        title: expect.stringMatching(/\S/),
        detail: expect.stringMatching(/\S/),
      });
    }
  }
});

test('no messages remain for removed rules or fixes', () => {
  const paths = (node: unknown, prefix: string): string[] =>
    Object.entries(node as Record<string, unknown>).flatMap(([key, value]) =>
      typeof value === 'string' ? [prefix] : paths(value, prefix ? `${prefix}.${key}` : key),
    );
  for (const { plan, fixes } of [en, zh]) {
    expect([...new Set(paths(plan, 'plan'))].sort()).toEqual([...withTexts, 'plan.update.fixes'].sort());
    expect(Object.keys(fixes as Texts).sort()).toEqual(fixIds.sort());
  }
});
