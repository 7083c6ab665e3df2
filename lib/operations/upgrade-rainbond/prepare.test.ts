import { beforeEach, expect, test, vi } from 'vitest';
import { withRelease } from '@/lib/plan/releases/with-release';
import { databaseSchema, type Plan, registrySchema } from '@/lib/plan/schema';
import { goldenBundle, goldenInput } from '@/lib/runbook/testing';
import type { RainbondPreUpgradeState } from './inspect';
import { upgradeRainbond } from './operation';
import { prepareRainbondUpgrade } from './prepare';

const { plan: golden, facts } = goldenInput('upgrade-rainbond');
const plan: Plan = { ...withRelease(golden, '6.9.2'), artifacts: { kind: 'bundle', folder: '/srv/bundle' } };

/** Mock responses from the store, the cluster and the bundle. */
const known = vi.hoisted(() => ({
  installed: null as object | null,
  newest: null as unknown,
  reading: null as unknown,
  supplies: null as unknown,
}));
vi.mock('@/lib/cluster/installed', () => ({ loadInstalledState: async () => known.installed }));
vi.mock('@/lib/store/plans', () => ({ getPlan: async () => ({ document: known.newest, revision: 4 }) }));
vi.mock('@/lib/store/facts', () => ({ factsOf: async () => facts }));
vi.mock('@/lib/cluster/cluster-now', () => ({ readCurrentApplications: async () => null }));
vi.mock('./inspect', () => ({ readRainbond: async () => known.reading }));
vi.mock('../upgrade-kubernetes/supplies', () => ({ bundleOf: async () => known.supplies }));

const look: RainbondPreUpgradeState = { running: { oldest: '6.9.2', newest: '6.9.2' }, ill: [], nodes: [] };
/** The golden bundle has two images of Rainbond: hosts pull the others from the site's registry. */
const registry = registrySchema.parse({ kind: 'external', address: 'registry.cn-hangzhou.aliyuncs.com' });
const installed = { ...plan, registry };
const withPlans = (newest: Plan, before: Plan = newest) => ({
  installed: { plan: before, uninstalledBy: null },
  newest,
});

beforeEach(() => {
  const supplies = { ok: true, index: goldenBundle() };
  Object.assign(known, { ...withPlans(installed), reading: { ok: true, look }, supplies });
});
const prepared = (form: object = {}) => prepareRainbondUpgrade('p', upgradeRainbond.form.parse(form));

test('the bundle’s release is chosen, and installed with the settings of the newest revision', async () => {
  const { form, choices, runbook, refused, plan: shown } = await prepared();
  expect({ form, refused }).toEqual({ form: { version: '6.9.3', accept: 'no' }, refused: null });
  expect(choices?.version).toEqual([{ value: '6.9.3', text: '6.9.3' }]);
  expect(runbook?.rainbond).toEqual({ version: '6.9.3', installVersion: '' });
  expect(shown).toEqual(installed);
  expect((await prepared({ version: '6.9.3' })).runbook).toEqual(runbook);
});

test('a newer release in the plan does not count as an unapplied change', async () => {
  Object.assign(known, withPlans(withRelease(installed, '6.9.3'), installed));
  expect((await prepared()).refused).toBeNull();
});

test.each([
  [[], true],
  [['single-api'], false],
])('with the installed fixes %j, the review announces one API pod: %s', async (fixes, shown) => {
  known.installed = { ...known.installed, fixes };
  const { sections } = await prepared();
  expect(JSON.stringify(await sections?.()).includes('review.fixes.single-api')).toBe(shown);
});

const old = { ...installed, rainbond: { ...installed.rainbond, kind: '5.17', version: '5.17.3' } } as Plan;
test.each([
  { code: 'no-cluster', change: { installed: null } },
  { code: 'no-rainbond', change: withPlans({ ...installed, rainbond: { kind: 'none' } }) },
  { code: 'old-line', change: withPlans(old) },
  { code: 'changed', change: withPlans({ ...installed, hosts: installed.hosts.slice(1) }, installed) },
  {
    code: 'changed',
    change: withPlans({ ...installed, kubernetes: { ...installed.kubernetes, version: 'v1.37.3' } }, installed),
  },
  { code: 'unasked', change: { reading: { ok: false, problem: 'node-2: timeout' } } },
  { code: 'no-bundle', change: { supplies: { ok: false, code: 'no-bundle', values: { folder: '/srv/gone' } } } },
  { code: 'no-version', change: withPlans(withRelease(installed, '6.9.3')) },
])('refuses a Rainbond upgrade with the code $code', async ({ code, change }) => {
  if (code === 'no-version')
    known.reading = { ok: true, look: { ...look, running: { oldest: '6.9.3', newest: '6.9.3' } } };
  Object.assign(known, change);
  const { refused, why } = await prepared();
  expect(refused).toEqual({ code: 'not-compiled' });
  expect(why?.code).toBe(code);
});

test('refuses an ineligible release and lists the eligible ones', async () => {
  expect((await prepared({ version: '6.8.0' })).why).toEqual({
    code: 'no-such-version',
    values: { version: '6.8.0', versions: '6.9.3', found: '6.9.2' },
  });
});

test('unhealthy components and databases that Slipway doesn’t back up are risks to accept', async () => {
  const ill = [{ name: 'rbd-api', ready: 0, wanted: 1 }];
  const database = databaseSchema.parse({ kind: 'external', host: '10.0.0.51' });
  Object.assign(known, withPlans({ ...installed, database }), { reading: { ok: true, look: { ...look, ill } } });
  expect((await prepared()).why).toEqual({ code: 'risks', values: { count: 2 } });
  expect((await prepared({ accept: 'yes' })).refused).toBeNull();
});
