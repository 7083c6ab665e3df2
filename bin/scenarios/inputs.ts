import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { Scenario } from '@/e2e/scenarios';
import { indexFile, pageFile } from '@/lib/runbook/testing/cases';
import { withoutComments } from './without-comments';

const golden = 'lib/runbook/golden';

const git = (...words: string[]) =>
  execFileSync('git', words, { encoding: 'utf8', maxBuffer: 2 ** 26 })
    .split('\0')
    .filter(Boolean);

/** Tracked and new files of the working tree. */
export const workingFiles = (): string[] =>
  git('ls-files', '-z', '--cached', '--others', '--exclude-standard').filter((file) => existsSync(file));

/** Files that differ from a commit, including uncommitted and new ones. */
export const changedFiles = (base: string): string[] => [
  ...git('diff', '-z', '--name-only', '--no-renames', base, '--'),
  ...git('ls-files', '-z', '--others', '--exclude-standard'),
];

/** Files that path globs ignore: compilers and step scripts, which the golden files cover, and tests that need no hosts. */
const neverSelects = /(?<!\.lab)\.test\.tsx?$|\/(compile|steps)\.ts$|\.act\.sh$|\/README\.md$/;

/** Returns the files that are the scenario's specs or match its path globs. */
export function sourcesOf({ command, paths = [] }: Scenario, files: string[]): string[] {
  const globs = [...command.filter((word) => word.endsWith('.spec.ts')), ...paths];
  // Matching a glob is slow, and most files are in another folder.
  const fits = globs.map((glob) => {
    const folder = /^[^*{]*/.exec(glob)?.[0] ?? '';
    return (file: string) => file.startsWith(folder) && path.matchesGlob(file, glob);
  });
  return files.filter((file) => !neverSelects.test(file) && fits.some((matches) => matches(file)));
}

const matchesIn = (file: string, pattern: RegExp) => [...readFileSync(file, 'utf8').matchAll(pattern)];

/** The golden files that record the scenario's steps. */
export function stepGoldenFiles({ golden: cases = [] }: Scenario): string[] {
  const pages = cases.flatMap((name) => [
    indexFile(name),
    ...matchesIn(`${golden}/${indexFile(name)}`, /^([^#\s]+)(?: = (\S+))?/gm).map(([, id = '', owner = name]) =>
      pageFile(owner, id),
    ),
  ]);
  return [...new Set(pages)].map((page) => `${golden}/${page}`);
}

/** The scenario's golden files, the base files that they are diffs against, and the scripts that these include. */
export function referencedGoldenFiles(scenario: Scenario): string[] {
  const found = new Set(stepGoldenFiles(scenario));
  const reference = /^#{8} \S+ differs from (\S+) (\S+)$|<<include ([^\s>]+)/gm;
  // The loop also visits the files that it adds.
  for (const file of found)
    for (const [, name = '', id = '', script] of matchesIn(file, reference))
      found.add(script ?? `${golden}/${pageFile(name, id)}`);
  return [...found];
}

export function hashOf(files: string[], read: (file: string) => Buffer | string = readFileSync): string {
  const hash = createHash('sha256');
  for (const file of [...new Set(files)].sort()) hash.update(`${file}\0`).update(read(file));
  return hash.digest('hex').slice(0, 16);
}

/**
 * Hashes the files that a scenario covers, without comments. A variant includes the files of the scenarios that share its
 * command.
 */
export function scenarioInputHash(scenario: Scenario, all: Scenario[], files: string[]): string {
  const family = all.filter(({ command }) => command.every((word) => scenario.command.includes(word)));
  const covered = family.flatMap((each) => [...sourcesOf(each, files), ...referencedGoldenFiles(each)]);
  // Latin-1 preserves every byte of a binary file.
  return hashOf(covered, (file) => withoutComments(file, readFileSync(file, 'latin1')));
}
