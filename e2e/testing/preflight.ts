import type { Page } from '@playwright/test';
import * as answers from '@/app/api/v1/answers';
import type { Report } from '@/lib/preflight/result';
import { changePlan } from './change-plan';
import { expect } from './expect';
import { planAddress } from './journey';
import { planApi } from './plan-api';

/** Runs preflight for the open plan. @param checks reruns only these, if the plan has a report */
export async function runPreflight(page: Page, checks?: string[]): Promise<Report['results']> {
  const data = checks ? { only: { checks } } : {};
  const address = `${planAddress(page).replace('/plans/', '/api/v1/plans/')}/preflight`;
  await expect(await page.request.post(address, { data, headers: { origin: new URL(address).origin } })).toBeOK();
  const report = async (): Promise<Report> => (await (await page.request.get(address)).json()).report;
  await expect.poll(async () => (await report()).state, { timeout: 10 * 60_000, intervals: [3000] }).toBe('finished');
  return (await report()).results;
}

/**
 * Runs preflight for the open plan and returns the blocking checks. Excludes risks, which depend on this machine's
 * load.
 */
export async function blockingChecks(page: Page): Promise<string[]> {
  const results = await runPreflight(page);
  return [
    ...new Set(
      results.flatMap((each) =>
        each.state === 'finding' && each.severity === 'block' && !each.risk ? [each.check] : [],
      ),
    ),
  ];
}

/** Accepts the risks in the open plan's review, and fails if anything else blocks the install. */
export async function acceptAllRisks(page: Page, reason: string): Promise<void> {
  const api = planApi(page, planAddress(page));
  const review = answers.review.parse(await api.send('GET', 'review'));
  const findings = review.findings.filter(({ severity }) => severity === 'block');
  expect(findings.filter(({ risk }) => !risk)).toEqual([]);
  for (const { id, hosts, path, title } of findings) {
    console.log(`Accepting ${id}: ${title}`);
    await api.send('POST', 'findings/accept', { findings: [{ id, hosts, path }], reason });
  }
}

/**
 * The lab's kernel may fail this check. The lab's stand-in for the NetworkPolicy controller doesn't need the module.
 */
export const labKernelRisk = 'mod.nft_queue';

export const acceptLabKernel = (page: Page): Promise<void> =>
  acceptOnAllHosts(page, labKernelRisk, 'The lab has a stand-in for the enforcer');

export const acceptOnAllHosts = (page: Page, id: string, reason: string): Promise<void> =>
  changePlan(page, ({ hosts, accepted }) => {
    const record = { reason, by: 'lab', at: new Date().toISOString() };
    for (const { name } of hosts) accepted.push({ id, hosts: [name], path: '', found: {}, risk: true, ...record });
  });
