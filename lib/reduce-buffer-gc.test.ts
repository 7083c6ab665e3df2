import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';

/** Counts full garbage collections while a process allocates 1 GiB of buffers. */
function collections(first: string): number {
  const program = `import { reduceBufferGc } from './lib/reduce-buffer-gc.ts';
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
  'more than halves the full garbage collections caused by short-lived buffers',
  () => {
    expect(collections('reduceBufferGc();')).toBeLessThan(collections('') / 2);
  },
);

test.runIf(process.versions.v8.startsWith('13.'))('frees short-lived buffers before they occupy 64 MiB', () => {
  const program = `import { reduceBufferGc } from './lib/reduce-buffer-gc.ts';
reduceBufferGc();
const before = process.memoryUsage().arrayBuffers;
let peak = 0;
for (let count = 0; count < 1024; count++) {
  Buffer.allocUnsafeSlow(2 ** 20);
  peak = Math.max(peak, process.memoryUsage().arrayBuffers - before);
}
process.stdout.write(String(peak / 2 ** 20));`;
  // Background threads and incremental marking would make the result depend on the machine's load.
  const options = ['--single-threaded-gc', '--no-incremental-marking', '--input-type=module', '-e', program];
  expect(Number.parseFloat(execFileSync(process.execPath, options, { encoding: 'utf8' }))).toBeLessThan(64);
});
