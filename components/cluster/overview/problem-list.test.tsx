import { expect, test, vi } from 'vitest';
import { htmlOf } from '@/components/ui/testing';
import type { ApplicationSummary } from '@/lib/cluster/applications/component';
import { disk, mysqlGroupSamplePlan, type Situation, sampleClusterView } from '@/lib/cluster/health/testing';
import { successfulReading } from '@/lib/cluster/reading';
import { componentReleases } from '@/lib/plan/releases/component-releases';
import { LiveClusterContext } from '../live-cluster';
import { ProblemList } from './problem-list';

vi.mock('next/navigation', () => ({ useRouter: () => ({}) }));

const installed = {
  ...{ runId: 'r', number: 1, state: 'succeeded' as const, plan: mysqlGroupSamplePlan, revision: 1 },
  ...{ releases: componentReleases, uninstalledBy: null, consoleUrl: null, startedAt: 0, finishedAt: 1 },
};
type Shown = Situation & { applications?: ApplicationSummary };
const viewOf = (situation: Shown) => {
  const view = sampleClusterView(situation);
  const unreached = view.unreached.map((each) => ({ ...each, values: { address: '10.0.0.1', port: 22 } }));
  return { ...view, unreached, applications: situation.applications };
};
const listIn = (situation: Shown, may = true, language: 'en' | 'zh' = 'en') =>
  htmlOf(
    <LiveClusterContext value={{ view: viewOf(situation), now: 0 }}>
      <ProblemList
        {...{ planId: 'p', installed, revision: 1, schedules: null, replacing: null }}
        rights={{ kubeconfig: may, check: may, start: may }}
      />
    </LiveClusterContext>,
    language,
  );

test('reports healthy only when the cluster is reachable and no host is down', async () => {
  expect(await listIn({})).toContain('The cluster is healthy');
  for (const situation of [{ blind: true }, { off: ['node-3'] }]) {
    expect(await listIn(situation)).not.toContain('The cluster is healthy');
    expect(await listIn(situation, true, 'zh')).toMatch(/data-tone="(bad|warn)"/);
  }
});

test('offers to remove a failed host and summarizes the impact of another failure', async () => {
  const html = await listIn({ off: ['node-3'] });
  expect(html).toContain('href="/plans/p/operations/remove-host?host=node-3&amp;gone=yes"');
  expect(html.match(/capabilities are degraded/g)).toHaveLength(1);
  expect(html).toMatch(/node-1, node-2 would take down/);
  expect(await listIn({ off: ['node-3'] }, false)).not.toContain('/operations/');
});

test('lists lost database quorum first, with a single recovery link', async () => {
  const html = await listIn({ off: ['node-3'], mysql: 0 });
  expect(html.match(/href="[^"]*"/g)?.[0]).toBe('href="/plans/p/operations/recover-mysql"');
  expect(html.match(/recover-mysql/g)).toHaveLength(1);
});

test('a full-disk warning links to the guide on freeing space', async () => {
  const html = await listIn({ readings: { filesystems: successfulReading([disk('node-2', 93)], 0) } });
  expect(html.match(/href="[^"]*"/g)).toEqual(['href="/manual/operate/disk-space"']);
});

test('the degraded capability count matches the status tiles', async () => {
  const situation = { off: ['node-3'] };
  const { length } = sampleClusterView(situation).capabilities.filter(({ state }) => state === 'degraded');
  expect(await listIn(situation)).toContain(`${length} capabilities are degraded`);
});

const named = (component: string) => ({ id: component, team: 'Sales', application: 'Shop', component });
const applications: ApplicationSummary = {
  total: 3,
  affected: [{ ...named('db'), state: 'down', hosts: ['node-3'] }],
  atRisk: [{ ...named('web'), outcome: 'returns' }],
  states: { down: 3, degraded: 0, running: 5, off: 0 },
  outcomes: { 'loses-data': 0, 'needs-person': 0, returns: 5, 'keeps-running': 0 },
};

test('lists applications that are down or at risk from another failure', async () => {
  const html = await listIn({ off: ['node-3'], applications });
  for (const text of ['Sales / Shop / db: down, ran on node-3', 'and 2 more', 'Sales / Shop / web and 4 more'])
    expect(html).toContain(text);
  expect(await listIn({ off: ['node-3'], applications }, true, 'zh')).toContain('Sales / Shop / db：不可用');
});

test('names a crashed application without reporting a platform problem', async () => {
  const html = await listIn({ applications });
  expect(html).toMatch(/Shop \/ db: down<.*The cluster is healthy.*Shop \/ web/s);
  expect(html).not.toMatch(/ data-tone="(bad|warn)"/);
});
