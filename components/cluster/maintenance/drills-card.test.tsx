import { expect, test } from 'vitest';
import { htmlOf } from '@/components/ui/testing';
import { languages } from '@/lib/i18n/languages';
import { DrillsCard } from './drills-card';

test.each(languages)('shows each failure drill’s result and report link (%s)', async (language) => {
  const drills = (['passed', 'failed', 'incomplete'] as const).map((result, number) => ({
    ...{ number, result, startedAt: 0, hosts: ['node-1'], href: `/report-${number}` },
  }));
  const html = await htmlOf(<DrillsCard drills={drills} start={null} />, language);
  expect(html.match(/href="\/report-\d"/g)).toHaveLength(3);
  expect(html).toContain({ en: 'Failed', zh: '未通过' }[language]);
  expect(html).not.toMatch(/operations\.|cluster\./);
});
