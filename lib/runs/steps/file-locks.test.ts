import { setImmediate as settled } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { FileLocks } from './file-locks';

function uploads() {
  const locks = new FileLocks();
  const started: string[] = [];
  const start = (name: string, host: string, paths: string[], signal = new AbortController().signal) => {
    const { promise, resolve, reject } = Promise.withResolvers<void>();
    const done = locks.with(signal, host, paths, () => {
      started.push(name);
      return promise;
    });
    return { done, finish: resolve, fail: reject };
  };
  return { started, start };
}

test('an upload waits only for uploads to the same path on the same host', async () => {
  const { started, start } = uploads();
  const first = start('first', 'n1', ['/a', '/b']);
  await settled();
  start('common path', 'n1', ['/b', '/c']);
  start('other path', 'n1', ['/d']);
  start('other host', 'n2', ['/a']);
  await settled();
  expect(started).toEqual(['first', 'other path', 'other host']);
  first.finish();
  await settled();
  expect(started.at(-1)).toBe('common path');
});

test('locking paths in opposite orders or more than once does not deadlock', async () => {
  const { started, start } = uploads();
  const both = [start('forward', 'n1', ['/a', '/b', '/a']), start('backward', 'n1', ['/b', '/a'])];
  for (const { finish } of both) finish();
  await settled();
  expect(started).toEqual(['forward', 'backward']);
});

test('a failed or cancelled upload releases its paths', async () => {
  const { started, start } = uploads();
  const cancel = new AbortController();
  const failing = start('failing', 'n1', ['/b']);
  const cancelled = start('cancelled', 'n1', ['/a', '/b'], cancel.signal);
  start('last', 'n1', ['/a', '/b']);
  await settled();
  cancel.abort(new Error('cancelled'));
  await expect(cancelled.done).rejects.toThrow('cancelled');
  failing.fail(new Error('no space'));
  await expect(failing.done).rejects.toThrow('no space');
  await settled();
  expect(started).toEqual(['failing', 'last']);
});
