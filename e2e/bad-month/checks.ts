import { expect } from '@playwright/test';
import type { Problem } from '../../lib/cluster/health/problem';
import { waitUntilWhole } from '../template/hosts';
import { backUp } from './backups';
import { dataDisk } from './faults';
import { leftovers, missingReplicas, missingServices } from './inspect';
import { expectHealth, type Month, patiently, readHealth } from './month';
import { runOperation } from './runs';

/** Longhorn's backoff can delay a rebuild by 17 minutes. */
const settling = { timeout: 30 * 60_000, intervals: [10_000] };
/** Several times the age that a health report can have. */
const staleHealthMs = 5 * 60_000;

/** The API may still be failing over. */
const asFinding = (error: unknown) => [String(error)];

/** Warnings that depend on the date, or on the disk that lab hosts share with their machine. */
const isAboutLab = ({ kind, values }: Problem) =>
  kind === 'kubernetes-support' || (kind === 'disk' && values.kind !== 'volume' && values.name !== dataDisk);

let announced = '';
/** Prints what a check is waiting for, because it fails only after half an hour. */
function announce(findings: string[]): string[] {
  const text = findings.join('; ');
  if (text !== '' && text !== announced) console.log(`  waiting: ${text}`);
  announced = text;
  return findings;
}

/** Waits without any repair. Meanwhile, Slipway must not call the cluster whole. */
export async function expectRedundancy(month: Month): Promise<void> {
  let agreedAt = Date.now();
  async function replicas(): Promise<string[] | null> {
    const missing = await missingReplicas().catch(() => null);
    if (!missing?.length || !(await readHealth(month.cluster)).whole) agreedAt = Date.now();
    if (Date.now() - agreedAt > staleHealthMs)
      throw new Error(`Slipway shows a whole cluster, but ${missing?.join('; ')}`);
    return missing && announce(missing);
  }
  await expect.poll(replicas, settling).toEqual([]);
  await waitUntilWhole(month.cluster.facts);
  // Longhorn may notice a failed replica only when its host is back.
  await expect.poll(replicas, settling).toEqual([]);
  await expect.poll(() => missingServices(month).catch(asFinding).then(announce), patiently).toEqual([]);
}

/**
 * Takes the actions that Slipway offers, each once, until nothing temporary is left and Slipway shows no problem. The
 * cluster is whole by now, so any other problem is untrue.
 */
export async function expectCleanAndHealthy(month: Month): Promise<void> {
  const { cluster, inherited } = month;
  const handled = new Set<string>();
  async function remaining() {
    const { problems } = await readHealth(cluster);
    const fresh = problems.filter(({ id }) => !handled.has(id));
    for (const { id } of fresh) handled.add(id);
    if (fresh.some(({ kind }) => kind === 'leftover-replicas'))
      await runOperation(cluster, 'remove-leftover-replicas', { unverified: 'yes' });
    if (fresh.some(({ topic }) => ['backups', 'volume-backups'].includes(topic))) await backUp(month);
    const shown = problems.filter((problem) => !isAboutLab(problem) && !inherited.includes(problem.id));
    return announce([
      ...shown.map((problem) => `shown: ${JSON.stringify(problem)}`),
      ...(await leftovers(month).catch(asFinding)),
    ]);
  }
  await expectHealth(cluster, {
    whole: true,
    hostsDown: [],
    maintenance: [],
    operation: null,
    applications: { total: 0 },
  });
  await expect.poll(remaining, settling).toEqual([]);
}
