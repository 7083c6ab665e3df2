import { expect, test } from 'vitest';
import { htmlOf } from '@/components/ui/testing';
import { componentReleases } from '@/lib/plan/releases/component-releases';
import { samplePlan, withRainbond } from '@/lib/plan/samples';
import { ClusterHeader } from './cluster-header';
import type { InstalledCluster } from './installed-cluster';
import { overallClusterStatus } from './overall';

const page = async (over: Partial<InstalledCluster>) => {
  const run = {
    runId: 'r',
    number: 3,
    state: 'succeeded' as const,
    revision: 1,
    releases: componentReleases,
    uninstalledBy: null,
    consoleUrl: null,
  };
  const installed = { ...run, plan: samplePlan((plan) => withRainbond(plan)), startedAt: 0, finishedAt: 724_000 };
  const html = await htmlOf(
    <ClusterHeader
      {...{
        planId: 'p',
        name: 'prod',
        overall: overallClusterStatus(null, []),
        kubernetes: '1.36.3',
        rainbond: '6.9.3',
      }}
      installed={{ ...installed, ...over }}
      certificatesEndAt={Date.UTC(2027, 5, 15)}
      rights={{ kubeconfig: true, check: true, start: true }}
    />,
    'en',
  );
  return html.replace(/<[^>]+>/g, '');
};

test('shows a failed or running install as unfinished', async () => {
  expect(await page({})).toMatch(/last install .* \(run 3, 12 min 4 s\) · certificates valid until 2027-06-15/);
  for (const over of [{ state: 'failed' as const }, { state: 'running' as const, finishedAt: null }])
    expect(await page(over)).toContain('install not finished');
});
