import { expect, test, vi } from 'vitest';
import { htmlOf } from '@/components/ui/testing';
import { OptionList } from './option-list';

vi.mock('@/e2e/verified.json', () => ({ default: { longhorn: { date: '2026-01-01' } } }));

const choices = ['longhorn', 'ceph'].map((value) => ({ value, name: value }));
const list = (value: string, field?: string, language?: 'en' | 'zh') =>
  htmlOf(<OptionList label="Storage" {...{ field, value, choices }} onChange={() => undefined} />, language);

test('marks and describes only the untested option, outside its accessible name', async () => {
  const [, longhorn, ceph = ''] = (await list('longhorn', 'storage')).split('<label');
  expect(longhorn).not.toMatch(/Untested|aria-describedby/);
  expect(ceph).toMatch(/aria-hidden="true"[^>]*>Untested</);
  expect(ceph).toContain(`id="${/aria-describedby="([^"]+)"/.exec(ceph)?.[1]}">This option has no recorded`);
});

test('shows the explanation and the link while an untested option is selected', async () => {
  expect(await list('longhorn', 'storage')).toContain('<div hidden');
  const html = await list('ceph', 'storage', 'zh');
  expect(html).not.toContain('<div hidden');
  expect(html).toMatch(/href="\/manual\/reference\/support"[^>]*>支持矩阵</);
});

test('a list that sets no plan field has no marks', async () => {
  expect(await list('ceph')).not.toMatch(/Untested|Support matrix/);
});
