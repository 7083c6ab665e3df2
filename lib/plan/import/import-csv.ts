import { type DocumentError, documentLevelError, excerpt } from '../document/document-error';
import { parseHostLines } from '../hosts/parse-host-lines';
import { isSpecialAddress } from '../network/ipv4';
import { expandedEndpointsOf, isAddressCell, looksLikePassword, subnetOf } from './cell-values';
import { columnIndex, layoutFor } from './chosen-columns';
import type { Column, ColumnChoices, ColumnView } from './columns';
import { guessColumns, type ReadColumn } from './guess-columns';
import { importHostLines } from './import-host-lines';
import type { ImportResult } from './imported';
import { withApiAddress } from './non-hosts';
import type { Cell } from './read-csv';
import { maxTableColumns, readTable } from './read-table';
import { isSecretName, secretMask, shownValue } from './shown-value';
import { hasSshCommands } from './ssh-words';
import { hasAddress, type Table } from './table';
import { TableImport } from './table-import';
import { hintOf } from './title-hints';
import { withUnusedAddresses } from './unused-addresses';

/** Imports a table of hosts, or plain lines of names and addresses. */
export function importCsv(text: string, name = 'imported', choices: ColumnChoices = {}): ImportResult {
  const table = layoutFor(readTable(text), choices);
  const result = importTable(table, text, name, choices);
  if (!result.imported) return result;
  const lines = text.split(/\r\n|\r|\n/);
  const secretTexts = (result.columns ?? []).flatMap(({ title, kind }, at) =>
    kind === 'login' || isSecretName(kind) || isSecretName(title)
      ? table.records.map((row) => row[at]?.text ?? '')
      : [],
  );
  return { ...result, imported: withApiAddress(withUnusedAddresses(result.imported, lines, secretTexts), lines) };
}

function importTable(table: Table, text: string, name: string, choices: ColumnChoices): ImportResult {
  const refused = (...errors: DocumentError[]) => ({ imported: null, errors });
  if (Object.keys(choices).length === 0 && !isTable(table, text)) return importHostLines(text, name);
  if (table.errors.length > 0) return refused(...table.errors);
  if (table.width > maxTableColumns) return refused(documentLevelError('tooMany', table.width, maxTableColumns));
  const chosen = new Map<number, Column>();
  for (const [key, kind] of Object.entries(choices)) {
    const at = columnIndex(table, key);
    if (at < 0) return refused(documentLevelError('noSuchColumn', excerpt(key), table.width));
    if (kind !== 'roles' && kind !== 'ignore' && [...chosen.values()].includes(kind))
      return refused(documentLevelError('columnTwice', kind));
    chosen.set(at, kind);
  }
  const read = guessColumns(table, chosen);
  const hosts = table.records.filter(hasAddress);
  const first = (hosts.length > 0 ? hosts : table.records).slice(0, 3);
  const columns = read.map((column, at) => viewOf(first, column, at));
  // Without an address column, names serve as addresses if they look like host names.
  const hasNames = (at: number) =>
    chosen.has(at) || first.length === 0 || first.some((row) => /^[a-z]|\d/.test(row[at]?.text ?? ''));
  const hasHosts = read.some(
    ({ kind }, at) => kind === 'address' || kind === 'internalAddress' || (kind === 'name' && hasNames(at)),
  );
  return { ...(hasHosts ? new TableImport(table, read, name).result() : refused(withoutHosts(table))), columns };
}

/** Whether text in no recognized format is a host list, rather than a log, script or prose that has addresses. */
export function looksLikeHosts(text: string): boolean {
  if (hasSshCommands(text) || isTable(readTable(text), text)) return true;
  const lines = text
    .split('\n')
    .filter((line) => !/^\s*([#;].*)?$/s.test(line))
    .slice(0, 50);
  const isHostLine = (line: string) =>
    /\d{1,3}([.。]\d{1,3}){3}|\.\[|@|^\s*[\da-f]*:[\da-f:]*:|^[\w-]+(\.[\w-]+){2,}\s*$/i.test(line.slice(0, 500)) &&
    !/^[^#]*[={}<>]/.test(line) &&
    !parseHostLines(line).errors.some(({ code }) => code === 'tooManyFields');
  // Settings repeat a keyword before their addresses: `nameserver`, `server`.
  const keywords = lines.flatMap((line) => /^\s*([a-z_]+)\s+\d/i.exec(line)?.[1] ?? []);
  if (keywords.length > 1 && new Set(keywords).size === 1) return false;
  return lines.length > 0 && lines.filter(isHostLine).length * 2 >= lines.length;
}

/** Plain host lines aren't a table: they can have ranges, aliases and a different field order per line. */
function isTable(table: Table, text: string): boolean {
  const { titles, records, separator, width } = table;
  const rows = records.filter(([first]) => !first?.text.startsWith('#'));
  const hosts = rows.filter(hasAddress);
  const hints = titles?.filter((title) => hintOf(title.text)).length ?? 0;
  const isComment = separator === null && /^\s*#/.test(text.split('\n')[(titles?.[0]?.line ?? 0) - 1] ?? '');
  if (titles && separator !== null && (hints > 0 || hosts.length * 2 > rows.length)) return true;
  if (hasSshCommands(text) || hosts.some(([first]) => isSpecialAddress(first?.text ?? ''))) return false;
  if (hosts.length * 2 > rows.length && needsTable(table, text)) return true;
  const fitting = (hosts.length > 0 ? hosts : rows).filter((row) => row.length === width);
  if (titles && hints > (isComment ? 2 : 0) && fitting.length > 0 && fitting.length * 2 >= hosts.length)
    return hosts.length > 0 || hints > 1 || width === 1;
  if (hosts.length === 0) return separator !== null && rows.length > 1 && width > 2 && fitting.length === rows.length;
  if (width < 2 || hosts.length * 2 <= rows.length) return false;
  if (separator === null && /\d\d:\d\d:\d\d|[{;]$|^#!/m.test(text)) return false;
  if (titles && !isComment) return true;
  if (hosts.every((row) => row.every((cell) => cell.text === '' || isAddressCell(cell.text)))) {
    // Pairs from two networks are the two addresses of one host each; anything else is a list of hosts.
    return width === 2 && hosts.length > 1 && hosts.every(([a, b]) => a && b && subnetOf(a.text) !== subnetOf(b.text));
  }
  if (width > maxTableColumns) return false;
  const kinds = guessColumns(table).map(({ kind }) => kind);
  const has = (...wanted: Column[]) => kinds.some((kind) => wanted.includes(kind));
  if (has('user', 'login', 'password', 'port', 'keyPath') || (width > 2 && has('roles') && has('name'))) return true;
  const { errors } = parseHostLines(text);
  if (width === 2 && !/[|｜│]/.test(separator ?? ''))
    return has('roles') && errors.some(({ code }) => code === 'duplicateName' || code === 'name');
  return errors.length > 0 && (separator !== null || (has('name', 'roles') && (hosts.length > 1 || width < 5)));
}

/** Whether the text uses headings or multi-host notations that only the table parser supports. */
function needsTable({ headings = [], records }: Table, text: string): boolean {
  const lines = text.split('\n');
  if (headings.some(({ cell }) => !/^\s*#/.test(lines[cell.line - 1] ?? ''))) return true;
  const hasSeveral = records.some(
    (row) => row.length < 5 && row.some((cell) => expandedEndpointsOf(cell.text).length > 1),
  );
  if (!hasSeveral && headings.length === 0) return false;
  return parseHostLines(text).errors.some(({ code }) =>
    (hasSeveral ? /^(address|name|tooManyFields)$/ : /^duplicate/).test(code),
  );
}

function viewOf(rows: Cell[][], { title, kind, guessed }: ReadColumn, at: number): ColumnView {
  // A guessed role column may contain free text, so hide its samples.
  const hidden =
    ['ignore', 'password', 'sudoPassword', 'login', 'keyPath'].includes(kind) || (kind === 'roles' && guessed);
  // If a row is missing a cell, a password may have shifted into this column.
  const sample = (text: string) => (looksLikePassword(text) && !isAddressCell(text) ? secretMask : shownValue(text));
  return { title, kind, samples: hidden ? [] : rows.map((row) => sample(row[at]?.text ?? '')) };
}

/** Quotes the first row only if it is clearly a header, because a data row may contain a password. */
function withoutHosts({ titles, records }: Table): DocumentError {
  const cells = titles ?? records[0] ?? [];
  const { line, column } = cells[0] ?? { line: 1, column: 1 };
  const titled = titles !== null || cells.every(({ text }) => /^[\p{L} ]*$/u.test(text));
  const found = titled ? excerpt(cells.map(({ text }) => text).join(', ')) : '';
  return { code: titled ? 'unknownColumns' : 'noTitles', line, column, path: '', found, needed: '' };
}
