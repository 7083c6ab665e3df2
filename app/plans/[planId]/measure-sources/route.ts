import type { MeasuredSource, SourceMeasure } from '@/components/plan-editor/sources/use-measured-sources';
import { defaultProbeUrls, measureSources } from '@/lib/artifacts/fetch/measure-sources';
import { route } from '@/lib/auth/route';
import { type SourceKind, sourceKindOf } from '@/lib/plan/sources/source-kind';
import { type SourcesWithPasswords, sourcePresets } from '@/lib/plan/sources/sources';
import { resolveSourceCredentials } from '@/lib/store/open-sources';
import { getPlan, PlanStoreError } from '@/lib/store/plans';

/**
 * Measures each mirror preset and the plan's own mirrors by requesting the same files through the plan's proxy. A
 * client disconnect cancels the measurement.
 */
export const POST = route<{ params: Promise<{ planId: string }> }>(
  'plan:write',
  async (request, context): Promise<Response> => {
    const { planId } = await context.params;
    const plan = await getPlan(planId).catch((error: unknown) => {
      if (error instanceof PlanStoreError) return null;
      throw error;
    });
    if (!plan) return Response.json({ error: 'plan-gone' }, { status: 404 });
    const { artifacts } = plan.document;
    const own = await resolveSourceCredentials(plan.document);
    const isOwn = artifacts.kind === 'online' && sourceKindOf(artifacts) === 'own';
    const presets = {
      original: { ...own, mirrors: sourcePresets.original.mirrors },
      china: { ...own, mirrors: sourcePresets.china.mirrors },
    };
    const measure = <Name extends SourceKind>(tables: Record<Name, SourcesWithPasswords>): Promise<MeasuredSource[]> =>
      measureSources(tables, defaultProbeUrls, { signal: request.signal });
    const measured = await (isOwn ? measure({ ...presets, own }) : measure(presets));
    return Response.json({ questions: defaultProbeUrls.length, measured } satisfies SourceMeasure);
  },
);
