import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { readRegistries } from './existing-registry-trust';

const folder = mkdtempSync(path.join(tmpdir(), 'slipway-registries-'));
afterAll(() => rmSync(folder, { recursive: true }));

function readWith(configuration: string): { status: number | null; after: string; out: string } {
  const file = path.join(folder, 'config.toml');
  writeFileSync(file, configuration);
  const script = `set -Eeuo pipefail\nsystemctl() { echo "$@"; }\ncontainerd() { ! grep -q broken "$2"; }\n${readRegistries(file)}\nread_registries`;
  const { status, stdout, stderr } = spawnSync('bash', ['-c', script], { encoding: 'utf8' });
  return { status, after: readFileSync(file, 'utf8'), out: stdout + stderr };
}
const section = '[plugins."io.containerd.grpc.v1.cri".registry]\n';

test.each([['""'], ["''"]])(
  'containerd with the configuration that it prints itself (%s) learns where registries are',
  (empty) => {
    const { status, after, out } = readWith(`${section}  config_path = ${empty}\n`);
    expect({ status, after }).toEqual({ status: 0, after: `${section}  config_path = "/etc/containerd/certs.d"\n` });
    expect(out).toContain('restart containerd');
  },
);

const line = 'config_path = "/etc/containerd/certs.d"\n';
test.each([
  ['version = 2\n', `version = 2\n${section}${line}`],
  ['version = 3', `version = 3\n[plugins."io.containerd.cri.v1.images".registry]\n${line}`],
  [`version = 2\n${section}[metrics]\n`, `version = 2\n${section}${line}[metrics]\n`],
])('a short configuration that was written by hand gets the setting: %j', (before, after) => {
  expect(readWith(before)).toMatchObject({ status: 0, after });
});

test.each(['', `${section}config_path = "/srv/registries"\n`, 'version = 3\nbroken\n'])(
  'one without a version, with another folder, or that containerd would refuse stays: %j',
  (before) => expect(readWith(before)).toMatchObject({ status: 1, after: before }),
);

test('one that knows the folder is left as it is', () => {
  const configuration = `${section}  config_path = '/etc/containerd/certs.d:/etc/docker/certs.d'\n`;
  expect(readWith(configuration)).toEqual({ status: 0, after: configuration, out: '' });
});

test('mirrors in the configuration exclude a folder: their owner is told what to do', () => {
  const configuration = `${section}  config_path = ""\n[plugins."io.containerd.grpc.v1.cri".registry.mirrors."docker.io"]\n`;
  const { status, after, out } = readWith(configuration);
  expect({ status, after }).toEqual({ status: 1, after: configuration });
  expect(out).toContain('set config_path = "/etc/containerd/certs.d"');
});
