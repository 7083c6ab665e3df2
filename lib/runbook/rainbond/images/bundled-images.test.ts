import { expect, test } from 'vitest';
import type { BundleIndex } from '@/lib/plan/images/bundle-index';
import { type Rainbond, rainbondSchema } from '@/lib/plan/schema';
import { layoutBundle } from '../../testing/layout';
import { bundledImages } from './bundled-images';

const image = (path: string, tag: string) => ({ path: `images/${path}`, tags: [`r.example/rainbond/rbd-api:${tag}`] });
const images = [
  image('rainbond-6.9.3.tar.zst', 'v6.9.3-release'),
  image('rainbond-6.9.8.tar.zst', 'v6.9.8-release'),
  image('rainbond-5.17.3.tar.zst', 'v5.17.3-release'),
];
const bundle: BundleIndex = {
  folder: '/srv/bundle',
  files: images.map(({ path }) => ({ path, sizeBytes: 1, sha256: '0' })),
  images,
  manifests: {},
};
const carried = (installVersion = '') =>
  bundledImages(bundle, rainbondSchema.parse({ kind: '6.x', installVersion }) as Rainbond).map(({ path }) => path);

test('nodes get the image archive for the chart’s release', () => {
  expect(carried()).toEqual(['images/rainbond-6.9.3.tar.zst']);
});

test('uses both archives when the images are newer than the chart', () => {
  expect(carried('v6.9.8-release')).toEqual(['images/rainbond-6.9.3.tar.zst', 'images/rainbond-6.9.8.tar.zst']);
});

test('uses all archives when none matches the release', () => {
  const { images: _, ...rest } = bundle;
  const other = { ...rest, images: images.slice(2) };
  expect(bundledImages(other, rainbondSchema.parse({ kind: '6.x' }) as Rainbond)).toHaveLength(1);
});

test('matches the Rainbond 5.17 console image to its release', () => {
  const of = (version: string) => [
    `r.example/rainbond/rainbond-operator:v${version}-release`,
    `r.example/rainbond/rainbond:v${version}-release-allinone`,
  ];
  const layout = layoutBundle(...[...of('5.17.1'), ...of('5.17.3')].map((tag): [string, string] => [tag, 'amd64']));
  const rainbond = rainbondSchema.parse({ kind: '5.17', version: '5.17.3' }) as Rainbond;
  expect(bundledImages(layout, rainbond).flatMap(({ tags }) => tags)).toEqual(of('5.17.3'));
});

test('selects the release’s images and release-independent images from an OCI layout', () => {
  const layout = layoutBundle(
    ['r.example/rainbond/rainbond-operator:v6.9.3-release', 'amd64'],
    ['r.example/rainbond/rainbond-operator:v6.9.8-release', 'amd64'],
    ['r.example/rainbond/alpine:3', 'amd64'],
    ['registry.k8s.io/pause:3.10.2', 'amd64'],
  );
  const rainbond = rainbondSchema.parse({ kind: '6.x', installVersion: 'v6.9.8-release' }) as Rainbond;
  expect(bundledImages(layout, rainbond).flatMap(({ tags }) => tags)).toEqual([
    'r.example/rainbond/rainbond-operator:v6.9.8-release',
    'r.example/rainbond/alpine:3',
  ]);
});
