import { setTimeout as sleep } from 'node:timers/promises';
import type { V1Node } from '@kubernetes/client-node';
import { askCluster } from '@/lib/cluster/open-reader';
import { HostError } from '@/lib/hosts/error';
import type { ApiClient } from '@/lib/kubernetes/api-client';
import { KubernetesApiError } from '@/lib/kubernetes/api-error';
import { distributionOf, lineOf } from '@/lib/modules/of-plan';
import { upgradesRainbond } from '@/lib/plan/changes/changes';
import { releaseName } from '@/lib/plan/releases/rainbond-releases';
import { storageReleaseChange } from '@/lib/plan/releases/storage-release';
import { isAtLeast } from '@/lib/plan/releases/version';
import type { Plan } from '@/lib/plan/schema';
import { inspectRainbond } from '../upgrade-rainbond/inspect';

/** A version change that requires an upgrade. Messages: `operations.install.refused.<code>`. */
export type RequiredUpgrade = {
  code: 'upgrade' | 'upgrade-rainbond' | 'upgrade-longhorn';
  values: { found: string; wanted: string };
};

/**
 * Timeout for reading the cluster. The review must load even if the cluster is unreachable, so an install can repair
 * it.
 */
const patienceMs = 8_000;

/**
 * Compares the plan's versions with those that the cluster runs, or with the installed ones if it doesn't answer. An install would give every host a
 * kubelet that doesn't match the API servers, or migrate Rainbond's databases without a backup.
 *
 * @param before the plan as it was installed
 */
export async function findRequiredUpgrade(
  planId: string,
  before: Plan | null,
  plan: Plan,
): Promise<RequiredUpgrade | null> {
  return (
    before &&
    (otherStorage(before, plan) ??
      (await otherKubernetes(planId, before, plan)) ??
      (await newerRainbond(planId, before, plan)) ??
      (await revertedRainbond(planId, before, plan)))
  );
}

/** Also applies if the storage already runs the release, because only the upgrade brings existing volumes up to it. */
function otherStorage(before: Plan, plan: Plan): RequiredUpgrade | null {
  const change = storageReleaseChange(before, plan);
  return change && { code: change.operation, values: { found: change.from, wanted: change.to } };
}

async function ask<T>(planId: string, question: (api: ApiClient) => Promise<T>): Promise<T | null> {
  try {
    return await Promise.race([askCluster(planId, question), sleep(patienceMs, null, { ref: false })]);
  } catch (error) {
    if (error instanceof HostError || error instanceof KubernetesApiError) return null;
    throw error;
  }
}

/** Runs even if the plan is unchanged: after a failed upgrade, some hosts have a newer version than the plan. */
async function otherKubernetes(planId: string, before: Plan, plan: Plan): Promise<RequiredUpgrade | null> {
  if (!distributionOf(plan).made || !distributionOf(before).made) return null;
  const wanted = plan.kubernetes.version;
  const running = await ask(planId, async (api) => {
    const [{ gitVersion }, nodes] = await Promise.all([
      api.get<{ gitVersion?: string }>('/version'),
      api.list<V1Node>('/api/v1/nodes'),
    ]);
    const kubelets = nodes.flatMap(({ status }) => status?.nodeInfo?.kubeletVersion ?? []);
    return kubelets.find((version) => isAtLeast(wanted, version) === false) ?? gitVersion;
  });
  const found = running ?? before.kubernetes.version;
  return found === wanted ? null : { code: 'upgrade', values: { found, wanted } };
}

async function newerRainbond(planId: string, before: Plan, plan: Plan): Promise<RequiredUpgrade | null> {
  if (plan.rainbond.kind === 'none' || before.rainbond.kind === 'none' || !upgradesRainbond(before, plan)) return null;
  const wanted = releaseName(plan.rainbond);
  const look = await ask(planId, inspectRainbond);
  const found = look ? look.running?.oldest : releaseName(before.rainbond);
  return found && isAtLeast(found, wanted) === false ? { code: 'upgrade-rainbond', values: { found, wanted } } : null;
}

/**
 * Helm 3 patches only those fields of a custom resource that changed in the chart's output, so an install keeps an upgrade
 * made in Rainbond's console. Another image repository would put the plan's older release on the migrated databases.
 */
async function revertedRainbond(
  planId: string,
  { rainbond: before }: Plan,
  { rainbond }: Plan,
): Promise<RequiredUpgrade | null> {
  if (rainbond.kind === 'none' || before.kind === 'none' || !lineOf(rainbond.kind).upgrades) return null;
  const wanted = releaseName(rainbond);
  if (rainbond.imageRepository === before.imageRepository || wanted !== releaseName(before)) return null;
  const found = (await ask(planId, inspectRainbond))?.running?.newest;
  return found && isAtLeast(wanted, found) === false ? { code: 'upgrade-rainbond', values: { found, wanted } } : null;
}
