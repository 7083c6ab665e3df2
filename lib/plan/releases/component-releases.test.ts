import { expect, test } from 'vitest';
import {
  componentReleases,
  containerdSupportedUntil,
  defaultKubernetesVersion,
  newestPatchOf,
} from './component-releases';
import { kubernetesReleases } from './kubernetes-releases';
import { isAtLeast, parseVersion } from './version';

test('new plans get the newest patch whose images are known', () => {
  const [, minor = 0, patch] = parseVersion(defaultKubernetesVersion) ?? [];
  expect(patch).toBe(Math.max(...(kubernetesReleases[minor]?.images.map(({ to }) => to) ?? [])));
  expect(newestPatchOf(99)).toBeNull();
});

test('the default containerd suits every listed Kubernetes version and has the longest support', () => {
  for (const { containerd } of Object.values(kubernetesReleases))
    expect(containerd.some((needed) => isAtLeast(componentReleases.containerd, needed))).toBe(true);
  const line = parseVersion(componentReleases.containerd)?.slice(0, 2).join('.') ?? '';
  const dates = Object.values(containerdSupportedUntil);
  expect(containerdSupportedUntil[line]).toBe(dates.sort().at(-1));
});
