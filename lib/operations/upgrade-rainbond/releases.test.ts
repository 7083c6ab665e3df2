import { expect, test } from 'vitest';
import { lineOf } from '@/lib/modules/of-plan';
import type { BundleIndex } from '@/lib/plan/images/bundle-index';
import { releaseName } from '@/lib/plan/releases/rainbond-releases';
import { withRelease } from '@/lib/plan/releases/with-release';
import type { Rainbond } from '@/lib/plan/schema';
import { goldenBundle, goldenInput } from '@/lib/runbook/testing';
import { availableReleases, nextReleases } from './releases';

const { plan } = goldenInput('upgrade-rainbond');
const rainbond = plan.rainbond as Rainbond;

const usual = goldenBundle();
const operator = (release: string) => ({
  path: `images/rainbond-${release}.tar.zst`,
  tags: [`${rainbond.imageRepository}/rainbond-operator:v${release}-release`],
});
const listed = lineOf('6.x').releases.map(({ release }) => release);
const withImages = (...releases: string[]): BundleIndex => ({ ...usual, images: releases.map(operator) });

test('a bundle offers releases for which it has both the operator image and the chart', () => {
  expect(availableReleases(plan, rainbond, withImages('6.9.2', '6.9.8', '6.9.10'))).toEqual(['6.9.8']);
  const files = [...usual.files, { path: 'charts/rainbond-6.9.10.tgz', sizeBytes: 1, sha256: '0'.repeat(64) }];
  expect(availableReleases(plan, rainbond, { ...withImages('6.9.8', '6.9.10'), files })).toEqual(['6.9.10', '6.9.8']);
});

test('without a bundle, offers every known release, newest first', () => {
  expect(availableReleases(plan, rainbond, null)).toEqual(listed);
});

test('offers an unlisted release from the plan, with its custom images', () => {
  const own = { ...rainbond, version: '6.99.0', installVersion: 'v6.99.1-site' };
  const wishing = { ...plan, rainbond: own };
  expect(availableReleases(wishing, own, null).slice(0, 2)).toEqual(['6.99.0', listed[0]]);
  expect(withRelease(wishing, '6.99.0').rainbond).toEqual(own);
});

test('offers only newer releases, or the target of an unfinished upgrade', () => {
  const available = ['6.9.8', '6.9.3', '6.9.2'];
  expect(nextReleases(available, { oldest: '6.9.3', newest: '6.9.3' }, rainbond)).toEqual(['6.9.8']);
  // A partial upgrade can be continued.
  expect(nextReleases(available, { oldest: '6.9.3', newest: '6.9.8' }, rainbond)).toEqual(['6.9.8']);
  // All components are upgraded, but the run was interrupted during verification.
  expect(nextReleases(available, { oldest: '6.9.8', newest: '6.9.8' }, rainbond)).toEqual(['6.9.8']);
  const after = withRelease(plan, '6.9.8').rainbond as Rainbond;
  expect(releaseName(after)).toBe('6.9.8');
  expect(nextReleases(available, { oldest: '6.9.8', newest: '6.9.8' }, after)).toEqual([]);
});

test('accepts a newer unlisted release from the form if its chart is available', () => {
  const newest = (asked: string, bundle: BundleIndex | null = null) =>
    availableReleases(plan, rainbond, bundle, asked)[0];
  expect(['6.12.0', '7.0.0', '6.12.0-x'].map((asked) => newest(asked))).toEqual(['6.12.0', listed[0], listed[0]]);
  expect(newest('6.12.0', withImages('6.9.8'))).toBe('6.9.8');
});
