import { expect } from '@playwright/test';
import { type LabFacts, lab } from '../testing/lab';
import { longhorn } from '../testing/longhorn';
import { waitForMysqlGroup } from '../testing/mysql';
import { slowPollOptions } from '../testing/volume-writer';

/** The template cluster's hosts have the same name in the lab, the plan and Kubernetes. */
export const firstHosts = ['node1', 'node2', 'node3'];

export const kubectl = lab.kubectlOnAnyHost;

/** Replaces these hosts with bare ones that can run Longhorn. Returns the facts of all existing hosts. */
export async function newHosts(...nodes: string[]): Promise<LabFacts> {
  for (const command of ['down', 'up', 'template-size', 'storage-clients']) await lab.run(command, ...nodes);
  return JSON.parse(await lab.run('plan'));
}

const linesExcept = (text: string, good: RegExp) => text.split('\n').filter((line) => line && !good.test(line));

/** Waits until all nodes and pods are Ready, MySQL has all members, and every attached volume has all replicas. */
export async function waitUntilWhole(facts: LabFacts): Promise<void> {
  const volumeColumns = 'custom-columns=:.metadata.name,:.status.state,:.status.robustness';
  await waitForMysqlGroup(facts);
  await expect(async () => {
    const volumes = await longhorn(`get volumes.longhorn.io --no-headers -o ${volumeColumns}`);
    expect(linesExcept(volumes, / (attached +healthy|detached +unknown)$/)).toEqual([]);
    expect(linesExcept(await kubectl('get nodes --no-headers'), / Ready /)).toEqual([]);
    // A failed pod has ended for good; its controller replaces it.
    const pods = await kubectl('get pods -A --no-headers --field-selector status.phase!=Failed');
    expect(linesExcept(pods, / (\d+)\/\1 +Running | Completed /)).toEqual([]);
  }).toPass(slowPollOptions);
}
