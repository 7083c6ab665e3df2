import path from 'node:path';
import { type Pass, readRecord } from '@/bin/scenarios/record';
import { scenarios } from '@/e2e/scenarios';
import { readResults, withMachineResults } from './machine-results';
import { readWithVersionRanges } from './version-ranges';

const root = path.join(import.meta.dirname, '../..');

/**
 * Sorts the scenarios that each table row names into its last two columns, Passed and No recorded pass.
 * Leaves out dates and commits, so that a repeated pass doesn't change the page.
 */
export function withResults(page: string, known: string[], passes: Record<string, Pick<Pass, 'with'>>): string {
  const named = new Set<string>();
  const entry = (name: string) => ` \`${name}\`${passes[name]?.with?.includes('real-rainbond') ? ' (real)' : ''}`;
  const cell = (names: string[]) => `|${names.map(entry).join(',')} `;
  const sorted = page.replace(/(\|( `[^`|]+`( \(real\))?,?)* ){2}\|$/gm, (cells) => {
    const names: string[] = cells.match(/[\w.-]+(?=`)/g) ?? [];
    const unknown = names.filter((name) => !known.includes(name));
    if (unknown.length > 0) throw new Error(`The support matrix names unknown scenarios: ${unknown.join(', ')}`);
    for (const name of names) named.add(name);
    const { yes = [], no = [] } = Object.groupBy(
      known.filter((name) => names.includes(name)),
      (name) => (name in passes ? 'yes' : 'no'),
    );
    return `${cell(yes)}${cell(no)}|`;
  });
  const missing = known.filter((name) => !named.has(name));
  if (missing.length > 0) throw new Error(`Add these scenarios to a row of the support matrix: ${missing.join(', ')}`);
  return sorted;
}

export const supportPage = (page: string): string =>
  withResults(
    withMachineResults(
      readWithVersionRanges(page),
      readResults(path.join(root, 'e2e/results')),
      page.startsWith('zh/') ? 'zh' : 'en',
    ),
    // The `lab` scenario tests the test environment itself, not Slipway.
    scenarios.flatMap(({ name }) => (name === 'lab' ? [] : name)),
    readRecord(path.join(root, 'e2e/verified.json')),
  );
