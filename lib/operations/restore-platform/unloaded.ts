import type { StepView } from '@/lib/runs/view';

/** The reasons that are known at the review. The step `restore-block-pending` has each one's volumes in its title's values. */
const plannedReasons = ['missing', 'old-folder', 'external', 'deleted'] as const;
export const unloadedReasons = [...plannedReasons, 'skipped', 'existing-files'] as const;
export type UnloadedVolume = { volume: string; why: (typeof unloadedReasons)[number] };

const reasonsOfSteps: Record<string, UnloadedVolume['why']> = {
  'restore-volume-data': 'skipped',
  'restore-static-loaded': 'existing-files',
};

/** The volumes whose data a platform restore didn't load. Empty for other runs. */
export function unloadedVolumes(steps: Pick<StepView, 'action' | 'title' | 'skipped'>[]): UnloadedVolume[] {
  const all = steps.flatMap(({ action, title: { values }, skipped }): UnloadedVolume[] => {
    if (action === 'restore-block-pending')
      return plannedReasons.flatMap((why) => values[why]?.split(' ').map((volume) => ({ volume, why })) ?? []);
    const why = skipped && reasonsOfSteps[action];
    return why && values.volume ? [{ volume: values.volume, why }] : [];
  });
  return all.filter((each) => all.find(({ volume }) => volume === each.volume) === each);
}
