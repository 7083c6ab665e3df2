import { expect, test, vi } from 'vitest';
import { htmlOf } from '@/components/ui/testing';
import { lineOf } from '@/lib/modules/of-plan';
import { versionsByName } from '@/lib/plan/releases/rainbond-releases';
import { type Rainbond, rainbondSchema } from '@/lib/plan/schema';
import { ReleaseSelect } from './release-select';

vi.mock('../editor-context', () => ({ useEditor: () => ({ readOnly: false }) }));

const shown = async (more: object, language?: 'en' | 'zh') => {
  const rainbond = rainbondSchema.parse({ kind: '6.x', ...more }) as Rainbond;
  const html = await htmlOf(<ReleaseSelect rainbond={rainbond} onChange={() => undefined} />, language);
  return html.replace(/<[^>]+>/g, ' ').replace(/\s+/g, ' ');
};

test('shows the release that matches the chart version and image tag', async () => {
  expect(await shown({})).toContain('6.9.3 tested with Slipway');
  const newest = lineOf('6.x').releases[0]?.release ?? '';
  expect(await shown(versionsByName('6.x', newest))).toContain(`${newest} newest`);
  expect(await shown({}, 'zh')).toContain('发行版本');
});

test('shows an unknown combination of chart and image tag as custom', async () => {
  expect(await shown({ installVersion: 'v6.9.3-arm' })).toContain('Custom chart or images');
});

test('explains that the selected release is untested', async () => {
  expect(await shown({ installVersion: 'v6.9.3-arm' })).toContain('no recorded test pass');
  expect(await shown({})).not.toContain('no recorded test pass');
});
