import { expect } from '@playwright/test';
import * as answers from '../../app/api/v1/answers';
import type { HostCheck } from '../../lib/hosts/check-host';
import type { Plan, PlanHost } from '../../lib/plan/schema';
import { powerOn } from '../day-two/restart-hosts';
import type { TemplateCluster } from '../template/cluster';
import { firstHosts, kubectl, newHosts, waitUntilWhole } from '../template/hosts';
import { lab } from '../testing/lab';
import { moveVipsAndPrimaryTo } from '../testing/lost-host';
import { waitForMysqlGroup } from '../testing/mysql';
import { installZstd, nextBundle, nextVersion } from '../testing/operations';
import { type Action, expectHealth } from './month';
import { completeRun, runOperation, startRun } from './runs';
import { expectWritesToResume } from './writes';

const accept = 'yes';

const readPlan = async ({ api, plan }: TemplateCluster) =>
  answers.storedPlan.parse(await api.request('GET', new URL(plan).pathname));

async function savePlan(cluster: TemplateCluster, change: (plan: Plan) => object): Promise<void> {
  const { plan, revision } = await readPlan(cluster);
  await cluster.api.request('PUT', new URL(cluster.plan).pathname, {
    plan: { ...plan, ...change(plan) },
    baseRevision: revision,
  });
}

/** Reads a host's facts. Accepts an unknown host key if the lab confirms its fingerprint. */
async function checkHost({ api, facts }: TemplateCluster, host: PlanHost): Promise<void> {
  const check = (): Promise<HostCheck> => api.request('POST', '/hosts/check', { host });
  let found = await check();
  if (found.state === 'host-key-unknown') {
    const { state: _, ...key } = found;
    expect(facts.hosts.flatMap(({ hostKeys }) => hostKeys.map(({ fingerprint }) => fingerprint))).toContain(
      key.fingerprint,
    );
    await api.request('POST', '/host-keys', { keys: [key] });
    found = await check();
  }
  expect(found.state, JSON.stringify(found)).toBe('ready');
}

export const restartHost: Action = async ({ cluster }, event) => {
  const run = await startRun(cluster, 'restart-hosts', { only: event.target, accept });
  const ended = new AbortController();
  const [started] = await Promise.all([powerOn(ended.signal), completeRun(run, event).finally(() => ended.abort())]);
  expect(started).toEqual([event.target]);
};

export const maintainHost: Action = async (month, { target: host, platform, meanwhile }) => {
  const { cluster } = month;
  const { facts, entry } = cluster;
  async function expectRolesElsewhere(): Promise<void> {
    expect(await waitForMysqlGroup(facts), 'the MySQL primary').not.toBe(host);
    for (const address of [facts.vip, entry]) expect(await lab.holderOf([host], address), address).toBeUndefined();
  }
  await moveVipsAndPrimaryTo(facts, host);
  await waitUntilWhole(facts);
  await runOperation(cluster, 'enter-maintenance', { host, accept });
  await expectRolesElsewhere();
  await lab.run('kill', host);
  await expectHealth(cluster, { state: 'degraded', hostsDown: [host], maintenance: [host] });
  await expectWritesToResume(month, platform);
  await meanwhile();
  await lab.run('start', host);
  await expectRolesElsewhere();
  await runOperation(cluster, 'end-maintenance', { host });
};

/** Follows the manual: removes the lost host, and adds a new machine with its name and address. */
export const replaceHost: Action = async (month, event) => {
  const { cluster } = month;
  const { target: name } = event;
  const { hosts, accepted } = (await readPlan(cluster)).plan;
  const host = hosts.find((each) => each.name === name);
  if (!host) throw new Error(`The plan has no host ${name}`);
  await lab.run('kill', name);
  await expectWritesToResume(month, event.platform);
  await expectHealth(cluster, { state: 'degraded', hostsDown: [name] });
  await runOperation(cluster, 'remove-host', { host: name, gone: 'yes', accept });
  await expect.poll(async () => (await readPlan(cluster)).plan.hosts.map((each) => each.name)).not.toContain(name);

  cluster.facts = await newHosts(name);
  await cluster.api.request('DELETE', '/host-keys', { way: '', address: host.address, port: host.ssh.port });
  await savePlan(cluster, (plan) => ({ hosts: [...plan.hosts, host], accepted }));
  for (const each of hosts) await checkHost(cluster, each);
  const { ready, findings } = answers.review.parse(await cluster.api.send('GET', 'review'));
  expect(ready, JSON.stringify(findings, null, 2)).toBe(true);
  await completeRun(await startRun(cluster, 'install'), event);
};

export const drillHost: Action = async ({ cluster }, event) =>
  completeRun(await startRun(cluster, 'drill', { only: event.target, accept }), event, 'Cut off for');

export async function isUpgraded(): Promise<boolean> {
  const versions = await kubectl("get nodes -o 'jsonpath={.items[*].status.nodeInfo.kubeletVersion}'");
  return versions === firstHosts.map(() => nextVersion).join(' ');
}

export const upgradeKubernetes: Action = async ({ cluster }, event) => {
  const folder = await nextBundle(cluster.facts);
  if (!folder) throw new Error('The upgrade needs SLIPWAY_E2E_UPGRADE_LAB: see docs/develop/testing.md');
  // For hosts without zstd, Slipway would decompress and upload a gigabyte.
  await installZstd(cluster.facts);
  for (const host of (await readPlan(cluster)).plan.hosts) await checkHost(cluster, host);
  await savePlan(cluster, ({ artifacts }) => ({ artifacts: { ...artifacts, folder } }));
  await completeRun(await startRun(cluster, 'upgrade-kubernetes', { version: nextVersion, accept }), event);
  expect(await isUpgraded()).toBe(true);
};
