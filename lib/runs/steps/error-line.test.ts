import { expect, it } from 'vitest';
import { extractErrorLine } from './error-line';

it('selects a wait timeout message as the error, even if details follow it', () => {
  const waited = 'Waited 1800 s for Rainbond; last seen: not Ready: rbd-api (0 of 2)';
  const output = ['Waiting for Rainbond: x', waited, 'Pods that do not run:', 'rbd-api-1 0/1 Pending 0 5m', ''];
  expect(extractErrorLine(output.join('\n'))).toBe(waited);
});

it('falls back to the last non-empty line of output', () => {
  expect(extractErrorLine('error: a\nerror: b\n\n')).toBe('error: b');
  expect(extractErrorLine('')).toBe('');
});

it('ignores a usage hint printed after the error', () => {
  const error = 'error: error execution phase wait-control-plane: context deadline exceeded';
  expect(extractErrorLine(`${error}\nTo see the stack trace of this error execute with --v=5 or higher`)).toBe(error);
  expect(extractErrorLine("curl: no URL specified\nTry 'curl --help' for more information")).toBe(
    'curl: no URL specified',
  );
  expect(extractErrorLine("Try 'curl --help' for more information")).toBe("Try 'curl --help' for more information");
});

it.each([
  [
    'ctr: cannot access socket /run/containerd/containerd.sock',
    'zstd: error 70 : Write error : cannot write block : Broken pipe ',
  ],
  [
    'ctr: failed to ingest "blobs/a": no space left on device',
    'tar: -: Cannot write: Broken pipe\ntar: Error is not recoverable: exiting now',
  ],
  ['tar: bin/ctr: Cannot write: No space left on device', 'tar: Exiting with failure status due to previous errors'],
])('selects the root cause rather than follow-on errors: %s', (cause, after) => {
  expect(extractErrorLine(`registry.example/a:1\n${cause}\n${after}\n`)).toBe(cause);
});
