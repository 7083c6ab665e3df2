import type { DocumentError } from '../document/document-error';
import { isAddressCell, isBlank, isHostName, subnetOf } from './cell-values';
import { splitCompoundCells } from './compound-cells';
import { type Heading, headingsOf } from './headings';
import { type Cell, cellOf } from './read-csv';
import { rolesOfPhrase } from './role-words';
import { type Hint, hintOf } from './title-hints';

export type Table = {
  above: Cell[][];
  /** Null when the first row is a host. */
  titles: Cell[] | null;
  records: Cell[][];
  headings?: Heading[];
  /** The table before its columns were stacked or joined. */
  original?: Table;
  width: number;
  /** Null for whitespace-separated columns. */
  separator: string | null;
  errors: DocumentError[];
};

/** Exports have only a few lines, such as a name and date, above the table. */
const mostRowsAbove = 20;
export const sampleLines = 80;

export const hasAddress = (row: readonly Cell[]): boolean => row.some(({ text }) => isAddressCell(text));
const filled = (row: readonly Cell[]) => row.filter(({ text }) => text !== '');
export const hintsOf = (row: readonly Cell[] | null) => new Set(row?.flatMap(({ text }) => hintOf(text) ?? []));

/** Transposes a table that has titles in the first column and one host per column. */
function upright(rows: Cell[][]): Cell[][] {
  const isAddresses = ([title, ...cells]: Cell[]) =>
    /address$/i.test(hintOf(title?.text ?? '') ?? '') &&
    !/\d$/.test(title?.text ?? '') &&
    cells.length > 1 &&
    cells.every(({ text }) => isAddressCell(text));
  const addresses = rows.length <= mostRowsAbove && rows.find(isAddresses);
  if (
    !addresses ||
    hintsOf(rows.flatMap((row) => row.slice(0, 1))).size < 2 ||
    hintsOf(rows[0]?.filter(({ text }) => !/\d/.test(text)) ?? []).size > 1
  )
    return rows;
  return addresses.map((place, at) => rows.map((row) => row[at] ?? cellOf('', place)));
}

/** A document's next table may have the same columns in another order. */
function inOrderOf(titles: Cell[], records: Cell[][]): Cell[][] {
  const names = new Set(titles.map(({ text }) => text));
  let order: number[] | undefined;
  return records.map((row) => {
    if (names.size === titles.length && row.length > 1 && row.every(({ text }) => text !== '' && names.has(text)))
      order = titles.map((title) => row.findIndex(({ text }) => text === title.text));
    const [start] = row;
    return order && start ? [...order.map((at) => row[at] ?? cellOf('', start)), ...row.slice(order.length)] : row;
  });
}

/** Stacks side-by-side tables that repeat the same header: `name, IP, name, IP`. */
function stacked(table: Table): Table {
  const titles = table.titles ?? [];
  const start = titles.findIndex(({ text }) => text !== '');
  const width = titles.slice(start).findIndex(({ text }, at) => at > 0 && text === titles[start]?.text);
  const repeats = titles.every(({ text }, at) => at < start + width || text === titles[at - width]?.text);
  if (width < 2 || !repeats || filled(titles.slice(start + width)).length < 2) return table;
  const parts = (row: Cell[]) =>
    Array.from({ length: Math.ceil((row.length - start) / width) }, (_, at) =>
      row.slice(start + at * width, start + (at + 1) * width),
    ).filter((part) => filled(part).length > 0);
  return { ...table, titles: titles.slice(start, start + width), records: table.records.flatMap(parts), width };
}

const inOneSubnet = (cells: Cell[]) =>
  cells.every(({ text }) => isAddressCell(text) && subnetOf(text) === subnetOf(cells[0]?.text ?? ''));

/** Joins the last columns of `role, IP1, IP2, IP3` into a list, if they have one host each. */
function withAddressList(table: Table): Table {
  const titles = table.titles ?? [];
  const start = titles.findLastIndex(({ text }) => !/^(ip|node|host|节点|主机|地址)\D{0,3}\d+$/i.test(text)) + 1;
  const lists = table.records.map((row) => row.slice(start).filter(({ text }) => !isBlank(text)));
  const [title, second] = titles.slice(start);
  if (!title || !second || !lists.every(inOneSubnet)) return table;
  const records = table.records.map((row, at) => [
    ...row.slice(0, start),
    ...row.slice(start, start + 1).map((cell) => cellOf(lists[at]?.map(({ text }) => text).join(' ') ?? '', cell)),
  ]);
  return { ...table, titles: [...titles.slice(0, start), cellOf('IP', title)], records, width: start + 1 };
}

/** Joins the columns `Start IP` and `End IP` into a range. */
function withRanges(table: Table): Table {
  const [from = -1, to = -1] = [/^(起始|开始|start|first)/i, /^(结束|终止|截止|end\b|last)/i].map((word) =>
    table.titles?.findIndex(({ text }) => word.test(text) && hintOf(text) === 'address'),
  );
  const records = table.records.map((row) => {
    const [first, last] = [row[from], row[to]];
    if (!first || !last || !isAddressCell(last.text)) return row;
    return row
      .with(from, first.text === last.text ? first : cellOf(`${first.text}-${last.text}`, first))
      .with(to, cellOf('', last));
  });
  return { ...table, records };
}

/** Turns a column of addresses per role into a row per address. */
function withRolesInRows(table: Table): Table {
  const titles = table.titles ?? [];
  const phrases = titles.map(({ text }) => rolesOfPhrase(text.replace(/ips?$|地址$/i, '')));
  const hasRoles =
    phrases.every(({ unknown }) => unknown === '') && phrases.some(({ roles }) => roles.includes('control-plane'));
  const [first, second] = titles;
  // Addresses in different subnets are treated as the interfaces of one host.
  const hasHosts = (row: Cell[]) => inOneSubnet(row.filter(({ text }) => !isBlank(text)));
  if (!first || !second || !hasRoles || !table.records.every(hasHosts)) return table;
  const records = phrases.flatMap(({ roles }, at) =>
    table.records.flatMap(({ [at]: cell }) =>
      cell && !isBlank(cell.text) ? [[cellOf(roles.join(), cell), cell]] : [],
    ),
  );
  return { ...table, titles: [cellOf('Role', first), cellOf('IP', second)], records, width: 2 };
}

/** Separates headings, titles and records. */
export function tableOf(written: Cell[][], separator: string | null): Table {
  const headings = written.some(hasAddress) ? headingsOf(written) : [];
  const cells = new Set(headings.map(({ cell }) => cell));
  const rows = written.filter((row) => !row.some((cell) => cells.has(cell)));
  const original = { ...withTitles(rows, separator), headings };
  return { ...withRolesInRows(withRanges(withAddressList(stacked(original)))), original };
}

/** Finds the header row, if there is one. */
function withTitles(written: Cell[][], separator: string | null): Table {
  const rows = splitCompoundCells(upright(written));
  const first = rows.findIndex((row) => hasAddress(row) && !row[0]?.text.startsWith('#'));
  const top = rows.slice(0, mostRowsAbove + 1);
  const scores = top.map((row, at) => titleScore(row, rows.slice(at + 1, at + sampleLines), first < 0 || at < first));
  const best = Math.max(1, ...scores);
  // Without recognised titles, identify the header row by position.
  const at = best === 1 ? scores.lastIndexOf(1) : scores.indexOf(best);
  if (at < 0) {
    const width = rows.reduce(
      (widest, row) => (first < 0 || hasAddress(row) ? Math.max(widest, row.length) : widest),
      0,
    );
    return { above: [], titles: null, records: rows, width, separator, errors: [] };
  }
  const upper = [at, at - 1].find((each) => isSubdivided(rows[each], rows[each + 1]));
  const titles = upper === undefined ? (rows[at] ?? []) : joined(rows[upper] ?? [], rows[upper + 1] ?? []);
  const records = inOrderOf(titles, rows.slice(upper === undefined ? at + 1 : upper + 2));
  return { above: rows.slice(0, upper ?? at), titles, records, width: titles.length, separator, errors: [] };
}

export const ofHosts: (Hint | undefined)[] = [
  'name',
  'label',
  'machine',
  'address',
  'publicAddress',
  'internalAddress',
];

/**
 * Scores a row as a header; 0 rules it out. Headers are displayed, so a host row without an address must not qualify.
 */
function titleScore(row: Cell[], below: Cell[][], aboveHosts: boolean): number {
  if (row.some(({ text }) => /\d\.\w+\.\d|\w=\S/.test(text))) return 0;
  const hints = hintsOf(row).size;
  const hosts = below.filter(hasAddress);
  const [host] = hosts;
  if (!aboveHosts && hints < 2) return 0;
  if (!host) {
    const hasNames = (at: number) =>
      below.filter((each) => !isBlank(each[at]?.text ?? '') && !isHostName(each[at]?.text ?? '')).length * 2 <=
      below.length;
    // A row of plain words above a column of DNS names is a header.
    const overNames = (at: number) =>
      below.length > 0 && below.every((each) => /^[\w-]+(\.[\w-]+){2,}$/.test(each[at]?.text ?? ''));
    if (row.length > 1 && row.every(({ text }) => /^[\p{L} ]+$/u.test(text)) && row.some((_, at) => overNames(at)))
      return 1 + hints;
    return aboveHosts &&
      row.some(({ text }, at) => !text.includes('.') && ofHosts.includes(hintOf(text)) && hasNames(at))
      ? 1 + hints
      : 0;
  }
  const shape = (text = '') => text.replace(/\d+/g, '0');
  const likeHost = row.some(
    ({ text }, at) => text !== '' && hosts.some((each) => shape(each[at]?.text) === shape(text)),
  );
  const overAddress = hosts.some((each) =>
    each.some(({ text }, at) => isAddressCell(text) && !isBlank(row[at]?.text ?? '')),
  );
  if (!overAddress || (likeHost && hints < 2) || filled(row).length * 2 <= filled(host).length) return 0;
  if (row.length === 1 && !ofHosts.includes(hintOf(row[0]?.text ?? ''))) return 0;
  return hints > 0 || (row.length > 1 && row.length === host.length) ? 1 + hints : 0;
}

/** Detects a two-row header, such as a merged `IP` cell above `public` and `private`. */
function isSubdivided(upper: Cell[] | undefined, lower: Cell[] | undefined): boolean {
  if (!upper || !lower || hasAddress(lower) || hasAddress(upper) || hintsOf(upper).size < 2 || hintsOf(lower).size < 2)
    return false;
  return lower.some(({ text }, at) => text !== '' && !upper[at]?.text) && ['', upper[0]?.text].includes(lower[0]?.text);
}

/** Merges two header rows. Keeps an upper title that qualifies the lower one, such as `BMC` above `password`. */
function joined(upper: Cell[], lower: Cell[]): Cell[] {
  let group = '';
  return (lower.length < upper.length ? upper : lower).map((cell, at) => {
    group = upper[at]?.text || group;
    const own = lower[at]?.text || group;
    return cellOf(own !== group && hintOf(group) === 'ignore' ? `${group} ${own}` : own, cell);
  });
}
