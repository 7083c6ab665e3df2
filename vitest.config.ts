import { globSync, readFileSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import path from 'node:path';
import { configDefaults, defineConfig } from 'vitest/config';

const folders = '{app,bench,bin,cli,components,docs,lab,lib,server}/**';
/** Set by `./slipway test lab`, which has booted a host: only the tests that need one run then, and nowhere else. */
const onLab = process.env.SLIPWAY_LAB === '1';

const ownFolder = path.join(tmpdir(), `slipway-test-${process.pid}`);

/** What one file changes for the files after it in the same process: modules, globals, the environment. */
const changesItsProcess =
  /\bvi\.(mock|doMock|stubGlobal|stubEnv|spyOn|useFakeTimers)\(|\bprocess\.(env\.\w+ = |chdir\()/;
const alone = globSync(`${folders}/*.test.{ts,tsx}`, { cwd: import.meta.dirname }).filter((file) =>
  changesItsProcess.test(readFileSync(path.join(import.meta.dirname, file), 'utf8')),
);
const onMachine = { include: [`${folders}/*.test.{ts,tsx}`], exclude: [...configDefaults.exclude, '**/*.lab.test.ts'] };

export default defineConfig({
  resolve: { alias: { '@': path.resolve(import.meta.dirname) } },
  test: {
    // Not the data of a console that runs from this checkout, and a folder for all that tests leave behind: both go with the run
    // (lib/store/testing-server.ts).
    env: { SLIPWAY_DATA: `${ownFolder}-data`, ...(!onLab && { TMPDIR: `${ownFolder}-files` }) },
    globalSetup: [onLab ? 'lab/test-hosts.ts' : 'lib/store/testing-server.ts'],
    // Tests wait a quarter of their time, for servers and deadlines.
    maxWorkers: availableParallelism() + 1,
    // Only what hangs should meet it: some take 17 s on a slow processor.
    testTimeout: 60_000,
    // The first file to need a database waits for its start.
    hookTimeout: 60_000,
    // They break their hosts and mostly wait for them.
    ...(onLab && { include: [`${folders}/*.lab.test.ts`], setupFiles: ['lab/test-worker.ts'], maxWorkers: 4 }),
    ...(!onLab && {
      projects: [
        // One process for many files loads React, MUI and the plan's schema once: a quarter of the processor time.
        {
          extends: true,
          test: { ...onMachine, name: 'together', isolate: false, exclude: [...onMachine.exclude, ...alone] },
        },
        { extends: true, test: { ...onMachine, name: 'alone', include: alone } },
      ],
    }),
  },
});
