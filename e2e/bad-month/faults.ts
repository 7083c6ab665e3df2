import { expect } from '@playwright/test';
import type { TemplateCluster } from '../template/cluster';
import { firstHosts, waitUntilWhole } from '../template/hosts';
import { predictLoss } from '../template/predictions';
import { lab } from '../testing/lab';
import { waitForMysqlGroup } from '../testing/mysql';
import { type Action, expectHealth, patiently, readHealth } from './month';
import { runOperation } from './runs';
import { appNames, expectWritesToResume, longestGapMs } from './writes';

/** Faults that come from outside Slipway. A failed event leaves its fault in place for debugging. */

export const dataDisk = '/var/lib/longhorn';
const filler = `${dataDisk}/filler`;
const onAllHosts = (command: string) => Promise.all(firstHosts.map((name) => lab.ssh(name, command)));

export const loseHost =
  (fault: 'kill' | 'cut'): Action =>
  async (month, { target, platform, meanwhile }) => {
    const running = appNames.filter((name) => name !== month.restoring);
    const compare = await predictLoss(month.cluster, target);
    const began = Date.now();
    await lab.run(fault, target);
    await expectWritesToResume(month, platform);
    for (const name of running) compare(name, longestGapMs(month.writes[name], began));
    await meanwhile();
    await expectHealth(month.cluster, { state: 'degraded', hostsDown: [target] });
    await lab.run('start', target);
    await waitForMysqlGroup(month.cluster.facts);
  };

export const cutPower: Action = async (month, { platform, meanwhile }) => {
  await lab.run('kill', ...firstHosts);
  await meanwhile();
  await expectHealth(month.cluster, { state: expect.stringMatching(/^(down|unknown)$/) });
  await lab.run('start', ...firstHosts);
  await expectWritesToResume(month, platform);
};

/** Every host has a replica of every volume, so the disks fill together. Volumes must recover before space is freed. */
export const fillDisks: Action = async (month, { platform, meanwhile }) => {
  await onAllHosts(`set -- $(df -B1 --output=size,avail ${dataDisk} | tail -n 1)
fallocate -l $(($2 - $1 * 15 / 100)) ${filler} && sync ${filler}`);
  const warnings = firstHosts.map((host) =>
    expect.objectContaining({ kind: 'disk', values: expect.objectContaining({ host, name: dataDisk }) }),
  );
  await expectHealth(month.cluster, { problems: expect.arrayContaining(warnings) });
  await meanwhile();
  await expectWritesToResume(month, platform);
  await waitUntilWhole(month.cluster.facts);
  await onAllHosts(`rm ${filler} && sync ${dataDisk}`);
};

export const killSlipway: Action = async ({ cluster: { running } }) => {
  await running.kill();
  await running.restart();
};

/** Undoes what a failed event left on a kept cluster, so that the event can be repeated. */
export async function undoFaults(cluster: TemplateCluster): Promise<void> {
  await lab.run('start', ...firstHosts);
  await expect(() => onAllHosts(`rm -f ${filler}`)).toPass(patiently);
  await cluster.api.idle();
  await expectHealth(cluster, { hostsDown: [], operation: null });
  for (const host of (await readHealth(cluster)).maintenance ?? [])
    await runOperation(cluster, 'end-maintenance', { host });
}
