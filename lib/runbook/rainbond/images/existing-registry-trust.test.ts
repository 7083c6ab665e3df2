import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { goldenRunbook } from '../../testing';
import { registryFolderScripts } from './existing-registry-trust';

const folder = mkdtempSync(path.join(tmpdir(), 'slipway-registries-'));
const file = path.join(folder, 'config.toml');
afterAll(() => rmSync(folder, { recursive: true }));

const programs = 'systemctl() { echo "$@"; }\ncontainerd() { ! grep -q broken "$2"; }';
const run = (script: string) =>
  spawnSync('bash', ['-c', `set -Eeuo pipefail\n${programs}\n${script}`], { encoding: 'utf8' });

function readWith(configuration: string): { status: number | null; after: string; out: string } {
  writeFileSync(file, configuration);
  const { observe, act, verify } = registryFolderScripts(file);
  const { status, stdout, stderr } = run(observe).status === 0 ? run(observe) : run(`${act}\n${verify}`);
  return { status, after: readFileSync(file, 'utf8'), out: stdout + stderr };
}
const section = '[plugins."io.containerd.grpc.v1.cri".registry]\n';

test.each([['""'], ["''"]])('sets the registry folder in containerd’s default configuration (%s)', (empty) => {
  const { status, after, out } = readWith(`${section}  config_path = ${empty}\n`);
  expect({ status, after }).toEqual({ status: 0, after: `${section}  config_path = "/etc/containerd/certs.d"\n` });
  expect(out).toContain('restart containerd');
});

const told = 'Set config_path = "/etc/containerd/certs.d"';
const line = 'config_path = "/etc/containerd/certs.d"\n';
test.each([
  ['version = 2\n', `version = 2\n${section}${line}`],
  ['version = 3', `version = 3\n[plugins."io.containerd.cri.v1.images".registry]\n${line}`],
  [`version = 2\n${section}[metrics]\n`, `version = 2\n${section}${line}[metrics]\n`],
])('adds the registry folder to the minimal containerd configuration %j', (before, after) => {
  expect(readWith(before)).toMatchObject({ status: 0, after });
});

test('leaves an invalid configuration unchanged and reports the required setting', () => {
  const before = 'version = 3\nbroken\n';
  expect(readWith(before)).toEqual({ status: 1, after: before, out: expect.stringContaining(told) });
});

test('leaves a configuration that already has the folder unchanged', () => {
  const configuration = `${section}  config_path = '/etc/containerd/certs.d:/etc/docker/certs.d'\n`;
  expect(readWith(configuration)).toEqual({ status: 0, after: configuration, out: '' });
});

test.each([
  '',
  `${section}config_path = "/srv/registries"\n`,
  `${section}  config_path = ""\n[plugins."io.containerd.grpc.v1.cri".registry.mirrors."docker.io"]\n`,
])('preserves and reports a configuration with no version, another folder or mirrors: %j', (before) => {
  expect(readWith(before)).toEqual({ status: 0, after: before, out: '' });
  const trust = goldenRunbook('rainbond-online').steps.find(({ action }) => action === 'registry-trust');
  const { status, stderr } = run(trust?.act.replace('/etc/containerd/config.toml', file) ?? '');
  expect(status).toBe(1);
  expect(stderr).toContain(told);
});
