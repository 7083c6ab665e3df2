import { expect, test } from 'vitest';
import { mountNfs, parseExportTestOutput } from './export-script';

test('nfs.mount: distinguishes a missing client, a failed mount and a successful mount', () => {
  expect(parseExportTestOutput('')).toBeNull();
  expect(parseExportTestOutput('no-client\n')).toMatchObject({ mount: 'no-client' });
  expect(parseExportTestOutput('mount 32 mount.nfs: access denied by server\n')).toMatchObject({
    mount: { failed: 'mount.nfs: access denied by server' },
  });
  expect(parseExportTestOutput('mount 0\nwrite Read-only file system \n')).toMatchObject({
    mount: 'mounted',
    readOnly: 'Read-only file system',
  });
});

test('nfs.fsync, nfs.space, nfs.squash, nfs.lock: parses the host’s output', () => {
  const text = 'mount 0\nwrite\nowner 12345:12345\nuser 12345\nsync 50 250000000\nspace 40000000000\nlock 1\ndone\n';
  expect(parseExportTestOutput(text)).toEqual({
    mount: 'mounted',
    readOnly: '',
    owner: '12345:12345',
    user: '12345',
    syncMs: 5,
    freeBytes: 40e9,
    locked: false,
  });
  expect(parseExportTestOutput(text.replace('lock 1', 'lock unsupported'))?.locked).toBeNull();
});

test('nfs.mount: leaves results unknown when the output is truncated', () => {
  expect(parseExportTestOutput('mount 0\n')).toMatchObject({ mount: 'mounted', readOnly: null });
  expect(parseExportTestOutput('mount 0\nwrite\nspace 40')).toMatchObject({ readOnly: '', freeBytes: null });
});

test('nfs.mount: quotes arguments for the shell', () => {
  expect(mountNfs('nfs', "/srv/it's here", '4.1')).toContain(`path='/srv/it'\\''s here'`);
});
