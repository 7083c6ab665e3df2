import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';

/** How often a process goes through its whole heap while a gigabyte of buffers passes. */
function collections(first: string): number {
  const program = `import { collectLess } from './lib/collect-less.ts';
${first}
for (let count = 0; count < 4096; count++) {
  Buffer.allocUnsafeSlow(2 ** 18);
  await new Promise(setImmediate);
}`;
  const said = execFileSync(process.execPath, ['--trace-gc', '--input-type=module', '-e', program], {
    encoding: 'utf8',
  });
  return said.match(/Mark-Compact/g)?.length ?? 0;
}

test.runIf(process.versions.v8.startsWith('13.'))(
  'buffers that pass make for less than half the full collections',
  () => {
    expect(collections('collectLess();')).toBeLessThan(collections('') / 2);
  },
);
