import { expect } from '@playwright/test';
import { lab } from './lab';
import { slowPollOptions } from './volume-writer';

/** Shared helpers for the Longhorn specs. */

export const longhorn = (args: string) => lab.kubectlOnAnyHost(`-n longhorn-system ${args}`);

/** @param claim a PVC name in the default namespace, or kubectl arguments that select the PVC */
export const volumeOf = async (claim: string) =>
  (await lab.kubectlOnAnyHost(`get pvc ${claim} --no-headers -o custom-columns=:.spec.volumeName`)).trim();

export const ofVolume = (volume: string, path: string) =>
  longhorn(`get volumes.longhorn.io '${volume}' --ignore-not-found -o 'jsonpath={${path}}'`);

export const becomesHealthy = (volume: string) =>
  expect.poll(() => ofVolume(volume, '.status.robustness'), slowPollOptions).toBe('healthy');

export const deleteReplica = (volume: string, node: string) =>
  longhorn(`delete replicas.longhorn.io -l longhornvolume=${volume},longhornnode=${node}`);
