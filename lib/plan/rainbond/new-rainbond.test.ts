import { expect, test } from 'vitest';
import { lineOf } from '@/lib/modules/of-plan';
import { versionsByName } from '../releases/rainbond-releases';
import { sampleBundle } from '../samples';
import { newRainbond } from './new-rainbond';

const holding = (...tags: string[]) => {
  const index = sampleBundle();
  index.images.push({ path: 'images/rainbond.tar', tags });
  return index;
};

test('a new plan uses the newest Rainbond release', () => {
  expect(newRainbond('6.x', null)).toMatchObject(versionsByName('6.x', lineOf('6.x').releases[0]?.release ?? ''));
  expect(newRainbond('5.17', sampleBundle())).toMatchObject({ version: '5.17.3', installVersion: '' });
  expect(newRainbond('none', null)).toEqual({ kind: 'none' });
});

test('a new plan uses the Rainbond release found in the bundle', () => {
  const bundle = holding(
    'r.example/a/rainbond-operator:v6.9.3-release',
    'r.example/a/rainbond-operator:v5.17.2-release',
  );
  expect(newRainbond('6.x', bundle)).toMatchObject({ version: '6.9.3', installVersion: '' });
  expect(newRainbond('5.17', bundle)).toMatchObject({ version: '5.17.1', installVersion: 'v5.17.2-release' });
});

test('a new plan preloads BuildKit unless the bundle lacks the image', () => {
  expect(newRainbond('6.x', null)).toMatchObject({ preload: 'dockerfile', internetAccess: { kind: 'direct' } });
  const bundle = structuredClone(sampleBundle());
  expect(newRainbond('6.x', bundle)).toMatchObject({ preload: 'images', internetAccess: { kind: 'none' } });
  bundle.images[0]?.tags.push('r.example/rainbond/buildkit:v0.12.0');
  expect(newRainbond('6.x', bundle)).toMatchObject({ preload: 'dockerfile' });
});

test('a new 5.17 plan has one console replica', () => {
  expect(newRainbond('5.17', null)).toMatchObject({ consoleReplicas: 1 });
  expect(newRainbond('6.x', null)).toMatchObject({ consoleReplicas: 2 });
});
