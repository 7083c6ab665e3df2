import { expect, test } from 'vitest';
import { askVolumes } from './status';

function ask(...states: string[]) {
  const items = states.map((robustness, at) => ({
    metadata: { name: `pvc-${at}` },
    status: { robustness, kubernetesStatus: at === 0 ? {} : { namespace: 'web', pvcName: `data-${at}` } },
  }));
  return askVolumes({ get: async <T>() => ({ items }) as T }, AbortSignal.timeout(1000));
}

test('volumes that are whole, or that no pod mounts, are up', async () => {
  expect(await ask('healthy', 'unknown')).toEqual({ state: 'up', found: '' });
});

test('those with too few copies are named by their claims, and those without any come first', async () => {
  expect(await ask('degraded', 'degraded', 'healthy')).toEqual({ state: 'limited', found: 'pvc-0, web/data-1' });
  expect(await ask('degraded', 'faulted')).toEqual({ state: 'down', found: 'web/data-1' });
});

test('of many, five are named', async () => {
  expect((await ask(...Array<string>(8).fill('degraded'))).found).toMatch(/data-4, \+3$/);
});
