import { globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { inOrder } from './export-shell';
import { placeholder } from './render';
import { goldenRunbook } from './testing';
import { goldenFolder as golden, goldenCases } from './testing/cases';
import { goldenFiles } from './testing/golden-files';

const rewrite = 'To accept the change: UPDATE_GOLDEN=1 npx vitest run lib/runbook/golden.test.ts';

const runbooks = new Map(goldenCases().map((name) => [name, goldenRunbook(name)]));

/** Returns the literal sections of a script template, excluding its header comment, parameters and includes. */
function fixedParts(path: string): [string, string][] {
  return readFileSync(path, 'utf8')
    .replace(/^(?:#.*\n)+/, '')
    .split(/^(?:: "\$\{|\. lib\/).*$/m)
    .map((part) => part.trim())
    .filter((part) => part.split('\n').length > 2)
    .map((part, index) => [index === 0 ? path : `${path} part ${index + 1}`, part]);
}

test('every case compiles to its golden files', { timeout: 120_000 }, () => {
  const scripts = globSync('lib/**/*.sh').sort().flatMap(fixedParts);
  const files = goldenFiles([...runbooks], scripts);
  const stored = (glob: string) => globSync(glob, { cwd: golden });
  if (process.env.UPDATE_GOLDEN === '1') {
    for (const folder of stored('*/out')) rmSync(join(golden, folder), { recursive: true });
    for (const [path, content] of files) {
      mkdirSync(dirname(join(golden, path)), { recursive: true });
      writeFileSync(join(golden, path), content);
    }
  }
  expect([...files.keys()].sort(), rewrite).toEqual(stored('*/out/*').sort());
  for (const [path, content] of files)
    expect.soft(content, `golden/${path} differs. ${rewrite}`).toBe(readFileSync(join(golden, path), 'utf8'));
});

describe.each([...runbooks])('golden case %s', (name, runbook) => {
  test('compilation is deterministic', () => {
    expect(goldenRunbook(name)).toEqual(runbook);
  });

  test('all dependencies exist and have no cycles', () => {
    const { steps } = runbook;
    const ids = steps.map(({ id }) => id);
    expect(new Set(ids).size).toBe(ids.length);
    for (const { id, needs } of steps) for (const need of needs) expect(ids, `${id} needs ${need}`).toContain(need);
    expect(inOrder(steps)).toHaveLength(steps.length);
  });

  test('every step has observe, act and verify scripts, and a known host and phase', () => {
    for (const step of runbook.steps) {
      for (const part of ['observe', 'act', 'verify'] as const)
        expect(step[part].split('\n').length, `${part} of ${step.id}`).toBeGreaterThan(2);
      expect(runbook.hosts.map((host) => host.name)).toContain(step.host);
      expect(runbook.phases.map(({ id }) => id)).toContain(step.phase);
    }
  });

  test('secrets are written only to files that only root can read', () => {
    for (const step of runbook.steps) {
      for (const file of step.files.filter(({ content }) => content.includes('@{secret:'))) {
        expect(file.mode, `${step.id} ${file.path}`).toBe('0600');
        if (!file.path.startsWith('/run/slipway/'))
          expect(file.path).toMatch(
            /^\/etc\/(keepalived\/keepalived\.conf|slipway\/nfs\/(password|users)|containerd\/certs\.d\/[^/]+\/hosts\.toml)$/,
          );
      }
      const scripts = [step.observe, step.act, step.verify, ...step.outputs.map(({ read }) => read)].join('\n');
      // Base64 is shell-safe, and programs receive it on standard input.
      expect(scripts.replaceAll(/@\{secret:[\w-]+\|base64\}/g, ''), step.id).not.toContain('@{secret:');
    }
  });

  test('every placeholder refers to a declared secret, an earlier output or a step file', () => {
    const before = new Set<string>();
    for (const step of inOrder(runbook.steps)) {
      const text = [...step.files.map(({ content }) => content), step.observe, step.act, step.verify].join('\n');
      for (const [whole, kind, id = ''] of text.matchAll(placeholder)) {
        if (kind === 'secret')
          expect(
            runbook.secrets.map((secret) => secret.id),
            whole,
          ).toContain(id);
        if (kind === 'output') expect([...before], `${whole} in ${step.id}`).toContain(id);
        if (kind === 'sha256')
          expect(
            step.files.map(({ path }) => path),
            `${whole} in ${step.id}`,
          ).toContain(id);
      }
      for (const output of step.outputs) before.add(output.id);
    }
  });
});
