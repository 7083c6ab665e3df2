import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { linter } from '@/bin/linters';
import { render } from './render';
import { goldenRunbook as compiled } from './testing';
import { goldenCases } from './testing/cases';

const scratch = mkdtempSync(join(tmpdir(), 'slipway-golden-'));
afterAll(() => rmSync(scratch, { recursive: true }));
let shellcheck = '';
beforeAll(async () => {
  shellcheck = await linter('shellcheck');
}, 300_000);

/** Maps each distinct script of a runbook to a file name. */
function scriptsOf(name: string): Map<string, string> {
  const scripts = new Map<string, string>();
  for (const step of compiled(name).steps) {
    const rendered = render(step, { secrets: anything, outputs: anything });
    for (const part of ['observe', 'act', 'verify'] as const)
      scripts.set(rendered[part], `${name}-${step.id.replace('/', '-')}.${part}.sh`);
  }
  return scripts;
}

/** Writes the scripts whose key isn't in `seen` yet, and returns their file names. */
function writeUnseen(scripts: Map<string, string>, seen: Set<string>, keyOf = (text: string) => text): string[] {
  return [...scripts].flatMap(([text, file]) => {
    const key = keyOf(text);
    if (seen.has(key)) return [];
    seen.add(key);
    writeFileSync(join(scratch, file), `#!/bin/bash\nset -Eeuo pipefail\n${text}`);
    return file;
  });
}

/** Masks what doesn't affect linting: parameter values without shell syntax, checksums, addresses and host names. */
const shapeOf = (text: string) =>
  text
    .replace(/^(\w+)=(?:'[\w ./:@,=+-]*'|[\w./:@,+-]+)$/gm, '$1=·')
    .replace(/\b[0-9a-f]{64}\b|\b\d+\.\d+\.\d+\.\d+\b|\b(?:node|web|db|api|gw|cp|w)-?\w*\d+\b/g, '·');

const parsed = new Set<string>();
const linted = new Set<string>();
const anything: Record<string, string> = new Proxy({}, { get: () => 'value' });

describe.each(goldenCases())('scripts of the golden case %s', (name) => {
  test('every script has valid bash syntax', () => {
    const scripts = scriptsOf(name);
    expect(scripts.size).toBeGreaterThan(compiled(name).steps.length > 1 ? 5 : 2);
    const files = writeUnseen(scripts, parsed);
    const { stderr } = spawnSync('bash', ['-c', 'for script; do bash -n "$script"; done', 'bash', ...files], {
      cwd: scratch,
      encoding: 'utf8',
    });
    expect(stderr).toBe('');
  });

  // Excluded ShellCheck rules:
  // - SC1007: `a= b=` intentionally clears both variables.
  // - SC2016: single quotes are intentional.
  // - SC2043: a generated list may have only one item.
  // - SC2100: hyphenated names aren't arithmetic.
  // - SC2329, SC2317: wait_for calls functions indirectly.
  test('ShellCheck reports no warnings', { timeout: 120_000 }, () => {
    const scripts = writeUnseen(scriptsOf(name), linted, shapeOf);
    if (scripts.length === 0) return;
    const { status, stdout } = spawnSync(
      shellcheck,
      ['-S', 'warning', '-f', 'gcc', '-e', 'SC1007,SC2016,SC2043,SC2100,SC2317,SC2329', ...scripts],
      {
        cwd: scratch,
        encoding: 'utf8',
      },
    );
    expect(stdout).toBe('');
    expect(status).toBe(0);
  });
});
