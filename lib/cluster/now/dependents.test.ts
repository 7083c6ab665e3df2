import { expect, test } from 'vitest';
import { samplePlan } from '@/lib/plan/samples';
import { installedModel } from '../installed-model';
import { capabilityStatus } from './capability-status';
import { withDependencies } from './dependents';

test.each([
  ['', []],
  ['rbd-system/data-rbd-monitor-0', []],
  ['rbd-system/minio-data-minio-0 rbd-system/plugin-data', []],
  ['rbd-system/rbd-hub', ['builds', 'registry']],
  ['rbd-system/rbd-packages', ['builds', 'rainbond-console']],
  ['rbd-system/rbd-app-ui-data', ['rainbond-console']],
  ['rbd-system/rbd-cpt-grdata', ['builds', 'rainbond-console']],
])('the faulted platform claims "%s" stop %j', (platformClaims, stopped) => {
  const found = withDependencies(installedModel(samplePlan(() => {}, 'rainbond-three-hosts')), [
    capabilityStatus('storage-io', [], 'down', 'volumesFaulted', { platformClaims }),
    capabilityStatus('builds', [], 'up', 'componentNamed'),
    capabilityStatus('registry', [], 'up', 'component'),
    capabilityStatus('rainbond-console', [], 'up', 'component'),
  ]);
  expect(found.filter(({ because }) => because).map(({ id }) => id)).toEqual(stopped);
});
