import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { newPlan } from '../new-plan';
import { firstImage } from './first-image';

test.each(['en', 'zh'])('the %s guide has the same commands as the install’s page', (language) => {
  const { save, push } = firstImage(newPlan('shop', 'rainbond-three-hosts'));
  const guide = readFileSync(`docs/${language}/install/builds.md`, 'utf8');
  for (const commands of [save, push]) expect(guide).toContain(commands.join('\n    '));
});
