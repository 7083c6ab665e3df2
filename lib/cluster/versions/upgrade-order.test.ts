import { expect, test } from 'vitest';
import { lineOf } from '@/lib/modules/of-plan';
import { longhornReleases } from '@/lib/modules/storage/longhorn/release';
import { componentReleases, newestPatchOf } from '@/lib/plan/releases/component-releases';
import { installable } from '@/lib/plan/releases/kubernetes-releases';
import { samplePlan } from '@/lib/plan/samples';
import type { Plan } from '@/lib/plan/schema';
import type { LiveVersions } from './live-versions';
import { runningParts } from './running-versions';
import { upgradeOrder } from './upgrade-order';

const plan = samplePlan(() => {}, 'rainbond-three-hosts');
const current = { kubernetes: [`v1.${installable.newest}.99`], rainbond: ['6.99.0'] };
const steps = (live: LiveVersions) =>
  upgradeOrder(plan, runningParts({ plan, releases: componentReleases }, { ...current, ...live }));

test('a current cluster needs no upgrade', () => {
  expect(steps({ runc: ['1.99.0'] })).toEqual([]);
});

test('patches come first, then storage and Rainbond, and the next Kubernetes minor version last', () => {
  const order = steps({ kubernetes: ['v1.35.0'], containerd: ['2.0.0'], storage: ['1.11.0'], rainbond: ['6.8.0'] });
  expect(order.slice(0, 3)).toMatchObject([
    { name: 'containerd', version: componentReleases.containerd, how: 'install' },
    { version: newestPatchOf(35) },
    { name: 'Longhorn', version: longhornReleases.findLast((each) => each.startsWith('1.11.')) },
  ]);
  expect(order.slice(-3)).toMatchObject([
    { name: 'Longhorn' },
    { version: lineOf('6.x').releases[0]?.release },
    { version: newestPatchOf(36), untested: [] },
  ]);
});

test('an unfinished upgrade comes first, even to a version that Slipway doesn’t list', () => {
  const [first] = steps({ containerd: ['2.0.0'], runc: ['1.99.0', '1.99.1'] });
  expect(first).toMatchObject({ name: 'runc', version: '1.99.1', how: 'finish' });
});

test('Longhorn waits for the Kubernetes version that it requires', () => {
  expect(steps({ kubernetes: ['v1.33.99'], storage: ['1.10.0'] }).map(({ name }) => name)).toEqual(['Kubernetes']);
});

test('an offline cluster’s components are unknown until they are read', () => {
  const offline: Plan = { ...plan, artifacts: { kind: 'bundle', folder: '/srv/bundle' } };
  expect(runningParts({ plan: offline, releases: componentReleases }, { runc: ['1.4.0'] }).slice(1, 3)).toMatchObject([
    { part: 'containerd', versions: [], live: false },
    { part: 'runc', versions: ['1.4.0'], live: true },
  ]);
});
