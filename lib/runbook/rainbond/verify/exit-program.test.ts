import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, test } from 'vitest';
import { exitProgram } from './exit-program';

const own = process.arch === 'x64' ? 'amd64' : process.arch === 'arm64' ? 'arm64' : null;

test.skipIf(process.platform !== 'linux' || !own)('the generated executable exits with 0', () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'slipway-exit-'));
  const program = path.join(folder, 'exit');
  writeFileSync(program, exitProgram(own ?? 'amd64'), { mode: 0o755 });
  expect(spawnSync(program).status).toBe(0);
  rmSync(folder, { recursive: true });
});

test('generates a different executable for each architecture', () => {
  expect(exitProgram('amd64').readUInt16LE(18)).toBe(62);
  expect(exitProgram('arm64').readUInt16LE(18)).toBe(183);
});
