import { expect, type Page } from '@playwright/test';
import * as answers from '../../app/api/v1/answers';
import type { RunState } from '../../lib/runs/view';

export type PlanApi = ReturnType<typeof planApi>;

const timeout = 45 * 60_000;
const patiently = { timeout, intervals: [3_000] };

/** Returns an HTTP API client for a plan, using the page's session. @param plan URL of the plan's page */
export function planApi(page: Page, plan: string) {
  const { origin, pathname } = new URL(plan);

  async function request(method: string, path: string, data?: object) {
    // One retry: Slipway may just have closed an idle connection.
    const options = { method, data, headers: { origin }, timeout, maxRetries: 1 };
    const response = await page.request.fetch(`${origin}/api/v1${path}`, options);
    if (!response.ok()) throw new Error(`${method} ${path}: ${response.status()} ${await response.text()}`);
    return response.json();
  }
  const send = <T>(method: string, path: string, data?: object): Promise<T> =>
    request(method, `${pathname}/${path}`, data);

  function runAt(path: string) {
    const read = async () => answers.run.parse(await request('GET', path));
    const ended = async () => (await read()).finishedAt !== null;
    async function log(): Promise<string> {
      const lines = answers.logLine.array().parse(await request('GET', `${path}/lines?limit=5000`));
      return lines.map(({ step, text }) => `${step}\t${text}`).join('\n');
    }
    return {
      read,
      log,
      retry: () => request('POST', `${path}/retry`, {}),
      cancel: () => request('POST', `${path}/cancel`, {}),
      async logs(text: string): Promise<void> {
        await expect
          .poll(async () => (await log()).includes(text) || ended(), { timeout, intervals: [500] })
          .toBe(true);
        expect(await log()).toContain(text);
      },
      async endsAs(state: RunState): Promise<void> {
        await expect.poll(ended, patiently).toBe(true);
        expect((await read()).state, await log()).toBe(state);
      },
    };
  }

  return {
    /** Like `send`, with a path below /api/v1 instead of the plan. */
    request,
    send,
    /** Waits until all runs have ended. */
    async idle(): Promise<void> {
      const runs = async () => answers.runSummary.array().parse(await request('GET', '/runs'));
      await expect.poll(async () => (await runs()).filter((run) => run.finishedAt === null), patiently).toEqual([]);
    },
    async start(operation: string, asked: Record<string, string> = {}) {
      const path = `operations/${operation}`;
      const { name } = answers.storedPlan.parse(await request('GET', pathname));
      const { form, runbookSha256 } = await send<Record<string, unknown>>('POST', `${path}/preview`, { form: asked });
      const { runId } = answers.startedRun.parse(await send('POST', path, { form, runbookSha256, name }));
      return runAt(`/runs/${runId}`);
    },
  };
}
