import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { goldenRunbook } from '@/lib/runbook/testing';

const folder = mkdtempSync(join(tmpdir(), 'slipway-answers-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** verify-application-entry's proof on a host without ping, where every connection ends as `connection` says. */
function proof(connection: string): number | null {
  writeFileSync(join(folder, 'timeout'), `#!/bin/sh\n${connection}\n`, { mode: 0o755 });
  const step = goldenRunbook('rainbond-6').steps.find(({ action }) => action === 'verify-application-entry');
  const script = (step?.verify ?? '').replace(/^export PATH.*\n/, '');
  return spawnSync('/bin/bash', ['-c', `set -Eeuo pipefail\n${script}`], { env: { ...process.env, PATH: folder } })
    .status;
}

test('without ping an address is held when a machine there takes a connection, or refuses it', () => {
  expect(proof('exit 0')).toBe(0);
  expect(proof('echo "bash: connect: Connection refused" >&2; exit 1')).toBe(0);
});

test('without ping no host holds an address from which nothing comes back', () => {
  expect(proof('exit 124')).toBe(1);
  expect(proof('echo "bash: connect: No route to host" >&2; exit 1')).toBe(1);
});

/** Whether the step that takes the API's address looks done on a host without it, where an API server answers with `status`, or nothing (0). */
function tookOver(status: number): boolean {
  const ca = join(folder, 'ca.crt');
  writeFileSync(ca, '');
  writeFileSync(join(folder, 'ip'), '#!/bin/bash\n', { mode: 0o755 });
  // As curl does: an error with -f where the server says one, and always where no server answers.
  const curl = `#!/bin/bash\n[ ${status} != 0 ] || exit 7\ncase $1 in *f*) [ ${status} -lt 400 ] || exit 22 ;; esac\n`;
  writeFileSync(join(folder, 'curl'), curl, { mode: 0o755 });
  const step = goldenRunbook('three-hosts-debian').steps.find(({ action }) => action === 'hold-vip');
  const script = (step?.observe ?? '').replace(/^export PATH.*\n/, '').replaceAll('/etc/kubernetes/pki/ca.crt', ca);
  const env = { ...process.env, PATH: folder };
  return spawnSync('/bin/bash', ['-c', `set -Eeuo pipefail\n${script}`], { env }).status === 0;
}

test('the API’s address is left to the host that Keepalived gave it to, also while the API server there isn’t ready', () => {
  expect(tookOver(200)).toBe(true);
  expect(tookOver(500)).toBe(true);
  expect(tookOver(0)).toBe(false);
});

/** The same step's act on a host of a cluster that runs. The API at the address is silent at first; `ping` ends as said. */
function holdAgain(ping: number) {
  const at = (name: string) => join(folder, name);
  const program = (name: string, text: string) => writeFileSync(at(name), `#!/bin/bash\n${text}\n`, { mode: 0o755 });
  const { steps } = goldenRunbook('three-hosts-debian');
  const config = steps.find(({ action }) => action === 'keepalived')?.files?.[0];
  writeFileSync(at('keepalived.conf'), config?.content ?? '');
  for (const name of ['ca.crt', 'asked', 'changed']) writeFileSync(at(name), '');
  program('ip', `[ "$2" != replace ] || echo "$*" >> ${at('changed')}`);
  program('curl', `echo >> ${at('asked')}; [ "$(wc -l < ${at('asked')})" -gt 2 ]`);
  program('ping', `exit ${ping}`);
  program('timeout', 'exit 124');
  program('systemctl', '');
  const script = (steps.find(({ action }) => action === 'hold-vip')?.act ?? '')
    .replace(/^export PATH.*\n/, '')
    .replaceAll(/\/etc\/(kubernetes\/pki|keepalived)|\/var\/lib\/slipway/g, folder);
  const env = { ...process.env, PATH: `${folder}:/usr/bin:/bin` };
  const { status } = spawnSync('/bin/bash', ['-c', `set -Eeuo pipefail\n${script}`], { env });
  rmSync(at('ping'));
  return { status, changed: readFileSync(at('changed'), 'utf8') };
}

test('a control plane whose API server is busy is not taken for another machine that has the address', () => {
  expect(holdAgain(0)).toEqual({ status: 0, changed: '' });
});

test('an address that Keepalived is just moving is not put on a second host', () => {
  expect(holdAgain(1)).toEqual({ status: 0, changed: '' });
});
