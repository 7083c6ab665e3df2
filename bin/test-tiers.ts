import { existsSync, globSync, readFileSync } from 'node:fs';
import path from 'node:path';

/** Sorts vitest's files into tiers by what they import, so that a new test needs no label (docs/develop/testing.md). */

const root = path.resolve(import.meta.dirname, '..');
export const testFolders = '{app,bench,bin,cli,components,docs,lab,lib,server}/**';

const startsSomething = /from '(node:(child_process|https?|http2|net|tls|dgram)|pg|ssh2|socket\.io(-client)?)'/;
const isTestSupport = /(^|\/)testing(\/|$)/;

/** Whether a test starts processes, servers or a database, itself or through test support files. */
export function isIntegration(file: string, read: (file: string) => string | null, seen = new Set<string>()): boolean {
  if (seen.has(file)) return false;
  seen.add(file);
  const text = (read(file) ?? '').replace(/^import type .*$/gm, '');
  if (startsSomething.test(text)) return true;
  return [...text.matchAll(/from '(@\/|\.)([^']+)'/g)]
    .map(([, start, rest = '']) => (start === '.' ? path.join(path.dirname(file), `.${rest}`) : rest))
    .filter((name) => isTestSupport.test(name))
    .some((name) =>
      ['.ts', '.tsx', '/index.ts', '/index.tsx'].some((ending) => isIntegration(name + ending, read, seen)),
    );
}

/** Whether a test renders components into a simulated DOM. */
export const isComponentTest = (file: string): boolean => file.endsWith('.dom.test.tsx');

export function readSource(file: string): string | null {
  const whole = path.join(root, file);
  return existsSync(whole) ? readFileSync(whole, 'utf8') : null;
}

/** Returns all test files that need no lab host. */
export const testFiles = (): string[] =>
  globSync(`${testFolders}/*.test.{ts,tsx}`, { cwd: root }).filter((file) => !file.endsWith('.lab.test.ts'));

/**
 * `fast` has the unit tests, and the integration and component tests in and below folders with changes. It goes by folder
 * because imports don't show the scripts and messages that a test reads from disk. `integration` is the rest.
 */
export function filesOfTier(
  tier: 'fast' | 'integration',
  files: string[],
  changed: string[],
  read = readSource,
): string[] {
  const folders = changed.map((file) => `${path.dirname(file).replace(/\/golden\/.*/, '')}/`);
  // Don't recurse into top-level folders such as `lib/`, which would select nearly every test.
  const beside = (file: string) =>
    folders.some((folder) => (/\/./.test(folder) ? file.startsWith(folder) : `${path.dirname(file)}/` === folder));
  const isSlow = (file: string) => isComponentTest(file) || isIntegration(file, read);
  return files.filter((file) => (!isSlow(file) || beside(file)) === (tier === 'fast'));
}
