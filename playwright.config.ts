import { defineConfig } from '@playwright/test';
import { browserOptions } from './bench/parts/browser';
import { workerLabEnvironment } from './lab/worker';
import { reduceBufferGc } from './lib/reduce-buffer-gc';

// The test process also serves large install artifacts.
reduceBufferGc();
Object.assign(process.env, workerLabEnvironment(0));

/**
 * `console`: Slipway with its own database and no hosts; takes minutes. Workers share no instance, so two files run
 * in parallel. `lab`: Slipway against three lab hosts; requires root and Linux. Both start the production build
 * (e2e/testing/console.ts), which must exist.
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
  // Allows for a busy machine. On an idle one, assertions pass immediately.
  expect: { timeout: 30_000 },
  use: {
    viewport: { width: 1440, height: 900 },
    locale: 'en-US',
    // Animations use a whole CPU core, which Slipway and the lab hosts need.
    contextOptions: { reducedMotion: 'reduce' },
    actionTimeout: 30_000,
    // Tracing takes a sixth of the browser's and Slipway's CPU time.
    trace: process.env.SLIPWAY_E2E_TRACE === '1' ? 'retain-on-failure' : 'off',
    screenshot: 'only-on-failure',
    launchOptions: browserOptions(),
  },
  projects: [
    { name: 'console', testMatch: /(?<!\.lab)\.spec\.ts$/, timeout: 240_000 },
    {
      name: 'lab',
      // Clusters that run in parallel each take more than twice as long.
      workers: 1,
      testMatch: /\.lab\.spec\.ts$/,
      // Only hung tests should reach these timeouts. Slow CPUs take twice as long.
      timeout: 40 * 60_000,
      expect: { timeout: 120_000 },
      use: { actionTimeout: 120_000 },
    },
  ],
});
