import { expect, test } from 'vitest';
import { finding, passed } from '@/lib/preflight/check';
import { parseExportTestOutput } from './export-script';
import {
  evaluateExportSpace,
  evaluateFileLocking,
  evaluateMount,
  evaluateNfsPorts,
  evaluateNfsVersions,
  evaluateSquash,
  evaluateSyncLatency,
} from './judge';

test('nfs.ports: blocks on an unreachable port and includes the error', () => {
  expect(evaluateNfsPorts('nfs', '4.1', new Map())).toMatchObject({ state: 'passed', values: { needed: '2049' } });
  expect(evaluateNfsPorts('nfs', '3', new Map([[111, 'Connection refused']]))).toMatchObject({
    severity: 'block',
    values: { needed: '2049, 111', found: '111: Connection refused' },
  });
});

test('nfs.versions: the server must support the plan’s version', () => {
  expect(evaluateNfsVersions(['3', '4', '4.1'], '4.1').state).toBe('passed');
  expect(evaluateNfsVersions(['3', '4'], '4.1')).toMatchObject({
    severity: 'block',
    values: { found: '3, 4', wanted: '4.1' },
  });
});

function evaluate(output: string) {
  const result = parseExportTestOutput(`${output}\n`);
  if (!result) throw new Error(`No mount result in: ${output}`);
  return {
    mount: evaluateMount(result, { server: 'nfs', path: '/srv', version: '4.1' }),
    squash: evaluateSquash(result),
  };
}

// The formats are those of a Debian 12 client, with NFS-Ganesha and the kernel's server.
const at = '/run/slipway-preflight.7rf7Up/at';
const mkdirFails = (error: string) =>
  `mount 0\nwrite mkdir: cannot create directory '${at}/.slipway-preflight-n': ${error} `;
const mountFails = (error: string) =>
  `mount 32 mount: ${at}: ${error}.        dmesg(1) may have more information after failed mount system call. `;
const owners = (owner: number, user: number) => `mount 0\nwrite\nowner ${owner}:${owner}\nuser ${user}`;

test.each([
  ['root_squash on a folder that root owns', mkdirFails('Permission denied'), finding('block', { found: 'denied' })],
  ['root_squash on a folder with mode 0777', owners(65534, 12345), finding('block', { found: '65534:65534' })],
  ['all_squash', owners(65534, 65534), finding('block', { found: 'all', user: '65534' })],
  ['all_squash with anonuid=0', owners(12345, 0), finding('risk', { found: 'all', user: '0' })],
  ['no_root_squash', owners(12345, 12345), passed({ found: '12345:12345' })],
  ['no_root_squash without setpriv', 'mount 0\nwrite\nowner 12345:12345', passed({ found: '12345:12345' })],
])('nfs.squash: recognizes %s', (_, output, outcome) => {
  const { mount, squash } = evaluate(output);
  expect(mount.state).toBe('passed');
  expect(squash).toEqual(outcome);
});

test.each([
  ['readOnly', 'Read-only file system', mkdirFails('Read-only file system')],
  ['write', 'No space left on device', mkdirFails('No space left on device')],
  ['notExported', 'mount: No such file or directory', mountFails('special device nfs:/srv does not exist')],
  ['notExported', 'mount: access denied by server', mountFails('cannot mount nfs:/srv read-only')],
  [
    'notExported',
    'server: No such file or directory',
    'mount 32 mount.nfs: mounting nfs:/srv failed, reason given by server: No such file or directory ',
  ],
  ['mount', 'Connection refused.', mountFails('mount(2) system call failed: Connection refused')],
  ['mount', 'mount: timed out', 'mount 124 '],
])('nfs.mount: reports the problem %s for “%s”', (problem, ending, output) => {
  const found = expect.stringMatching(`${ending}$`);
  expect(evaluate(output).mount).toMatchObject({ severity: 'block', values: { problem, found } });
});

test('nfs.mount: reports a kernel without an NFS client as a risk', () => {
  expect(evaluate('no-client').mount).toMatchObject({ severity: 'block', risk: true, values: { problem: 'noClient' } });
});

test('nfs.fsync: passes at 20 ms per write and warns at 20.1 ms', () => {
  expect(evaluateSyncLatency(20).state).toBe('passed');
  expect(evaluateSyncLatency(20.1)).toMatchObject({ severity: 'warn', values: { ms: 20.1, limit: 20 } });
  expect(evaluateSyncLatency(null).state).toBe('not-run');
});

test('nfs.space: warns when less than 40 GB is available', () => {
  expect(evaluateExportSpace(40e9)).toMatchObject({ state: 'passed', values: { gb: 40 } });
  expect(evaluateExportSpace(40e9 - 1)).toMatchObject({ severity: 'warn' });
});

test('nfs.lock: exactly one host must acquire the lock', () => {
  const of = (...got: (boolean | null)[]) =>
    evaluateFileLocking(new Map(got.map((locked, index) => [`h${index}`, locked])));
  expect(of(true, false, false)).toMatchObject({ state: 'passed', values: { hosts: 3, holders: 1, names: 'h0' } });
  expect(of(true, true)).toMatchObject({ severity: 'block', values: { holders: 2, names: 'h0, h1' } });
  expect(of(false, false)).toMatchObject({ severity: 'block', values: { holders: 0 } });
  expect(of(true, null)).toMatchObject({ state: 'not-run', values: { what: 'one-host' } });
});
