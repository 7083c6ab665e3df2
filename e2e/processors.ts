import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { test } from '@playwright/test';

/** Among the results, which each run empties first: a run that was killed holds up no later one. */
const marker = () => path.join(test.info().project.outputDir, 'processors-taken');

/**
 * Two files run at a time. The longest needs both processors first and mostly waits afterwards, so work beside it costs far less time then.
 */
export const processors = {
  take(): void {
    mkdirSync(path.dirname(marker()), { recursive: true });
    writeFileSync(marker(), '');
  },
  release: (): void => rmSync(marker(), { force: true }),
  async free(): Promise<void> {
    while (existsSync(marker())) await sleep(2_000);
  },
};
