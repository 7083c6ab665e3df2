import { type BrowserContextOptions, test as base, expect, type Page } from '@playwright/test';
import type { Client } from 'pg';
import { type RunningConsole, startConsoleWithDatabase } from './console';
import { createOwner, owner, pageErrors, stubSourceSpeedTest, waitForHydration } from './journey';

/** A spec that restarts or configures Slipway, or leaves files or schedules behind, needs `startConsole` instead. */
export type SharedConsole = Pick<RunningConsole, 'url' | 'output'>;

type Opened = { running: SharedConsole; database: Client; page: Page; errors: string[] };

async function isBusy(database: Client): Promise<boolean> {
  const { rows } = await database.query(
    `SELECT 1 FROM run WHERE finished_at IS NULL UNION SELECT 1 FROM preflight WHERE state = 'running'`,
  );
  return rows.length > 0;
}

/** Deletes everything except the owner's account. TRUNCATE could deadlock with Slipway's background queries. */
async function resetDatabase(database: Client): Promise<void> {
  const { rows } = await database.query<{ tablename: string }>(
    `SELECT tablename FROM pg_tables
     WHERE schemaname = 'public' AND tablename NOT IN ('user', 'account', '_prisma_migrations')`,
  );
  // Plans first, so that no background task finds a plan without its revisions.
  for (const table of ['plan', ...rows.map(({ tablename }) => tablename)])
    await database.query(`DELETE FROM "${table}"`);
  await database.query('DELETE FROM "user" WHERE email <> $1', [owner.email]);
  await database.query(`UPDATE "user" SET role = 'owner'`);
}

async function signInByApi(page: Page, url: string): Promise<void> {
  const request = { data: { email: owner.email, password: owner.password }, headers: { origin: url } };
  await expect(await page.request.post(`${url}/api/auth/sign-in/email`, request)).toBeOK();
  await stubSourceSpeedTest(page);
  await page.goto(`${url}/plans`);
  await waitForHydration(page);
}

/**
 * Provides one Slipway per worker. `openConsole` discards the previous spec's pages and data, and opens the empty plan
 * list as the owner.
 */
export const test = base.extend<object, { openConsole: (options?: BrowserContextOptions) => Promise<Opened> }>({
  openConsole: [
    async ({ browser }, use) => {
      let server: Awaited<ReturnType<typeof startConsoleWithDatabase>> | undefined;
      const closePages = () => Promise.all(browser.contexts().map((context) => context.close()));

      await use(async (options) => {
        await closePages();
        // Unfinished work would keep writing during the next spec.
        if (server && (await isBusy(server.database))) {
          await server.running.stop();
          server = undefined;
        }
        const page = await (await browser.newContext({ reducedMotion: 'reduce', ...options })).newPage();
        const errors = pageErrors(page);
        if (server) {
          await resetDatabase(server.database);
          await signInByApi(page, server.running.url);
        } else {
          server = await startConsoleWithDatabase();
          await createOwner(page, server.running.ownerLink);
        }
        return { ...server, page, errors };
      });

      await closePages();
      await server?.running.stop();
    },
    { scope: 'worker' },
  ],
});
