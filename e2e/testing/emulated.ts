import { readFile } from 'node:fs/promises';
import { expect, type Page } from '@playwright/test';
import { changePlan } from './change-plan';
import { lab } from './lab';
import { failureOf } from './run-log';
import { slowPollOptions } from './volume-writer';

/** Helpers for emulated hosts, which are ten times slower than real hosts. */

/** On an emulated machine the metrics server keeps failing its probes, and a busy kubelet stalls for long enough to have its pods evicted. */
export const allowForEmulation = (page: Page) =>
  changePlan(page, ({ kubernetes }) =>
    Object.assign(kubernetes, { metricsServer: false, applicationFailoverSeconds: 240 }),
  );

/** Applies lab/overrides/emulated.yaml as soon as the Kubernetes API responds. */
export async function relaxLonghornTimeouts(): Promise<void> {
  const policies = await readFile('lab/overrides/emulated.yaml', 'utf8');
  await expect(() => lab.apply('node1', policies)).toPass(slowPollOptions);
}

/**
 * Pods can take longer to start than a step waits. Such timeouts are retried; any other failure fails the test.
 * @param ended waits for the run to succeed
 */
export async function retryingTimeouts(page: Page, ended: () => Promise<void>, retries = 2): Promise<void> {
  try {
    await ended();
  } catch (error) {
    const timeout = /^.*?(Waited \d+ s for [^;]*)/.exec((error as Error).message)?.[1];
    if (!timeout || retries === 0) throw error;
    console.log(`${timeout}: retrying after the other steps have ended`);
    await expect(page.getByRole('button', { name: 'Cancel run' })).toBeHidden(slowPollOptions);
    // A worker that is still deleting the first attempt's test pods would time out again.
    await expect.poll(() => lab.kubectl('node1', 'get namespaces'), slowPollOptions).not.toContain('Terminating');
    await failureOf(page)
      .getByRole('button', { name: /^Retry (all \d+ failed steps|.* on \S+)$/ })
      .first()
      .click();
    await expect(failureOf(page)).toBeHidden();
    await retryingTimeouts(page, ended, retries - 1);
  }
}
