import { describe, expect, test } from 'vitest';
import { newestPatchOf } from '@/lib/plan/releases/component-releases';
import { classifyUpgradeVersions, defaultUpgradeVersion, findEtcdImageTag, knownReleases } from './versions';

const whole = (version: string) => ({ oldest: version, newest: version, kubelet: version });
const why = (version: string, running = whole('v1.36.3')) =>
  classifyUpgradeVersions([version], running).unfit[0]?.why ?? 'fits';

describe('target version selection', () => {
  test('selects a newer patch release or the latest release of the next minor version', () => {
    const known = ['v1.36.3', 'v1.36.8', 'v1.35.12', 'v1.37.3', 'v1.36.5'];
    expect(classifyUpgradeVersions(known, whole('v1.36.3')).fit).toEqual(['v1.37.3', 'v1.36.8', 'v1.36.5']);
    expect(defaultUpgradeVersion(['v1.37.3', 'v1.36.8', 'v1.36.5'], whole('v1.36.3'))).toBe('v1.36.8');
    expect(defaultUpgradeVersion(['v1.37.3'], whole('v1.36.3'))).toBe('v1.37.3');
  });

  test('rejects skipped minor versions, downgrades and unsupported versions', () => {
    expect(why('v1.36.3')).toBe('runs');
    expect(why('v1.36.2')).toBe('older');
    expect(why('v1.99.0')).toBe('unknown');
    expect(why('v1.37.3-rc.1')).toBe('unknown');
    expect(classifyUpgradeVersions(['v1.37.3'], whole('v1.35.4')).unfit).toEqual([
      { version: 'v1.37.3', why: 'skips', first: newestPatchOf(36) },
    ]);
  });

  test('allows the current version while a control plane or kubelet is outdated', () => {
    expect(why('v1.37.3', { oldest: 'v1.36.3', newest: 'v1.37.3', kubelet: 'v1.36.3' })).toBe('fits');
    expect(why('v1.37.3', { oldest: 'v1.37.3', newest: 'v1.37.3', kubelet: 'v1.36.3' })).toBe('fits');
    // Some control planes are already newer, so an intermediate patch would downgrade them.
    expect(why('v1.36.8', { oldest: 'v1.36.3', newest: 'v1.37.3', kubelet: 'v1.36.3' })).toBe('older');
  });

  test('offers a version for download if its images are known', () => {
    const known = knownReleases(whole('v1.36.7'));
    expect(known).toContain('v1.36.8');
    expect(known).toContain(newestPatchOf(37));
    expect(known.some((version) => version.startsWith('v1.35.'))).toBe(false);
  });
});

test('selects the bundle’s newest etcd patch of the same minor version', () => {
  const step = { oldest: '3.6.11', tag: '3.6.13-0' };
  const images = ['3.6.8-0', '3.6.13-0', '3.6.17-0', '3.6.11-0', '3.7.0-0'].map((tag) => `registry.k8s.io/etcd:${tag}`);
  expect(findEtcdImageTag(images, step)).toBe('3.6.17-0');
  expect(findEtcdImageTag([images[0] ?? '', images[4] ?? '', 'registry.k8s.io/pause:3.10.2'], step)).toBeNull();
});
