import { expect, test } from 'vitest';
import { lineOf } from '@/lib/modules/of-plan';
import { type Rainbond, rainbondSchema } from '../schema';
import { releaseName, releaseOf, versionsByName, versionsOf, withChartVersion } from './rainbond-releases';

const rainbond = (kind: Rainbond['kind'], more: object = {}) => rainbondSchema.parse({ kind, ...more }) as Rainbond;

test('a Rainbond release without its own chart uses the newest chart with an image tag override', () => {
  expect(versionsOf({ release: '6.9.8', chart: '6.9.3' })).toEqual({
    version: '6.9.3',
    installVersion: 'v6.9.8-release',
  });
  expect(versionsOf({ release: '6.9.3', chart: '6.9.3' })).toEqual({ version: '6.9.3', installVersion: '' });
});

test('identifies a release from its chart and image versions', () => {
  for (const kind of ['6.x', '5.17'] as const)
    for (const each of lineOf(kind).releases) expect(releaseOf(rainbond(kind, versionsOf(each)))).toBe(each);
  expect(releaseOf(rainbond('6.x'))?.release).toBe('6.9.3');
  expect(releaseOf(rainbond('6.x', { installVersion: 'v6.9.3-release' }))?.release).toBe('6.9.3');
});

test('custom images or an unpublished chart match no release', () => {
  expect(releaseOf(rainbond('6.x', { installVersion: 'v6.9.3-arm' }))).toBeUndefined();
  expect(releaseOf(rainbond('6.x', { version: '6.9.8' }))).toBeUndefined();
});

test('a release name converts to versions and back', () => {
  const versions = versionsByName('6.x', '6.9.8');
  expect(versions).toEqual({ version: '6.9.3', installVersion: 'v6.9.8-release' });
  expect(releaseName(rainbond('6.x', versions))).toBe('6.9.8');
  expect(versionsByName('6.x', '6.12.0')).toEqual({ version: '6.12.0', installVersion: '' });
  expect(releaseName(rainbond('6.x', { version: '6.12.0' }))).toBe('6.12.0');
});

test('switching to an unknown newer chart resets the image tag unless it is custom', () => {
  const typed = (installVersion: string, version: string) =>
    withChartVersion(rainbondSchema.parse({ kind: '6.x', installVersion }) as Rainbond, version).installVersion;
  expect(typed('v6.9.8-release', '6.12.0')).toBe('');
  expect(typed('v6.9.8-release', '6.9.2')).toBe('v6.9.8-release');
  expect(typed('patched', '6.12.0')).toBe('patched');
});
