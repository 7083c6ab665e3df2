import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { registrySchema } from '@/lib/plan/schema';
import { planWith, targetOf } from '../testing';
import { rainbondHubPassword } from './hub-password';

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'slipway-hub-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

/** Runs the step with a kubectl stub for one RainbondCluster, and returns the Secret's password. */
function passwordMade(ofCluster: string | null): string {
  const kubectl = `#!/bin/bash
case " $* " in
  *' rainbondcluster '*) ${ofCluster === null ? 'echo "no such kind" >&2; exit 1' : `printf %s '${ofCluster}'`} ;;
  *' create secret '*) cat > ${folder}/password; echo made ;;
  *) cat >/dev/null ;;
esac
`;
  writeFileSync(join(folder, 'kubectl'), kubectl, { mode: 0o755 });
  const act =
    rainbondHubPassword(targetOf(planWith({ registry: { kind: 'built-in' } })))?.act ?? expect.fail('no step');
  // The step's own PATH would find a real kubectl.
  const script = act.replace(/^export PATH=.*$/m, '');
  const said = execFileSync('bash', ['-c', `set -Eeuo pipefail\n${script}`], {
    env: { ...process.env, PATH: `${folder}:${process.env.PATH}` },
    encoding: 'utf8',
  });
  const password = readFileSync(join(folder, 'password'), 'utf8');
  expect(said).not.toContain(password);
  return password;
}

test('generates a unique registry password for each install', () => {
  const first = passwordMade(null);
  expect(first).toMatch(/^[0-9a-f]{48}$/);
  expect(passwordMade('')).toMatch(/^[0-9a-f]{48}$/);
  expect(passwordMade(null)).not.toBe(first);
});

test('preserves the registry password of an existing Rainbond installation', () => {
  expect(passwordMade('admin1234')).toBe('admin1234');
});

test('creates no password for an external registry', () => {
  const outside = registrySchema.parse({ kind: 'external', address: 'r.example' });
  expect(rainbondHubPassword(targetOf(planWith({ registry: outside })))).toBeNull();
});
