import { beforeEach, expect, test, vi } from 'vitest';
import type { ArtifactList } from '@/lib/artifacts/artifact-list';
import type { LiveVersions } from '@/lib/cluster/versions/live-versions';
import type { BundleIndex } from '@/lib/plan/images/bundle-index';
import { withVersions } from '@/lib/plan/releases/with-versions';
import type { Plan } from '@/lib/plan/schema';
import { goldenBundle, goldenInput } from '@/lib/runbook/testing';
import { fetchedBundle } from '@/lib/runbook/testing/fetched-bundle';
import en from '@/messages/en/operations/patch-components.json';
import { patchComponents } from './operation';
import { preparePatches } from './prepare';

const { plan, facts } = goldenInput('three-hosts-debian');
const releases = { containerd: '2.3.50', runc: '1.5.50', flannel: '0.28.50' };
const bundleWith = (containerd: string, flannel: string): BundleIndex =>
  JSON.parse(JSON.stringify(goldenBundle()).replaceAll('2.3.7', containerd).replaceAll('0.28.10', flannel));
const running = { containerd: ['2.3.50'], runc: ['1.5.50'], flannel: ['0.28.50'] };
let site: { document: Plan; live: LiveVersions; bundle: BundleIndex | null; requested?: ArtifactList };

vi.mock('@/lib/cluster/installed', () => ({ madeCluster: async () => ({ installed: { plan, releases } }) }));
vi.mock('@/lib/cluster/open-reader', () => ({ readLiveVersions: async () => site.live }));
vi.mock('@/lib/store/plans', () => ({ getPlan: async () => ({ document: site.document, revision: 4 }) }));
vi.mock('@/lib/store/facts', () => ({ factsOf: async () => facts }));
vi.mock('../upgrade-kubernetes/supplies', async (original) => ({
  ...(await original<object>()),
  bundleOf: async () => site.bundle && { ok: true, index: site.bundle },
  resolveOnlineArtifacts: async (_: Plan, list: ArtifactList) => {
    site.requested = list;
    return { ok: true, index: fetchedBundle(list, bundleWith('2.3.50', '0.28.50')) };
  },
}));
beforeEach(() => {
  site = { document: plan, live: running, bundle: null };
});
const prepared = (form = {}) => preparePatches('p', patchComponents.form.parse(form));

test('downloads an entered patch with its published checksum, and keeps the other versions', async () => {
  const { runbook, form } = await prepared({ runc: 'v1.5.51' });
  expect(runbook?.components).toEqual({ ...releases, runc: '1.5.51' });
  expect(site.requested?.files.find(({ path }) => path === 'runc.amd64')?.sum).toEqual({
    url: 'https://github.com/opencontainers/runc/releases/download/v1.5.51/runc.sha256sum',
  });
  expect((await prepared(form)).runbook).toEqual(runbook);
});

test('checks a bundle on all hosts, then patches one host at a time', async () => {
  site.bundle = bundleWith('2.3.51', '0.28.52');
  const { runbook } = await prepared();
  expect(runbook?.components).toEqual({ containerd: '2.3.51', flannel: '0.28.52' });
  const before = (id: string): string[] =>
    runbook?.steps.find((step) => step.id === id)?.needs.flatMap((need) => [need, ...before(need)]) ?? [];
  expect(before('update-container-runtime/node-1')).toContain('patch-check/node-3');
  expect(before('update-container-runtime/node-2').slice(0, 2)).toEqual([
    'health-gate/node-2',
    'update-container-runtime/node-1',
  ]);
  expect(before('flannel/node-1')).toContain('update-container-runtime/node-3');
  const ids = runbook?.steps.map(({ id }) => id);
  expect(ids).toEqual(expect.arrayContaining(runbook?.steps.flatMap(({ needs }) => needs) ?? []));
});

test.each([[['2.3.50', '2.3.51']], [['2.3.51']]])('finishes an interrupted run that left %s', async (containerd) => {
  site.live = { ...running, containerd };
  expect((await prepared()).runbook?.components?.containerd).toBe('2.3.51');
});

test.each<[keyof (typeof en.operations)['patch-components']['refused'], object, Partial<typeof site>]>([
  ['up-to-date', {}, {}],
  ['downgrade', { runc: '1.5.9' }, {}],
  ['downgrade', {}, { bundle: bundleWith('2.3.51', '0.28.9') }],
  ['not-a-patch', { containerd: '2.4.0' }, {}],
  ['not-supplied', { containerd: '2.3.52' }, { bundle: bundleWith('2.3.51', '0.28.50') }],
  ['other-kubernetes', {}, { bundle: goldenBundle('upgrade-kubernetes') }],
  ['unknown', {}, { live: { ...running, flannel: [] } }],
  ['changed', {}, { document: withVersions(plan, { kubernetes: 'v1.36.99' }) }],
])('refuses with %s', async (code, form, change) => {
  Object.assign(site, change);
  expect(await prepared(form)).toMatchObject({ runbook: null, why: { code } });
  expect(en.operations['patch-components'].refused).toHaveProperty(code);
});

test('refuses a manifest whose image is not in the bundle', async () => {
  site.bundle = { ...bundleWith('2.3.50', '0.28.51'), images: goldenBundle().images };
  expect((await prepared()).why?.values).toEqual({ image: 'ghcr.io/flannel-io/flannel:v0.28.51' });
});
