import { expect } from '@playwright/test';
import type { TemplateCluster } from '../template/cluster';
import type { PlanApi } from '../testing/plan-api';
import { type Occurrence, patiently } from './month';

type Run = Awaited<ReturnType<PlanApi['start']>>;
type Form = Record<string, string>;

const longRun = { ...patiently, timeout: 90 * 60_000 };

/** Repeats a refused start, as a user would: Slipway's view of the cluster may be a moment behind. */
export async function startRun({ api }: TemplateCluster, operation: string, form: Form = {}): Promise<Run> {
  let run!: Run;
  console.log(`  ${operation} ${JSON.stringify(form)}`);
  await expect(async () => {
    run = await api.start(operation, form);
  }).toPass({ timeout: 5 * 60_000, intervals: [10_000] });
  return run;
}

export async function waitForEnd(run: Run) {
  await expect.poll(async () => (await run.read()).finishedAt, longRun).not.toBeNull();
  return run.read();
}

export async function expectSuccess(run: Run): Promise<void> {
  const { kind, number, state, failedSteps } = await waitForEnd(run);
  expect(state, `run ${number} (${kind}): ${JSON.stringify(failedSteps, null, 2)}`).toBe('succeeded');
}

export const runOperation = async (cluster: TemplateCluster, operation: string, form?: Form) =>
  expectSuccess(await startRun(cluster, operation, form));

/** Whether the overlapping event takes a host away. A run may then fail, but it must survive the death of Slipway. */
export const losesHost = ({ overlap }: Pick<Occurrence, 'overlap'>) =>
  Boolean(overlap && overlap.kind !== 'slipway-killed');

/** Performs the overlapping event when the run logs `text`, or else when half of its steps are done. */
export async function overlapRun(
  run: Run,
  event: Pick<Occurrence, 'overlap' | 'meanwhile'>,
  text?: string,
): Promise<void> {
  if (!event.overlap) return;
  async function halfway(): Promise<boolean> {
    const { steps, stepsDone, finishedAt } = await run.read();
    return finishedAt !== null || stepsDone >= Math.floor(steps / 2);
  }
  if (text) await run.logs(text);
  else await expect.poll(halfway, { ...longRun, intervals: [1_000] }).toBe(true);
  const { state, failedSteps } = await run.read();
  expect(state, `the run at the overlap: ${JSON.stringify(failedSteps)}`).toBe('running');
  await event.meanwhile();
}

/** Expects the run to succeed despite the overlapping event, with one retry if that took a host away. */
export async function completeRun(run: Run, event: Occurrence, text?: string): Promise<void> {
  await overlapRun(run, event, text);
  if (losesHost(event) && (await waitForEnd(run)).state === 'failed') await run.retry();
  await expectSuccess(run);
}
