import { createTranslator, type Messages } from 'next-intl';
import { beforeEach, expect, test, vi } from 'vitest';
import { languages } from '@/lib/i18n/languages';
import { textsOf } from '@/lib/i18n/messages';
import { longhornReleases, longhornRelease as newer, releaseOf } from '@/lib/modules/storage/longhorn/release';
import { withVersions } from '@/lib/plan/releases/with-versions';
import { goldenBundle, goldenInput } from '@/lib/runbook/testing';
import { fetchedBundle } from '@/lib/runbook/testing/fetched-bundle';
import { findRequiredUpgrade } from '../install/required-upgrade';
import { upgradeLonghorn } from './operation';
import { prepareLonghornUpgrade } from './prepare';
import { sampleVolume, unfitVolumes } from './testing';
import { pathRefusal } from './upgrade-path';

const older = longhornReleases.at(-2) ?? newer;
const { plan: upgraded, facts } = goldenInput('first-template');
const plan = withVersions(upgraded, { storage: older });
const bundle = goldenBundle('first-template');

const pod = (cpu: string, component = '') => ({
  metadata: { labels: { 'longhorn.io/component': component } },
  spec: { nodeName: 'n0', containers: [{ image: `manager:v${older}`, resources: { requests: { cpu } } }] },
});
const node = {
  metadata: { name: 'n0' },
  status: { allocatable: { cpu: '4' }, conditions: [{ type: 'Ready', status: 'True' }] },
};
const managers = (release: string, numberReady = 3) => ({
  'current-longhorn-version': { value: `v${release}` },
  'longhorn-manager': {
    spec: { template: { spec: { containers: [{ image: `mirror:5000/longhorn-manager:v${release}` }] } } },
    status: { numberReady, desiredNumberScheduled: 3 },
  },
});
const backup = (change: object = {}) => ({
  catalog: [
    {
      planId: 'p',
      at: Date.now(),
      api: { ca: 'a' },
      missing: [],
      volumes: [{ namespace: 'shop', claim: 'db' }],
      ...change,
    },
  ],
});

/** The store's contents, and the cluster's objects by the last segment of their path. */
let given: Record<string, unknown>;
beforeEach(() => {
  given = {
    ...{ installed: plan, newest: plan, bundle, ...backup(), ...managers(older) },
    ...{ volumes: [sampleVolume(older)], backingimages: [], nodes: [node] },
    pods: [pod('480m', 'instance-manager'), pod('3040m')],
  };
});
const read = async (path: string) => given[path.split('/').at(-1) ?? ''];
vi.mock('@/lib/cluster/open-reader', () => ({
  askCluster: (_id: string, ask: (api: object) => unknown) => ask({ get: read, list: read }),
}));
vi.mock('@/lib/cluster/installed', () => ({ loadInstalledState: async () => ({ plan: given.installed }) }));
vi.mock('@/lib/store/plans', () => ({ getPlan: async () => ({ document: given.newest, revision: 4 }) }));
vi.mock('@/lib/store/facts', () => ({ factsOf: async () => facts }));
vi.mock('@/lib/recovery/settings', () => ({
  backupSettings: async () => ({ target: {}, catalog: given.catalog }),
  isDamaged: () => given.damaged,
}));
vi.mock('../volumes/inspect', () => ({ inspectVolumes: async () => ({ leftOut: [] }) }));
vi.mock('../upgrade-kubernetes/supplies', () => ({
  bundleOf: async () => given.bundle && { ok: true, index: given.bundle },
  resolveOnlineArtifacts: async (_plan: unknown, list: never) => ({ ok: true, index: fetchedBundle(list, bundle) }),
}));

const translators = languages.map((locale) =>
  createTranslator({ locale, messages: textsOf(locale) as Messages, onError: (error) => expect.fail(error.message) }),
);

/** Also formats every message of the review in both languages. */
async function prepared(change: object = {}, form: object = {}) {
  Object.assign(given, change);
  const result = await prepareLonghornUpgrade('p', upgradeLonghorn.form.parse(form));
  const lines = ((await result.sections?.()) ?? []).flatMap((section) => [section.title, ...section.lines]);
  const { why } = result;
  if (why && why.code !== 'bundle-lacks-image') lines.push({ text: `refused.${why.code}`, values: why.values });
  for (const { rich } of translators)
    for (const { text, values } of lines)
      Reflect.apply(rich, null, [`operations.upgrade-longhorn.${text}`, { ...values, mono: String, strong: String }]);
  return { ...result, code: result.refused ? why?.code : null, texts: lines.map(({ text }) => text) };
}

test('every release has its own checksum, and can be reached from the previous one', () => {
  const sums = longhornReleases.map((release) => releaseOf({ release }).manifest.sha256);
  expect(new Set(sums).size).toBe(sums.length);
  for (const [index, release] of longhornReleases.slice(1).entries())
    expect(pathRefusal(longhornReleases.slice(index, index + 1), release)).toBeNull();
});

test.each([
  [['1.9.2'], '1.10.0', undefined],
  [['1.12.9'], '1.12.10', undefined],
  [['1.12.1', '1.11.3'], '1.12.1', undefined],
  [['1.12.1', '1.11.3'], '1.13.0', 'skips'],
  [['1.12.1'], '2.0.0', 'skips'],
  [['1.12.1'], '1.12.0', 'downgrade'],
  [['1.11.3', '1.12.1'], '1.11.4', 'downgrade'],
])('the path from %j to %s is refused as %s', (running, version, code) => {
  expect(pathRefusal(running, version)?.code).toBe(code);
});

test.each<[string, object]>([
  ['from a bundle', {}],
  ['online', { bundle: null }],
  ['if the plan already names it', { newest: upgraded }],
  ['if only the engines are old', { installed: upgraded, newest: upgraded, ...managers(newer) }],
  ['if only the plan is old', { ...managers(newer), volumes: [sampleVolume(newer)] }],
])('upgrades to the next release %s', async (_title, change) => {
  const { code, runbook } = await prepared(change);
  expect([code, runbook?.storage]).toEqual([null, newer]);
  for (const image of releaseOf({ release: newer }).images) expect(runbook?.steps[0]?.verify).toContain(image);
});

const finished = { installed: upgraded, newest: upgraded, ...managers(newer), volumes: [sampleVolume(newer)] };
test.each<[string, object, string]>([
  ['no-version', finished, ''],
  ['current', finished, `v${newer}`],
  ['downgrade', finished, older],
  ['skips', {}, '1.99.0'],
  ['skips', { volumes: [sampleVolume('1.9.0')] }, newer],
  ['no-such-version', {}, 'latest'],
  ['changed', { newest: { ...plan, storage: { ...plan.storage, replicas: 1 } } }, ''],
  ['other-storage', { installed: { ...plan, storage: { kind: 'none' } } }, ''],
  ['not-in-bundle', { bundle: { ...bundle, files: bundle.files.map((file) => ({ ...file, sha256: '0' })) } }, ''],
  [
    'bundle-lacks-image',
    { bundle: { ...bundle, images: bundle.images.filter(({ tags }) => !/csi-resizer/.test(`${tags}`)) } },
    '',
  ],
])('refuses with %s (%#)', async (code, change, version) => {
  expect(await prepared(change, { version, accept: 'yes' })).toMatchObject({ code, runbook: null });
});

test.each<[string, object]>([
  ...unfitVolumes.map(([problem, change]): [string, object] => [problem, { volumes: [sampleVolume(older, change)] }]),
  ['node', { nodes: [{ ...node, spec: { unschedulable: true } }] }],
  ['cpu', { pods: [pod('480m', 'instance-manager'), pod('3041m')] }],
  ['cpu', { pods: [pod('480m', 'instance-manager'), pod('50m', 'engine-image'), pod('2941m')] }],
  ['managers', managers(older, 2)],
  [
    'backingImage',
    { backingimages: [{ metadata: { name: 'b' }, status: { diskFileStatusMap: { d: { state: 'failed' } } } }] },
  ],
])('the problem %s can’t be accepted (%#)', async (problem, change) => {
  const { code, texts } = await prepared(change, { accept: 'yes' });
  expect([code, texts]).toEqual(['unhealthy', expect.arrayContaining([`problem.${problem}`])]);
});

test.each<[string, object]>([
  ['backup', { catalog: [] }],
  ['backup', backup({ at: Date.now() - 25 * 3600_000 })],
  ['backup', backup({ missing: [{}] })],
  ['backup', { damaged: true }],
  ['unsaved', backup({ volumes: [] })],
  ['unhealthy', managers(newer, 0)],
])('the risk %s must be accepted (%#)', async (risk, change) => {
  expect(await prepared(change)).toMatchObject({ code: 'risks', texts: expect.arrayContaining([`risk.${risk}`]) });
  expect((await prepared(change, { accept: 'yes' })).code).toBeNull();
});

test('an install neither upgrades nor downgrades Longhorn', async () => {
  expect((await findRequiredUpgrade('p', plan, upgraded))?.code).toBe('upgrade-longhorn');
  expect((await findRequiredUpgrade('p', upgraded, plan))?.code).toBe('upgrade-longhorn');
});
