import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';

export const goldenFolder = join(import.meta.dirname, '../golden');

/** The following paths are relative to `goldenFolder`. */
export const indexFile = (name: string): string => `${name}/out/index.txt`;
export const pageFile = (name: string, id: string): string => `${name}/out/${id.split('/')[0]}.txt`;

/** This case's plan is generated, so it tracks changes to the defaults. */
export const templateCase = 'first-template';

/**
 * Typical cases, ordered from simplest to most complete. They come first because later cases are recorded as diffs
 * against them.
 */
const firstCases = ['three-hosts-debian', templateCase, 'rainbond-three-hosts', 'remove-host', 'upgrade-kubernetes'];

export function goldenCases(): string[] {
  const folders = readdirSync(goldenFolder, { withFileTypes: true }).filter((entry) => entry.isDirectory());
  const names = folders.map(({ name }) => name);
  return [...new Set([...firstCases, ...names.sort()])];
}

/** Cases with their own plan. Other cases compile an operation for one of these plans. */
export const casesWithPlan = (): string[] =>
  goldenCases().filter((name) => existsSync(join(goldenFolder, name, 'facts.yaml')));
