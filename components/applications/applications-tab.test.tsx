import type { ComponentProps } from 'react';
import { expect, test, vi } from 'vitest';
import { htmlOf } from '@/components/ui/testing';
import { reasons, warnings } from '@/lib/cluster/applications/component';
import { componentsOf } from '@/lib/cluster/applications/components-of';
import { inRainbond, manySamples, readingsOf, type Sample } from '@/lib/cluster/applications/testing';
import { samplePlan } from '@/lib/plan/samples';
import { ApplicationsTab } from './applications-tab';
import { listPage } from './list-page';

vi.mock('next/navigation', () => ({ useRouter: () => ({}) }));

const plan = samplePlan();
const hosts = plan.hosts.map(({ name }) => name);
const components = componentsOf(plan, readingsOf(plan, manySamples(120, hosts))).map((component) => ({
  ...component,
  backups: component.claims.map((claim) => ({ claim, last: { id: 'b', at: 1, consistent: false } })),
}));
const page = listPage(components, { search: 'service-119' });
const render = (props: Partial<ComponentProps<typeof ApplicationsTab>>, language?: 'en' | 'zh') =>
  htmlOf(
    <ApplicationsTab
      planId="p"
      live
      at={1}
      namesMissing
      backupsDamaged
      mayRestore
      hosts={hosts}
      total={120}
      {...page}
      {...props}
    />,
    language,
  );

test.each<[object, number, number]>([
  [{}, 120, 50],
  [{ page: '99' }, 120, 20],
  [{ page: '-1', state: 'x', search: ['a', 'b'] }, 120, 50],
  [{ search: ' SHOP  service-119' }, 1, 1],
  [{ state: 'down' }, 0, 0],
  [{ outcome: 'loses-data' }, 30, 30],
  [{ outcome: 'loses-data', host: 'node-2' }, 10, 10],
])('the filter %o matches %i components and shows %i', (query, matching, length) => {
  const found = listPage(components, query);
  expect([found.matching, found.rows.length]).toEqual([matching, length]);
});

test('shows authorized users a link to restore a volume’s latest backup', async () => {
  const html = await render({});
  expect(html).toContain('restore-volume?backup=b&amp;volume=shop%2Fdata-service-119-0');
  expect(html).toContain('May be inconsistent');
  expect(await render({ mayRestore: false })).not.toContain('restore-volume');
});

test('does not show an unreachable cluster’s application list as current or empty', async () => {
  expect(await render({ live: false })).toContain('This list is from');
  expect(await render({ live: false, at: null, total: 0, rows: [] })).not.toContain('No applications');
});

test.each(['en', 'zh'] as const)('every downtime reason has a message and a remedy in %s', async (language) => {
  const losses = [{ outcome: 'returns' as const, seconds: 59, reasons: [...reasons], hosts }];
  const rows = page.rows.flatMap((row) =>
    [true, false].map((on) => ({
      ...row,
      id: `${on}`,
      losses,
      warnings: [...warnings],
      storesData: on,
      fromRainbond: on,
    })),
  );
  const html = await render({ rows }, language);
  expect(html).toContain('tolerationSeconds');
  expect(html).not.toMatch(/(applications|runs)\.[a-z]/);
});

const renderSamples = (samples: Sample[], query = {}) =>
  render(
    listPage(
      componentsOf(plan, readingsOf(plan, samples)).map((each) => ({ ...each, backups: [] })),
      query,
    ),
  );

test('shows an application’s verdict above its components, even if the search hides the cause', async () => {
  const html = await renderSamples([inRainbond('web', ['db'], { on: hosts }), inRainbond('db')], { search: 'web' });
  expect(html).toMatch(/<b>mall<.*Back within.*<b>web<.*Back within.*It depends on db/s);
  expect(html).not.toContain('<b>db<');
});

test('names a dependency that is turned off', async () => {
  const html = await renderSamples([inRainbond('web', ['db']), inRainbond('db', [], { on: [] })]);
  expect(html).toContain('Dependency turned off: db');
});

test.each<[Sample, boolean]>([
  [{}, true],
  [{ volume: { storageClassName: 'nfs-client' } }, false],
  [{ container: { image: 'pgvector/pgvector' } }, false],
])('suggests more replicas for %j: %s', async (sample, suggested) => {
  const html = await renderSamples([sample]);
  expect([html.includes('It has one replica'), html.includes('Run two or more')]).toEqual([true, suggested]);
});
