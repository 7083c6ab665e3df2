import { expect, test, vi } from 'vitest';
import { samplePlan, withRainbond } from '@/lib/plan/samples';
import type { Repository } from '@/lib/recovery/repository';
import { readObjects } from './saved-objects';
import { withSavedRelease } from './saved-release';
import { restoreSections } from './sections';
import { sampleSource, savedObject } from './testing/samples';

vi.mock('./saved-objects', () => ({ readObjects: vi.fn() }));

const plan = samplePlan((each) => withRainbond(each));
Object.assign(plan.rainbond, { console: false });

test.each([
  ['rbd-app-ui', true],
  ['rbd-api', false],
])('a backup with component %s adds a console to its plan, and warns if it is left out: %s', async (name, console) => {
  const source = { ...sampleSource(plan), objects: [savedObject('RbdComponent', `rbd-system/${name}`, {})] };
  vi.mocked(readObjects).mockResolvedValue(source.objects);
  const saved = await withSavedRelease(plan, {} as Repository, source.backup);
  expect(saved.rainbond).toMatchObject({ console });
  const warned = [plan, saved].map((each) =>
    JSON.stringify(restoreSections(each, source, [], [], null)).includes('note.console'),
  );
  expect(warned).toEqual([console, false]);
});
