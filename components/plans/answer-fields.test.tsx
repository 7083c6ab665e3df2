import { expect, test } from 'vitest';
import { htmlOf } from '@/components/ui/testing';
import { languages } from '@/lib/i18n/languages';
import { newPlan } from '@/lib/plan/new-plan';
import { answerProblems, planAnswersSchema, withAnswers } from '@/lib/plan/plan-answers';
import { TemplateInputFields } from './answer-fields';

test.each(languages)('shows the host requirements and marks invalid fields (%s)', async (language) => {
  const plan = newPlan('prod', 'rainbond-three-hosts', () => 0);
  const value = planAnswersSchema.parse({ hosts: ['10.0.0.11', '10.0.0.999', ''], api: '10.0.0.11' });
  const html = await htmlOf(
    <TemplateInputFields
      plan={plan}
      value={value}
      problems={answerProblems(withAnswers(plan, value))}
      credentials={[]}
      createCredential={null}
      onChange={() => {}}
    />,
    language,
  );
  for (const said of [' 4 ', '8 GiB', '100 GiB']) expect(html).toContain(said);
  expect(html).toContain({ en: 'The address 10.0.0.999 can’t be used', zh: '10.0.0.999' }[language]);
  expect(html.match(/aria-invalid="true"/g)).toHaveLength(2);
});
