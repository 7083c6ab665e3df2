import { afterAll, expect, test, vi } from 'vitest';
import { sampleFactsOf, samplePlan } from '@/lib/plan/samples';
import { planSchema } from '@/lib/plan/schema';
import { maintenanceRefusal } from '../enter-maintenance/guard';
import { prepare } from '../prepare';
import { type OperationName, operations } from '../registry';
import type { SiteState } from '../testing/fake-site';

const site = await vi.hoisted(async () => (await import('@/lib/operations/testing/fake-site')).fakeSite());
afterAll(site.close);
vi.mock('@/lib/cluster/open-reader', () => site.reader);
vi.mock('@/lib/hosts/connect', () => ({ connect: site.connect }));
vi.mock('@/lib/hosts/target-of', () => ({ targetOf: async (host: object) => host }));
vi.mock('@/lib/store/plans', () => ({ getPlan: async () => ({ document: state.plan, revision: 1 }) }));
vi.mock('@/lib/store/facts', () => ({ factsOf: async () => sampleFactsOf(state.plan) }));
vi.mock('@/lib/cluster/installed', () => ({ loadInstalledState: async () => ({ ...state, revision: 1 }) }));
vi.mock('../restore-platform/rehearsal/guard', () => ({ rehearsalRefusal: async () => null }));

type State = SiteState & { maintenance?: string[]; demoted?: string[]; runs?: string };
let state: State;
const plan = samplePlan(({ hosts }) => {
  hosts.push(
    ...hosts.slice(0, 1).map((host) => ({ ...host, name: 'node-4', address: '10.0.0.14', roles: ['worker' as const] })),
  );
});
const template = samplePlan(() => {}, 'rainbond-three-hosts');
const single = { ...plan, hosts: plan.hosts.slice(0, 1) };
const notReady = { 'node-1': 'Unknown' } as const;
const maintenance = ['node-1'];
const off = ['node-1'];

/** The reason for the refusal, or the steps. No step may run on a host that is off. */
async function outcome(name: OperationName, form: object, change: Partial<State>) {
  state = { plan, ...change };
  const kubernetes = { ...state.plan.kubernetes, ...(state.runs && { version: state.runs }) };
  site.show({ ...state, plan: { ...state.plan, kubernetes } });
  const { refused, why, runbook } = await prepare(name, 'plan', operations[name].form.parse(form));
  if (refused) return why?.code;
  expect(runbook?.hosts.filter((host) => state.off?.includes(host.name))).toEqual([]);
  return [...new Set(runbook?.steps.map(({ action }) => action))].join(' ');
}
type Case = [string, object, Partial<State>];

test.each<Case>([
  ['read-boot-id health-gate upgrade-drain reboot upgrade-return verify-health', {}, {}],
  ['unhealthy', {}, { notReady }],
  ['unhealthy', { only: 'node-2', accept: 'yes' }, { notReady }],
  ['read-boot-id reboot node-ready verify-health', { only: 'node-1' }, { notReady }],
  ['peers', { only: 'node-1', accept: 'yes' }, { notReady, off: ['node-2'] }],
  ['risks', { only: 'node-4' }, { notReady: { 'node-4': 'False' }, off }],
  ['read-boot-id reboot node-ready', { only: 'node-4', accept: 'yes' }, { notReady: { 'node-4': 'False' }, off }],
  ['unreachable', { only: 'node-1' }, { off }],
  ['read-boot-id reboot node-ready', { only: 'node-1' }, { maintenance }],
  ['in-maintenance', { only: 'node-2' }, { maintenance }],
  ['unasked', {}, { off: ['node-1', 'node-2'] }],
  ['other-version', {}, { runs: 'v1.1.0' }],
  ['no-such-host', { only: 'node-9' }, {}],
  ['not-ours', {}, { plan: planSchema.parse({ ...plan, kubernetes: { distribution: 'existing' } }) }],
  ['risks', {}, { plan: single }],
  ['read-boot-id health-gate reboot upgrade-return verify-health', { accept: 'yes' }, { plan: single }],
])('preparing a host restart returns %s for the form %j (case %#)', async (expected, form, change) => {
  expect(await outcome('restart-hosts', form, change)).toBe(expected);
});

test.each<Case>([
  ['health-gate enter-maintenance release-vips upgrade-drain', { host: 'node-1' }, {}],
  ['health-gate enter-maintenance release-vips upgrade-drain', { host: 'node-1' }, { maintenance }],
  ['health-gate enter-maintenance release-vips demote-mysql upgrade-drain', { host: 'node-1' }, { plan: template }],
  ['health-gate enter-maintenance upgrade-drain', { host: 'node-4' }, {}],
  ['health-gate enter-maintenance', { host: 'node-1', accept: 'yes' }, { plan: single }],
  ['enter-maintenance', { host: 'node-1' }, { plan: template, off }],
  ['enter-maintenance', { host: 'node-1' }, { off }],
  ['others', { host: 'node-2', accept: 'yes' }, { off }],
  ['others', { host: 'node-2', accept: 'yes' }, { maintenance }],
  ['risks', { host: 'node-1' }, { plan: single }],
  ['no-such-host', { host: 'node-9' }, {}],
  ['choose', {}, {}],
])('preparing to enter maintenance returns %s for the form %j (case %#)', async (expected, form, change) => {
  expect(await outcome('enter-maintenance', form, change)).toBe(expected);
});

test.each<Case>([
  [
    'end-maintenance restore-vip-priority restore-mysql-weight verify-health',
    { host: 'node-1' },
    { plan: template, maintenance },
  ],
  [
    'end-maintenance restore-vip-priority',
    { host: 'node-1', accept: 'yes' },
    { plan: template, maintenance, notReady },
  ],
  ['end-maintenance', { host: 'node-1', accept: 'yes' }, { plan: template, maintenance, off }],
  ['end-maintenance restore-vip-priority verify-health', { host: 'node-1' }, { maintenance }],
  ['end-maintenance restore-vip-priority', { host: 'node-1' }, { maintenance, off: ['node-2'] }],
  ['risks', { host: 'node-1' }, { maintenance, off }],
  ['end-maintenance', { host: 'node-1', accept: 'yes' }, { maintenance, off }],
  ['choose', { host: 'node-2' }, { maintenance }],
  ['none', { host: 'node-1' }, {}],
  ['end-maintenance restore-vip-priority verify-health', { host: 'node-1' }, { demoted: ['node-1'] }],
])('preparing to end maintenance returns %s for the form %j (case %#)', async (expected, form, change) => {
  expect(await outcome('end-maintenance', form, change)).toBe(expected);
});

test.each(['install', 'upgrade-kubernetes', 'upgrade-rainbond', 'drill'] as const)(
  '%s is refused during maintenance',
  async (name) => {
    expect(await outcome(name, {}, { maintenance })).toBe('in-maintenance');
  },
);

test.each(['renew-certificates', 'defragment-etcd'] as const)(
  '%s is refused only while the host in maintenance is off',
  async (name) => {
    expect(await outcome(name, {}, { maintenance, off })).toBe('in-maintenance');
    expect(await outcome(name, {}, { maintenance })).toMatch(/renew|defragment/);
  },
);

test('while a host is in maintenance, only that host or a lost host can be removed', async () => {
  expect(await outcome('remove-host', { host: 'node-2', accept: 'yes' }, { maintenance })).toBe('in-maintenance');
  const refusalOf = (host: string, gone: string) => maintenanceRefusal(state as never, 'remove-host', { host, gone });
  expect(await refusalOf('node-1', 'no')).toBeNull();
  expect(await refusalOf('node-2', 'yes')).toBeNull();
});

test('a backup avoids a host in maintenance that is still running', async () => {
  state = { plan, maintenance };
  site.show(state);
  const { form } = await prepare('back-up-etcd', 'plan', operations['back-up-etcd'].form.parse({}));
  expect(form.host).toBe('node-2');
});
