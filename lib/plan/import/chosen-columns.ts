import { isAddressCell } from './cell-values';
import type { ColumnChoices } from './columns';
import type { Table } from './table';

const plain = (title: string) => title.normalize('NFKC').replace(/\s/g, '').toLowerCase();

/** Finds a column by 1-based number or by title; -1 if the table has no such column. */
export function columnIndex({ titles, width }: Table, key: string): number {
  const at = /^\d+$/.test(key) ? Number(key) - 1 : (titles ?? []).findIndex(({ text }) => plain(text) === plain(key));
  return at < width ? at : -1;
}

/** Counts the choices that contradict their column's cells. Infinite if a column doesn't exist. */
function mismatches(table: Table, choices: ColumnChoices): number {
  let count = 0;
  for (const [key, kind] of Object.entries(choices)) {
    const at = columnIndex(table, key);
    if (at < 0) return Number.POSITIVE_INFINITY;
    const hasAddresses = table.records.some((row) => isAddressCell(row[at]?.text ?? ''));
    if (kind === 'address' || kind === 'internalAddress' ? !hasAddresses : kind === 'name' && hasAddresses) count++;
  }
  return count;
}

/**
 * Selects the layout that the choices refer to. The preview numbers the reshaped table's columns, but scripts may
 * number those of the file.
 */
export function layoutFor(table: Table, choices: ColumnChoices): Table {
  const { original = table, errors } = table;
  return mismatches(original, choices) < mismatches(table, choices) ? { ...original, errors } : table;
}
