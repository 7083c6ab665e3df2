import { type DocumentError, documentLevelError } from '../document/document-error';
import { textLimits } from '../document/text-limits';
import { hostSchema, maxJumpHosts, type PlanHop, type PlanHost } from '../schema';
import {
  addressesIn,
  endpointsOf,
  isBlank,
  isCommonUserName,
  isHostName,
  isPrivate,
  isTicked,
  isUnticked,
  isUserName,
  looksLikePassword,
  portText,
  splitLogin,
} from './cell-values';
import type { Column } from './columns';
import { type CombinedHost, combineRows } from './combine-rows';
import type { ReadColumn } from './guess-columns';
import type { Heading } from './headings';
import type { Guess, GuessReason, ImportResult, NotCarriedOver } from './imported';
import { mergedRoleCells } from './merged-roles';
import { nodeNames } from './node-names';
import { nonHostReason } from './non-hosts';
import { excludeNonMembers } from './non-members';
import { parseJumps } from './parse-jumps';
import { planOfHosts } from './plan-of-hosts';
import type { Cell } from './read-csv';
import { namesOtherSoftware, phrasesOf, rolesOfPhrase, serversAreControlPlanes } from './role-words';
import { firstEndpoint, RowCells } from './row-cells';
import { SecretList } from './secret-list';
import { secretMask, shownValue } from './shown-value';
import { splitRow } from './split-row';
import { hasAddress, type Table } from './table';

/** Imports a table with known columns. Any cell may contain a password, so notes give positions rather than values. */
export class TableImport {
  private readonly errors: DocumentError[] = [];
  private readonly notes = new Map<string, NotCarriedOver>();
  private readonly guesses: Guess[] = [];
  private readonly secrets = new SecretList();
  private readonly cells: RowCells;
  private readonly usedHeadings = new Set<Heading>();
  private readonly servers: boolean;
  /** Whether any row has an address. If none does, host names are used as addresses. */
  private readonly hasAddresses: boolean;
  /** Rows by name, for resolving jump host references. */
  private readonly byName = new Map<string, Cell[]>();

  constructor(
    private readonly table: Table,
    private readonly columns: readonly ReadColumn[],
    private readonly name: string,
  ) {
    this.cells = new RowCells(columns, table.records);
    this.servers = serversAreControlPlanes(
      new Set(table.records.flatMap((record) => phrasesOf(this.cells.value(record, 'roles')))),
    );
    this.hasAddresses = table.records.some((record) => this.cells.addressCells(record).length > 0);
  }

  result(): ImportResult {
    this.listColumns();
    const rows: Cell[][] = [];
    for (const record of this.table.records) {
      const row = withDittos(record, rows.at(-1));
      if (!this.isSkipped(row) && this.isHost(row)) rows.push(...this.split(row));
      if (rows.length > textLimits.items)
        return {
          imported: null,
          errors: [documentLevelError('tooMany', Math.max(rows.length, this.table.records.length), textLimits.items)],
        };
    }
    const roles = new Map(rows.map((row) => [row, this.rolesOfRow(row)]));
    this.listHeadings();
    const used = combineRows(this.cells, roles);
    this.fillMergedRoles(used);
    const places = used.map(({ record }) => {
      const [given, { address }] = [this.cells.value(record, 'name'), this.cells.endpoint(record)];
      this.byName.set(address, record).set(given, record);
      return {
        given: given || address,
        path: given || address,
        line: (this.cells.cell(record, 'name') ?? record[0])?.line ?? 0,
        hasPurpose: this.hasPurpose(record),
      };
    });
    const named = nodeNames(places);
    this.guesses.push(...named.guesses);
    const hosts = used.map((host, index) => this.host(host, index, named.names[index] ?? ''));
    if (hosts.length === 0 && this.errors.length === 0) this.errors.push(this.noHosts());
    if (this.errors.length > 0) return { imported: null, errors: this.errors.slice(0, textLimits.errors) };
    const kind = this.cells.places.has('hypervisor') && !this.cells.places.has('domain') ? 'hypervisor' : 'rack';
    const { plan, nonMembers, notes } = excludeNonMembers(planOfHosts(this.name, hosts, kind), places, this.secrets);
    return {
      imported: {
        ...{ plan, nonMembers },
        notCarriedOver: [...this.notes.values(), ...notes].sort((a, b) => a.line - b.line),
        guesses: this.guesses.sort((a, b) => a.line - b.line),
        secrets: this.secrets.of(this.name),
      },
      errors: [],
    };
  }

  private listColumns(): void {
    const { above, titles, records } = this.table;
    for (const [first] of above) if (first) this.list(first, '', '', 'aboveTitles');
    for (const [at, { title, kind, guessed }] of this.columns.entries()) {
      const first = records.find((record) => !isBlank(record[at]?.text ?? ''))?.[at];
      if (!first) continue;
      const [place, label] = [titles?.[at] ?? first, title || `#${at + 1}`];
      if (kind === 'ignore') this.list(place, label, '', 'unknownField');
      else if (kind === 'name' && !this.hasAddresses) this.guess(place, label, '', 'nameAsAddress');
      else if (guessed) this.guess(place, label, `${label} → ${kind}`, 'column');
      else if (kind === 'hypervisor') this.guess(place, label, '', 'hypervisor');
    }
  }

  private titleOf(column: Column): string {
    return this.columns[this.cells.places.get(column) ?? -1]?.title ?? '';
  }

  /** Excludes totals, remarks, repeated headers, and rows without an address when other rows have one. */
  private isHost(record: Cell[]): boolean {
    const { titles, width } = this.table;
    const [start] = record;
    if (!start || record.every((cell, at) => cell.text === (titles?.[at]?.text ?? ''))) return false;
    if (/^#(?!\d+$)/.test(start.text) && !this.columns[0]?.kind.endsWith('assword')) {
      this.list(start, '', '', hasAddress(record) ? 'switchedOff' : 'noAddress');
      return false;
    }
    const name = isHostName(this.cells.value(record, 'name')) ? this.cells.value(record, 'name') : '';
    const isHost = this.hasAddresses ? this.cells.addressCells(record).length > 0 : name !== '';
    if ((isHost || hasAddress(record)) && record.slice(width).some(({ text }) => text !== '')) {
      // Remarks in the last column may contain spaces.
      if (this.table.separator !== null || this.columns.at(-1)?.kind !== 'ignore') {
        this.say('columnCount', start, '', record.length, width);
        return false;
      }
    }
    const cut = this.columns.slice(record.length).filter(({ kind }) => kind !== 'ignore');
    if (!isHost) this.list(start, name, '', 'noAddress');
    else if (cut.length > 0)
      this.guess(start, name, cut.map(({ title, kind }) => title || kind).join(', '), 'shortRow');
    return isHost;
  }

  /** Detects and reports rows to skip, such as virtual IPs, networks and struck-through hosts. */
  private isSkipped(record: Cell[]): boolean {
    const [cell] = this.cells.addressCells(record);
    if (!cell) return false;
    const name = this.cells.places.has('name') ? this.cells.value(record, 'name') : undefined;
    if ([cell.text, name ?? ''].some((text) => /^~~[^~]+~~$/.test(text))) {
      this.list(cell, '', '', 'struckThrough');
      return true;
    }
    const heading = name ? undefined : this.headingOf(record);
    const role = this.cells.value(record, 'roles') || (heading?.cell.text.replace(/^#+ |:$/g, '') ?? '');
    const labels = { name, role, remarks: this.cells.remarks(record) };
    const reason = nonHostReason({ address: cell.text, ...labels });
    if (reason) this.list(cell, '', addressesIn(cell.text).join(', '), reason);
    return reason !== null;
  }

  private split(record: Cell[]): Cell[][] {
    const rows = splitRow(this.cells, record);
    if (!Array.isArray(rows)) {
      this.errors.push(rows);
      return [];
    }
    const [cell] = this.cells.addressCells(record);
    if (cell && rows.length > 1) this.guess(cell, '', addressesIn(cell.text).join(', '), 'severalHosts');
    return rows;
  }

  private headingOf(record: Cell[]): Heading | undefined {
    return this.table.headings?.findLast(({ cell }) => cell.line < (record[0]?.line ?? 0));
  }

  private hasPurpose(record: Cell[]): boolean {
    const role = this.cells.value(record, 'roles');
    return role === '' ? namesOtherSoftware(this.headingOf(record)?.cell.text ?? '') : !isUnticked(role);
  }

  /** A row without roles inherits the roles of its heading. */
  private rolesOfRow(record: Cell[]): PlanHost['roles'] {
    const own = record.flatMap((cell, at) => this.roles(cell, this.columns[at]));
    const { headings = [] } = this.table;
    const heading = this.headingOf(record);
    // A single heading is the title of the whole list.
    if (own.length > 0 || this.cells.cell(record, 'roles') || !heading?.roles.length || headings.length < 2) return own;
    this.usedHeadings.add(heading);
    return heading.roles;
  }

  private fillMergedRoles(hosts: CombinedHost[]): void {
    const merged = mergedRoleCells(this.cells, this.table);
    const at = this.cells.places.get('roles') ?? -1;
    for (const host of hosts) {
      const cell = host.record[at];
      const above = cell && merged.get(cell);
      if (!cell || !above) continue;
      host.roles = [...new Set(this.roles(above, this.columns[at]))];
      if (host.roles.length > 0) this.guess(cell, '', host.roles.join(', '), 'rolesAbove');
    }
  }

  private listHeadings(): void {
    for (const heading of this.table.headings ?? []) {
      if (this.usedHeadings.has(heading)) this.guess(heading.cell, '', heading.roles.join(', '), 'headingRoles');
      else this.list(heading.cell, '', '', 'heading');
    }
  }

  private noHosts(): DocumentError {
    const [first] = this.table.records;
    const cell = first?.[this.cells.places.get('address') ?? 0];
    if (!cell) return documentLevelError('noHosts');
    return { code: 'missing', line: cell.line, column: cell.column, path: 'address', found: '', needed: 'text' };
  }

  private host({ record, rows, roles }: CombinedHost, index: number, name: string): PlanHost {
    for (const [start] of rows.slice(1)) if (start) this.guess(start, name, '', 'severalRows');
    const { address } = this.cells.endpoint(record);
    const internal = this.internalAddress(record, address);
    const { user } = this.login(record);
    this.addLogin(record, user, name, `hosts.${index}.ssh.credential`);
    const via = this.hopsOf(record, index);
    return hostSchema.parse({
      name,
      address,
      internalAddress: internal === address ? '' : internal,
      ssh: { user, port: this.port(record), ...(via.length > 0 ? { via } : {}) },
      failureDomain: this.cells.value(record, 'domain') || this.cells.value(record, 'hypervisor'),
      roles,
    });
  }

  /** Cloud consoles show a host's public and private address in one cell. */
  private internalAddress(record: Cell[], address: string): string {
    const cells = this.cells.addressCells(record);
    for (const column of ['address', 'internalAddress'] as const) {
      const cell = this.cells.cell(record, column);
      if (cell && !cells.includes(cell)) this.list(cell, this.titleOf(column), '', 'unusable');
    }
    const [own, internal] = cells;
    const both = endpointsOf(own?.text ?? '').map((each) => each.address);
    if (!internal && both.length === 2 && !isPrivate(address) && both.some(isPrivate))
      return both.find(isPrivate) ?? '';
    for (const cell of cells) {
      const several = endpointsOf(cell.text).length !== 1 ? /[\s,;、/]/.test(cell.text) : cell.text.includes('::');
      if (several) this.guess(cell, this.cells.value(record, 'name'), firstEndpoint(cell).address, 'firstAddress');
    }
    return internal ? firstEndpoint(internal).address : '';
  }

  /** Returns a `password` only if it comes from the user or login cell. */
  private login(record: Cell[]): { user: string; password: string } {
    const usual = this.cells.endpoint(record).user ?? 'root';
    const own = this.cells.cell(record, 'user');
    if (own && isUserName(own.text) && (own.text.includes('.') || !looksLikePassword(own.text)))
      return { user: own.text, password: '' };
    const both = this.cells.cell(record, 'login')?.raw.trim() ?? '';
    if (isCommonUserName(both)) return { user: both, password: '' };
    return splitLogin(own?.raw.trim() ?? both) ?? { user: usual, password: both };
  }

  /** The column uses `ProxyJump` syntax. It may name another row, whose login and jump hosts then apply. */
  private hopsOf(record: Cell[], index: number): PlanHop[] {
    const cell = this.cells.cell(record, 'jump');
    const hops = cell ? this.wayOf(record, []) : [];
    if (cell && (hops === null || hops.length > maxJumpHosts)) this.list(cell, 'jump', '', 'unusable');
    if (hops === null || hops.length > maxJumpHosts) return [];
    return hops.map(({ row, ...hop }, at) => {
      if (row) this.addLogin(row, hop.user, this.cells.value(row, 'name'), `hosts.${index}.ssh.via.${at}.credential`);
      return hop;
    });
  }

  /**
   * The row's jump chain; null if invalid.
   * @param passed rows already visited, to detect cycles
   */
  private wayOf(record: Cell[], passed: readonly Cell[][]): (PlanHop & { row?: Cell[] })[] | null {
    const text = this.cells.value(record, 'jump').normalize('NFKC');
    if (text === '' || isUnticked(text)) return [];
    if (passed.includes(record) || passed.length > maxJumpHosts) return null;
    const all = text.split(/[\s,;、]+/).map((part, position) => {
      const named = this.byName.get(part);
      if (!named || named === record) return parseJumps(part, this.login(record).user);
      // As in ssh, only the first jump host in a list uses its own jump hosts.
      const before = position === 0 ? this.wayOf(named, [...passed, record]) : [];
      const hop = {
        address: this.cells.endpoint(named).address,
        port: this.port(named),
        user: this.login(named).user,
        credential: '',
        row: named,
      };
      return before && [...before, hop];
    });
    return all.every((each) => each !== null) ? all.flat() : null;
  }

  private addLogin(record: Cell[], user: string, name: string, path: string): void {
    const inCell = this.login(record).password;
    const forSu = user !== 'root' && /root/i.test(this.titleOf('password')) && this.cells.cell(record, 'password');
    if (forSu) this.list(forSu, this.titleOf('password'), secretMask, 'becomeMethod');
    const [password, sudoPassword] = [
      (!forSu && this.secret(record, 'password')) || inCell,
      this.secret(record, 'sudoPassword'),
    ];
    const key = this.cells.value(record, 'keyPath');
    const userCell = this.cells.cell(record, 'user');
    if (userCell && userCell.text !== user && !inCell) this.list(userCell, 'user', '', 'unusable');
    if (key && password && record[0]) this.list(record[0], 'password', secretMask, 'oneLogin');
    const kind = key.startsWith('-----BEGIN') ? 'private-key' : 'private-key-path';
    if (key)
      this.secrets.add({ kind, value: kind === 'private-key' ? `${key}\n` : key, sudoPassword }, user, name, path);
    else if (password) this.secrets.add({ kind: 'password', value: password, sudoPassword }, user, name, path);
    else if (sudoPassword && record[0]) {
      this.list(record[0], 'sudo password', secretMask, 'becomeAlone');
    }
  }

  /**
   * Quoted secrets are verbatim. Otherwise surrounding whitespace is probably a mistake, so it is trimmed and reported.
   */
  private secret(record: Cell[], column: 'password' | 'sudoPassword'): string {
    const cell = this.cells.cell(record, column);
    if (!cell || cell.quoted || cell.raw === cell.text) return cell?.raw ?? '';
    const trimmed = cell.raw.trim();
    if (trimmed !== cell.raw && trimmed !== '') this.guess(cell, column, secretMask, 'trimmed');
    return trimmed;
  }

  private roles(cell: Cell, column: ReadColumn | undefined): PlanHost['roles'] {
    if (column?.kind !== 'roles') return [];
    // kubectl prints `<none>` as the role of a worker node.
    if (cell.text === '<none>') return ['worker'];
    if (isBlank(cell.text) || isUnticked(cell.text)) return [];
    return phrasesOf(isTicked(cell.text) ? column.title : cell.text).flatMap((phrase) => {
      const { roles, unknown } = rolesOfPhrase(phrase, this.servers);
      // A guessed column may be free text with passwords, which are never Chinese words.
      const hidden = (column.guessed && !/^\p{Script=Han}+$/u.test(unknown)) || /[\d:@]/.test(phrase);
      if (unknown !== '')
        this.list(cell, (column.guessed && column.title) || 'roles', hidden ? '' : shownValue(unknown), 'unknownRole');
      return roles;
    });
  }

  private port(record: Cell[]): number {
    const own = this.cells.cell(record, 'port');
    const cell = own ?? this.cells.addressCells(record)[0];
    const text = own ? portText(own.text) : this.cells.endpoint(record).port;
    if (!cell || text === undefined || /^(default|默认)$/i.test(text)) return 22;
    if (/\b(rdp|vnc|telnet|winrm)\W+\d/i.test(text)) this.list(cell, 'port', '', 'unusable');
    else if (!/^\d{1,5}$/.test(text))
      this.say('wrongType', cell, 'port', /^(.{0,4}|\d+[., ][\d.e+]+)$/i.test(text) ? text : secretMask, 'integer');
    else if (Number(text) < 1) this.say('tooSmall', cell, 'port', text, 1);
    else if (Number(text) > 65535) this.say('tooBig', cell, 'port', text, 65535);
    else return Number(text);
    return 22;
  }

  private say(code: DocumentError['code'], at: Cell, path: string, found: string | number, needed: string | number) {
    this.errors.push({ code, line: at.line, column: at.column, path, found, needed });
  }

  private list(at: Cell, path: string, value: string, reason: NotCarriedOver['reason']) {
    // Deduplicate notes, because one row can produce several hosts.
    this.notes.set([at.line, path, value, reason].join(), { path, line: at.line, value, reason });
  }

  private guess(at: Cell, path: string, value: string, reason: GuessReason) {
    this.guesses.push({ path, line: at.line, value, reason });
  }
}

/** Replaces ditto marks, such as `同上`, with the value from the previous row. */
function withDittos(record: Cell[], above: Cell[] | undefined): Cell[] {
  return record.map((cell, at) =>
    /^(同上|〃|ditto|same as above)$/i.test(cell.text) ? { ...(above?.[at] ?? cell), line: cell.line } : cell,
  );
}
