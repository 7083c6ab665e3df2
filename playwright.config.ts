import { defineConfig } from '@playwright/test';
import { browserOptions } from './bench/parts/browser';
import { labOfWorker } from './lab/worker';
import { collectLess } from './lib/collect-less';

// Tests serve an install's files themselves.
collectLess();
Object.assign(process.env, labOfWorker(0));

/**
 * `console`: the real console with a database of its own and no host; minutes. Each file starts its own, so two of them run at the
 * same time. `lab`: the console against three lab hosts, root and Linux only. Both start the built product themselves
 * (e2e/testing/console.ts), so a build must exist.
 */
export default defineConfig({
  testDir: 'e2e',
  outputDir: 'test-results',
  fullyParallel: false,
  workers: 2,
  retries: 0,
  ...(process.env.LAB_KEEP_NETWORK === '1' && { globalSetup: './lab/test-networks.ts' }),
  forbidOnly: Boolean(process.env.CI),
  reporter: [['list'], ['json', { outputFile: `test-results/${process.env.SLIPWAY_E2E_REPORT ?? 'e2e'}.json` }]],
  // Long enough for a machine that is busy: what is awaited comes at once on a quiet one.
  expect: { timeout: 30_000 },
  use: {
    viewport: { width: 1440, height: 900 },
    locale: 'en-US',
    // A page that moves takes one of the processors that console and hosts share here.
    contextOptions: { reducedMotion: 'reduce' },
    actionTimeout: 30_000,
    // It takes a sixth of the browser's and the console's processor time.
    trace: process.env.SLIPWAY_E2E_TRACE === '1' ? 'retain-on-failure' : 'off',
    screenshot: 'only-on-failure',
    launchOptions: browserOptions(),
  },
  projects: [
    { name: 'console', testMatch: /(?<!\.lab)\.spec\.ts$/, timeout: 240_000 },
    {
      name: 'lab',
      // Clusters beside each other take more than twice as long each.
      workers: 1,
      testMatch: /\.lab\.spec\.ts$/,
      // Only what hangs should meet these. Slow processors take twice as long.
      timeout: 40 * 60_000,
      expect: { timeout: 120_000 },
      use: { actionTimeout: 120_000 },
    },
  ],
});
