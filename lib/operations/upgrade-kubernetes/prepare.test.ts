import { beforeEach, expect, test, vi } from 'vitest';
import type { ArtifactList } from '@/lib/artifacts/artifact-list';
import type { BundleIndex } from '@/lib/plan/images/bundle-index';
import type { Plan } from '@/lib/plan/schema';
import { goldenBundle, goldenInput } from '@/lib/runbook/testing';
import { fetchedBundle } from '@/lib/runbook/testing/fetched-bundle';
import { withKubeadmSettings } from '../kubeadm-settings';
import type { PreUpgradeStateResult } from './inspect';
import { upgradeKubernetes } from './operation';
import { prepareUpgrade } from './prepare';
import { kubernetesArtifacts, type Supplies } from './supplies';

const { plan: wanted, facts } = goldenInput('upgrade-kubernetes');
const plan: Plan = { ...wanted, kubernetes: { ...wanted.kubernetes, version: 'v1.36.3' } };
const next = goldenBundle('upgrade-kubernetes');

/** Mock responses from the store, the cluster and the bundle. */
const known = vi.hoisted(() => ({
  installed: null as object | null,
  newest: null as unknown,
  reading: null as unknown,
  supplies: null as unknown,
}));
vi.mock('@/lib/cluster/installed', () => ({
  loadInstalledState: async () => known.installed,
  madeCluster: async () => ({ installed: known.installed, kubeconfig: '' }),
}));
vi.mock('@/lib/store/plans', () => ({ getPlan: async () => ({ document: known.newest, revision: 4 }) }));
vi.mock('@/lib/store/facts', () => ({ factsOf: async () => facts }));
vi.mock('./inspect', () => ({ readCluster: async () => known.reading }));
vi.mock('./supplies', async (original) => ({
  ...(await original<typeof import('./supplies')>()),
  bundleOf: async () => known.supplies,
  resolveOnlineArtifacts: async (_: Plan, list: ArtifactList) => bundle(fetchedBundle(list, next)),
}));

const look = {
  running: { oldest: 'v1.36.3', newest: 'v1.36.3', kubelet: 'v1.36.3' },
  ...{ etcd: '3.6.8', containerd: '2.3.7', ill: [] as string[], strangers: [], drains: {}, atOnce: 1 },
  ...{ deprecated: [], since: 0, helm: [] },
};
const settings = { controlPlaneEndpoint: '10.0.0.100:6443', etcd: {} };
const bundle = (index: BundleIndex): Supplies => ({ ok: true, index });

beforeEach(() => {
  const reading: PreUpgradeStateResult = { ok: true, settings, look };
  Object.assign(known, { installed: { plan, uninstalledBy: null }, newest: plan, reading, supplies: bundle(next) });
});
const prepared = (form: object = {}) => prepareUpgrade('p', upgradeKubernetes.form.parse(form));

test('selects the bundle’s version and compiles from the latest revision', async () => {
  const { form, choices, runbook, refused, revision, plan: shown } = await prepared();
  expect({ form, refused, revision }).toEqual({
    form: { version: 'v1.37.3', accept: 'no' },
    refused: null,
    revision: 4,
  });
  expect(choices?.version).toEqual([{ value: 'v1.37.3', text: 'v1.37.3' }]);
  expect(runbook?.kubernetes).toBe('v1.37.3');
  expect(runbook?.steps.some(({ action }) => action === 'upgrade-etcd')).toBe(true);
  expect(shown.kubernetes.version).toBe('v1.36.3');
  expect((await prepared({ version: 'v1.37.3' })).runbook).toEqual(runbook);
});

const withoutNewerEtcd = {
  ...next,
  images: next.images.map((image) => ({ ...image, tags: image.tags.filter((tag) => !tag.endsWith('etcd:3.6.17-0')) })),
};
test.each([
  { code: 'no-cluster', change: { installed: null } },
  { code: 'not-ours', change: { newest: { ...plan, kubernetes: { ...plan.kubernetes, distribution: 'existing' } } } },
  { code: 'not-ours', change: { reading: { ok: true, look, settings: null } } },
  { code: 'no-containerd', change: { reading: { ok: true, settings, look: { ...look, containerd: '' } } } },
  { code: 'changed', change: { newest: { ...plan, hosts: plan.hosts.slice(1) } } },
  { code: 'unasked', change: { reading: { ok: false, problem: 'node-2: timeout' } } },
  { code: 'no-bundle', change: { supplies: { ok: false, code: 'no-bundle', values: { folder: '/srv/gone' } } } },
  { code: 'no-version', change: { supplies: bundle(goldenBundle()) } },
  { code: 'no-etcd', change: { supplies: bundle(withoutNewerEtcd) } },
  { code: 'ill', change: { reading: { ok: true, settings, look: { ...look, ill: ['node-2'] } } } },
])('refuses a Kubernetes upgrade with the code $code', async ({ code, change }) => {
  Object.assign(known, change);
  const { refused, why } = await prepared();
  expect(refused).toEqual({ code: 'not-compiled' });
  expect(why?.code).toBe(code);
});

test('refuses an ineligible version and lists the eligible ones', async () => {
  expect((await prepared({ version: 'v1.36.2' })).why).toEqual({
    code: 'no-such-version',
    values: { version: 'v1.36.2', versions: 'v1.37.3', found: 'v1.36.3' },
  });
});

test('online, accepts an unlisted patch of a known minor version, and resumes it', async () => {
  known.supplies = null;
  expect((await prepared({ version: '1.36.99' })).runbook?.kubernetes).toBe('v1.36.99');
  for (const version of ['v1.36.0', 'v1.99.0', 'v1.36.99-rc.1', 'latest'])
    expect((await prepared({ version })).why?.code, version).toBe('no-such-version');
  known.reading = { ok: true, settings, look: { ...look, running: { ...look.running, newest: 'v1.36.99' } } };
  expect((await prepared()).runbook?.kubernetes).toBe('v1.36.99');
});

test('risks must be accepted, and become part of the runbook', async () => {
  const drain = (alone: string[]) => ({
    ...{ nodes: {}, etcd: {}, members: {}, alone, held: [], local: [], volumes: [] },
    room: { asked: { cpu: 0, memory: 0 }, free: { cpu: 0, memory: 0 } },
  });
  const withPods = (...alone: string[]) => {
    known.reading = { ok: true, settings, look: { ...look, drains: { 'node-4': drain(alone) } } };
  };
  withPods('web/by-hand');
  expect((await prepared()).why).toEqual({ code: 'risks', values: { count: 1 } });
  const accepted = await prepared({ accept: 'yes' });
  expect(accepted.refused).toBeNull();
  withPods('web/by-hand', 'web/later');
  expect((await prepared({ accept: 'yes' })).runbook).not.toEqual(accepted.runbook);
});

test('an existing cluster gets new binaries but keeps its units, containerd and pod network', async () => {
  const { plan: existing } = goldenInput('upgrade-existing');
  Object.assign(known, { installed: { plan: existing, uninstalledBy: null }, newest: existing });
  const { runbook, refused } = await prepared({ accept: 'yes' });
  expect(refused).toBeNull();
  expect(runbook?.steps.map(({ id }) => id)).toContain('kubelet/node-4');
  expect(runbook?.steps.flatMap(({ files }) => files)).toEqual([]);
});

test('external etcd is backed up but not upgraded', async () => {
  const { plan: existing } = goldenInput('upgrade-existing');
  const reading = { ok: true, look, settings: { ...settings, etcd: { external: {} } } };
  Object.assign(known, { installed: { plan: existing, uninstalledBy: null }, newest: existing, reading });
  const { runbook, refused } = await prepared({ accept: 'yes' });
  expect(refused).toBeNull();
  const steps = runbook?.steps ?? [];
  expect(steps.flatMap(({ action }) => (action.includes('etcd') ? [action] : []))).toEqual(['back-up-etcd']);
  expect(steps.find(({ action }) => action === 'upgrade-check')?.act).toContain("voters=''");
});

test('an existing cluster’s images use the repository in its kubeadm configuration', () => {
  const { plan: existing } = goldenInput('upgrade-existing');
  const named = withKubeadmSettings(existing, { ...settings, imageRepository: 'hub.corp.example/k8s' });
  const names = kubernetesArtifacts(named, facts, null).images.map(({ name }) => name);
  expect(names).toContain('hub.corp.example/k8s/kube-apiserver:v1.37.3');
  expect(names.filter((name) => !name.startsWith('hub.corp.example/k8s/'))).toEqual([]);
});

test('a restarted minor upgrade still drains hosts when only kubelets remain', async () => {
  const running = { oldest: 'v1.37.3', newest: 'v1.37.3', kubelet: 'v1.36.3' };
  known.reading = { ok: true, settings, look: { ...look, running, etcd: '3.7.0' } };
  expect((await prepared()).runbook?.steps.map(({ id }) => id)).toContain('upgrade-drain/node-4');
});
