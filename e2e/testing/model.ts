import { setTimeout as sleep } from 'node:timers/promises';
import { expect, type Page } from '@playwright/test';
import { assess } from '../../lib/plan/availability/assess';
import { type FailureMode, failureOf } from '../../lib/plan/availability/failure';
import { staysDown } from '../../lib/plan/availability/lasting';
import { modelOf } from '../../lib/plan/availability/model';
import type { CapabilityId } from '../../lib/plan/availability/requirement';
import { planFromYaml } from '../../lib/plan/document/plan-yaml';
import { type Plan, rainbondSchema } from '../../lib/plan/schema';
import { planAddress } from './journey';

/** The plan that the page shows. */
export async function exportedPlan(page: Page): Promise<Plan> {
  const answer = await page.request.get(`${planAddress(page).replace('/plans/', '/api/plans/')}/export?format=yaml`);
  const { plan } = planFromYaml(await answer.text());
  if (!plan) throw new Error('the exported plan cannot be read');
  return plan;
}

/**
 * Holds what clients saw after the loss of a host against what the availability model says of the open plan: what it calls down stayed away,
 * and all else came back. Seconds are printed side by side, since they depend on the machine.
 *
 * @param measured ms without service; null: it didn't come back by itself
 */
export async function expectAsModelled(
  page: Page,
  host: string,
  mode: FailureMode,
  measured: Partial<Record<CapabilityId, number | null>>,
): Promise<void> {
  const plan = await exportedPlan(page);
  // The model knows a database as Rainbond's, and some tests save the time of installing that.
  const rainbond =
    'database' in measured && plan.rainbond.kind === 'none' ? rainbondSchema.parse({ kind: '6.x' }) : plan.rainbond;
  const model = modelOf({ ...plan, rainbond }, {});
  const lost = model.hosts.flatMap(({ id, name }) => (name === host ? [id] : []));
  expect(lost).toHaveLength(1);
  const verdicts = assess(model, failureOf(model, lost, mode));
  for (const [id, ms] of Object.entries(measured)) {
    const verdict = verdicts.find(({ capability }) => capability === id);
    if (!verdict) throw new Error(`the model has no ${id}`);
    const { state, back } = verdict;
    console.log(
      `${host} ${mode}, ${id}: ${ms === null ? 'stays out' : `${ms} ms`}; the model: ${state}${back.kind === 'seconds' ? `, ${back.from} to ${back.to} s` : ''}`,
    );
    expect(ms === null, id).toBe(staysDown(verdict));
  }
}

/**
 * Milliseconds until writes go on after a failure that has just begun; null after half a minute without any.
 *
 * @param written rises with each acknowledged write
 */
export async function pauseOf(written: () => number | Promise<number>): Promise<number | null> {
  const began = Date.now();
  // One may have been under way.
  const atMost = (await written()) + 1;
  while (Date.now() - began < 30_000) {
    await sleep(1_000);
    if ((await written()) > atMost) return Date.now() - began;
  }
  return null;
}
