import type { Browser } from '@playwright/test';
import type { Plan } from '@/lib/plan/schema';
import { newSlipway, type Platform } from '../recovery/platform';
import { lowerCpuRequests } from '../smoke/storage';
import { changePlan } from './change-plan';
import { allowForEmulation, applyOverrides, retryingTimeouts } from './emulated';
import { install, planAddress, planForMachines, review } from './journey';
import { lab } from './lab';
import { acceptAllRisks } from './preflight';
import { bundleWithRainbond, planRainbond, startMysql, waitForRainbondInstall } from './rainbond';

/**
 * A cluster for storage that containers can't mount. Emulated workers run the pods that mount volumes, and node1, a
 * container, runs everything else (lab/overrides/mixed-cluster.yaml).
 */
export type MixedCluster = Platform & {
  /** The address of a container outside the cluster, which runs MySQL. */
  serviceAddress: string;
};

export async function startMixedHosts(
  browser: Browser,
  storage: 'longhorn' | 'nfs',
  workers: string[],
): Promise<MixedCluster> {
  await bundleWithRainbond(storage);
  await lab.run('down');
  await lab.run('up', 'node1');
  const [serviceAddress] = await Promise.all([startMysql(), lab.run('vm', '--images', ...workers)]);
  return { ...(await newSlipway(browser, await lab.facts(1 + workers.length))), serviceAddress };
}

const values = `operator:
  env:
    - {name: HUB_DATA_STORAGE_REQUEST, value: '1'}
    - {name: MINIO_DATA_STORAGE_REQUEST, value: '1'}
`;

/** Creates a plan that is light enough for emulated workers, and returns its URL. */
export async function planMixedCluster(
  { page, facts, serviceAddress }: MixedCluster,
  storage: Plan['storage'],
): Promise<string> {
  await planForMachines(page, facts);
  await planRainbond(page, facts, serviceAddress);
  await allowForEmulation(page);
  await changePlan(page, (plan) => {
    plan.hosts[0]?.roles.push('gateway', 'build');
    plan.storage = storage;
    Object.assign(plan.kubernetes, { fastFailover: false, auditLog: false });
    Object.assign(plan.rainbond, { replicas: 1, consoleReplicas: 1, values });
  });
  return planAddress(page);
}

/** @param overrides the storage's own manifests in lab/overrides */
export async function installMixedCluster({ page }: Platform, ...overrides: string[]): Promise<void> {
  await acceptAllRisks(page, 'The workers are emulated');
  await page.goto(planAddress(page));
  await review(page);
  await install(page);
  await Promise.all([
    applyOverrides('emulated', ...overrides, 'mixed-cluster').then(() => lowerCpuRequests()),
    retryingTimeouts(page, () => waitForRainbondInstall(page, 110)),
  ]);
}
