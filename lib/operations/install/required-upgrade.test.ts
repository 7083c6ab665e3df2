import { beforeEach, expect, test, vi } from 'vitest';
import { HostError } from '@/lib/hosts/error';
import { withRelease } from '@/lib/plan/releases/with-release';
import { samplePlan, withRainbond } from '@/lib/plan/samples';
import type { Plan } from '@/lib/plan/schema';
import { findRequiredUpgrade } from './required-upgrade';

const known = vi.hoisted(() => ({
  installed: null as { plan: Plan } | null,
  /** The API's `/version` response, or an error to simulate an unreachable cluster. */
  version: 'v1.36.3' as string | Error,
  images: [] as string[],
  kubelets: [] as string[],
}));
vi.mock('@/lib/cluster/open-reader', () => ({
  askCluster: async (_planId: string, work: (api: object) => Promise<unknown>) => {
    if (known.version instanceof Error) throw known.version;
    return work({ get: async () => ({ gitVersion: known.version }), list: async (path: string) => listOf(path) });
  },
}));

const listOf = (path: string) =>
  path.endsWith('/pods')
    ? known.images.map((image) => ({
        metadata: { name: image, labels: { name: image.split(':')[0] } },
        spec: { containers: [{ name: 'main', image: `r.example/rainbond/${image}` }] },
        status: { phase: 'Running' },
      }))
    : path.endsWith('/rbdcomponents')
      ? known.images.map((image) => ({ metadata: { name: image.split(':')[0] }, spec: { image } }))
      : path.endsWith('/rainbondclusters')
        ? [{ metadata: { name: 'rainbondcluster' }, spec: {} }]
        : path.endsWith('/nodes')
          ? known.kubelets.map((kubeletVersion) => ({ status: { nodeInfo: { kubeletVersion } } }))
          : [];

const plan = samplePlan();
const newer = samplePlan((made) => {
  made.kubernetes.version = 'v1.37.3';
});
const silent = new HostError('timeout', { host: 'node-1' });

const beyond = (wanted: Plan) => findRequiredUpgrade('p', known.installed?.plan ?? null, wanted);

beforeEach(() => Object.assign(known, { installed: { plan }, version: 'v1.36.3', images: [], kubelets: [] }));

test('requires an upgrade if the cluster’s version differs from the plan', async () => {
  expect(await beyond(newer)).toEqual({
    code: 'upgrade',
    values: { found: 'v1.36.3', wanted: 'v1.37.3' },
  });
});

test('does not query the cluster before the first install', async () => {
  known.version = new Error('asked');
  known.installed = null;
  expect(await beyond(newer)).toBeNull();
});

test('after a manual upgrade, accepts only a plan with the new version', async () => {
  known.version = 'v1.37.3';
  expect(await beyond(newer)).toBeNull();
  expect(await beyond(plan)).toEqual({ code: 'upgrade', values: { found: 'v1.37.3', wanted: 'v1.36.3' } });
});

test('after a failed upgrade, an install doesn’t downgrade the hosts that are ahead', async () => {
  known.kubelets = ['v1.36.3', 'v1.37.3'];
  expect((await beyond(plan))?.values.found).toBe('v1.37.3');
});

test('an unreachable cluster can be installed again, in its installed version only', async () => {
  known.version = silent;
  expect(await beyond(plan)).toBeNull();
  expect((await beyond(newer))?.values.found).toBe('v1.36.3');
});

const on = (release: string): Plan => withRelease(samplePlan(withRainbond), release);
const images = (...releases: string[]) =>
  releases.map((release, index) => `${index === 0 ? 'rbd-api' : 'rbd-worker'}:v${release}-release`);

test('a newer Rainbond release requires an upgrade, even after an interrupted one', async () => {
  known.installed = { plan: on('6.9.2') };
  known.images = images('6.9.2', '6.9.3');
  expect(await beyond(on('6.9.3'))).toEqual({
    code: 'upgrade-rainbond',
    values: { found: '6.9.2', wanted: '6.9.3' },
  });
});

test.each([
  { title: 'a rollback to an older release', before: '6.9.3', wanted: '6.9.2', runs: ['6.9.3'] },
  { title: 'a manually installed release', before: '6.9.2', wanted: '6.9.3', runs: ['6.9.3'] },
  { title: 'a Rainbond installation with nothing running yet', before: '6.9.2', wanted: '6.9.3', runs: [] },
])('allows an install for $title', async ({ before, wanted, runs }) => {
  known.installed = { plan: on(before) };
  known.images = images(...runs);
  expect(await beyond(on(wanted))).toBeNull();
});

test('allows installing a 5.17 patch, which has no upgrade operation, but not 6.x over 5.17', async () => {
  const old = (version: string): Plan => {
    const made = samplePlan(withRainbond);
    return { ...made, rainbond: { ...made.rainbond, kind: '5.17', version, installVersion: '' } as Plan['rainbond'] };
  };
  known.installed = { plan: old('5.17.2') };
  known.images = images('5.17.2');
  expect(await beyond(old('5.17.3'))).toBeNull();
  expect((await beyond(on('6.9.3')))?.values.found).toBe('5.17.2');
});

test('refuses another image repository if it would undo an upgrade made in Rainbond’s console', async () => {
  const moved = on('6.9.2');
  Object.assign(moved.rainbond, { imageRepository: 'mirror.example/rainbond' });
  known.installed = { plan: on('6.9.2') };
  known.images = images('6.9.2');
  expect(await beyond(moved)).toBeNull();
  known.images = images('6.9.2', '6.9.3');
  expect(await beyond(moved)).toEqual({ code: 'upgrade-rainbond', values: { found: '6.9.3', wanted: '6.9.2' } });
  expect(await beyond(on('6.9.2'))).toBeNull();
});
