import { availableParallelism, tmpdir } from 'node:os';
import path from 'node:path';
import { defineConfig } from 'vitest/config';
import { filesOfTier, isComponentTest, readSource, testFiles, testFolders } from './bin/test-tiers.ts';

/** Set by `./slipway test hosts`. Only lab tests run in this mode, and they run in no other. */
const onLab = process.env.SLIPWAY_LAB === '1';

const ownFolder = path.join(tmpdir(), `slipway-test-${process.pid}`);

/** Matches tests that need isolation because they change modules, globals or the environment. */
const changesItsProcess =
  /\bvi\.(mock|doMock|stubGlobal|stubEnv|spyOn|useFakeTimers)\(|\bprocess\.(env\.\w+ = |chdir\()/;
/** Set by `./slipway test`, with one changed file per line. Without a tier, all files run. */
const { SLIPWAY_E2E_TIER: tier, SLIPWAY_E2E_CHANGED: changed = '' } = process.env;
const files =
  tier === 'fast' || tier === 'integration'
    ? filesOfTier(tier, testFiles(), changed.split('\n').filter(Boolean))
    : testFiles();
function projectOf(file: string) {
  if (isComponentTest(file)) return 'dom';
  return changesItsProcess.test(readSource(file) ?? '') ? 'alone' : 'together';
}
const { alone = [], together = [], dom = [] } = Object.groupBy(files, projectOf);
/** Escapes the brackets and parentheses of Next.js route folders for use in globs. */
const literally = (names: string[]) => names.map((name) => name.replace(/[[\]()]/g, '\\$&'));

export default defineConfig({
  resolve: { alias: { '@': path.resolve(import.meta.dirname) } },
  test: {
    // Use separate data and temp folders, so that tests don't touch a Slipway running from this checkout. Both are
    // deleted after the run (lib/store/testing/server.ts).
    env: { SLIPWAY_DATA: `${ownFolder}-data`, ...(!onLab && { TMPDIR: `${ownFolder}-files` }) },
    globalSetup: [onLab ? 'lab/test-hosts.ts' : 'lib/store/testing/server.ts'],
    // Tests spend a quarter of their time waiting for servers and timeouts.
    maxWorkers: availableParallelism() + 1,
    // Only hung tests should reach this timeout: some take 17 s on a slow CPU.
    testTimeout: 60_000,
    // The first file to need a database waits for its start.
    hookTimeout: 60_000,
    // The default of 1 s is too short for a database or socket on a busy machine.
    expect: { poll: { timeout: 30_000 } },
    // Lab tests inject faults into their hosts and spend most of their time waiting.
    ...(onLab && { include: [`${testFolders}/*.lab.test.ts`], setupFiles: ['lab/test-worker.ts'], maxWorkers: 4 }),
    ...(!onLab && {
      projects: [
        // Sharing a process loads React, MUI and the plan schema only once (a quarter of the CPU time).
        { extends: true, test: { name: 'together', isolate: false, include: literally(together) } },
        { extends: true, test: { name: 'alone', include: literally(alone) } },
        {
          extends: true,
          test: {
            name: 'dom',
            isolate: false,
            include: literally(dom),
            environment: 'happy-dom',
            // Entering a whole plan takes 12 s of CPU time, and much longer on a busy machine.
            testTimeout: 240_000,
            setupFiles: ['components/ui/testing/dom-setup.ts'],
          },
        },
      ],
    }),
  },
});
