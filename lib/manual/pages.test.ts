import { expect, test } from 'vitest';
import { languages } from '@/lib/i18n/languages';
import { movedPages, pagesIn } from './pages';

test.each(languages)('every redirect leads from a removed page to an existing one in %s', (language) => {
  const pages = pagesIn(language);
  expect([...movedPages].filter(([from, to]) => pages.has(from) || !pages.has(to))).toEqual([]);
});
