'use server';
import { z } from 'zod';
import { checkPlan } from '@/app/plans/check-plan';
import { type BundleState, bundleChoiceSchema } from '@/components/bundle/bundle-choice';
import { withOnlineSources } from '@/components/bundle/bundle-findings';
import { countUnrelatedEntries } from '@/lib/artifacts/bundle/unrelated-entries';
import { action } from '@/lib/auth/action';
import { ActionFailure } from '@/lib/auth/action-failure';
import { sourceProblems } from '@/lib/plan/sources/source-problems';
import { sourcesOfPlan } from '@/lib/plan/sources/sources-of-plan';
import { getPlan } from '@/lib/store/plans';
import { bundleState, cancelBundle, startBundle } from './bundle-job';

const ofPlan = z.object({ planId: z.string() });

export const makeBundle = action(
  'plan:write',
  ofPlan.extend({ choice: bundleChoiceSchema }),
  async ({ planId, choice }, user): Promise<BundleState> => {
    const { folder, sources } = choice;
    const { document: plan } = await getPlan(planId);
    const [wrong] = sourceProblems(sourcesOfPlan(sources ? withOnlineSources(plan, sources) : plan));
    if (wrong) throw new ActionFailure('bundle-sources-unusable', { place: wrong.path.join('.') });
    const found =
      folder === ''
        ? 0
        : await countUnrelatedEntries(folder).catch((error: NodeJS.ErrnoException) => {
            throw new ActionFailure('bundle-folder-unusable', { folder, reason: error.code ?? error.message });
          });
    if (found > 0) throw new ActionFailure('bundle-folder-occupied', { folder, found });
    if (sources) await checkPlan(user, withOnlineSources(plan, sources), plan);
    return startBundle(planId, choice);
  },
);

export const lookAtBundle = action('plan:write', ofPlan, ({ planId }): Promise<BundleState> => bundleState(planId));

export const stopBundle = action('plan:write', ofPlan, ({ planId }): Promise<BundleState> => cancelBundle(planId));
