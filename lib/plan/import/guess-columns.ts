import {
  endpointsOf,
  expandedEndpointsOf,
  isAddressCell,
  isBlank,
  isCommonUserName,
  isHostName,
  isPrivate,
  isTicked,
  isUnticked,
  isUserName,
  looksLikePassword,
  namesOf,
  portText,
  splitLogin,
  sshPortIn,
} from './cell-values';
import type { Column } from './columns';
import { isNonHostLabel } from './non-hosts';
import { phrasesOf, rolesOfPhrase, serversAreControlPlanes } from './role-words';
import { hasAddress, type Table } from './table';
import { type Hint, hintOf } from './title-hints';

/** `guessed`: inferred from the cells, rather than from the title or the user's choice. */
export type ReadColumn = { title: string; kind: Column; guessed: boolean };

type Candidate = {
  at: number;
  title: string;
  hint: Hint | undefined;
  values: string[];
  /** Whether a value repeats only in rows with the same address. */
  identifies: boolean;
  kind?: Column;
  guessed?: boolean;
};
type Test = (column: Candidate) => boolean;

const sampleValues = 100;
const most = ({ values }: Candidate, test: (value: string) => boolean) =>
  values.filter(test).length * 2 > values.length;
const all = ({ values }: Candidate, test: (value: string) => boolean) => values.length > 0 && values.every(test);
const distinct: Test = ({ values }) => new Set(values).size === values.length;
const constant: Test = ({ values }) => values.length > 1 && new Set(values).size === 1;
const addresses: Test = (column) => most(column, (value) => isAddressCell(value) && !value.startsWith('255.'));
const isInternal: Test = (column) => most(column, (value) => isPrivate(endpointsOf(value)[0]?.address ?? ''));

/**
 * Determines column kinds from the user's choices, then from titles that match the cells, then from the cells alone.
 */
export function guessColumns(
  { titles, records, width }: Table,
  chosen: ReadonlyMap<number, Column> = new Map(),
): ReadColumn[] {
  const withAddress = records.filter(hasAddress);
  const rows = withAddress.length > 0 ? withAddress : records;
  const sample = rows.slice(0, sampleValues);
  const places = sample.map((row) => row.find(({ text }) => isAddressCell(text))?.text ?? row);
  const identifies = (at: number) => {
    const texts = sample.map((row) => row[at]?.text ?? '');
    return texts.every((text, index) => isBlank(text) || places[texts.indexOf(text)] === places[index]);
  };
  const columns = new Columns(
    Array.from({ length: width }, (_, at) => {
      const title = titles?.[at]?.text.replace(/\s+/g, ' ') ?? '';
      const values = rows.map((row) => row[at]?.text ?? '').filter((text) => !isBlank(text) && !isNonHostLabel(text));
      return {
        at,
        title,
        hint: hintOf(title),
        values: values.slice(0, sampleValues),
        identifies: identifies(at),
        kind: chosen.get(at),
      };
    }),
  );
  columns.findAddresses();
  columns.followTitles();
  columns.findRoles();
  columns.findByContent();
  if (!titles) columns.findByPosition();
  return columns.list.map(({ title, kind = 'ignore', guessed = false }) => ({ title, kind, guessed }));
}

class Columns {
  constructor(readonly list: Candidate[]) {}

  findAddresses(): void {
    const unknown: Test = (column) => addresses(column) && !constant(column);
    const loose: (Hint | undefined)[] = [undefined, 'remark', 'group'];
    this.byTitle('internalAddress', ['internalAddress'], addresses);
    this.byTitle('address', ['address'], (column) => addresses(column) && /ssh|连接|登录/i.test(column.title));
    this.byTitle('address', ['publicAddress', 'address', 'machine'], addresses);
    this.byContent('address', (column) => unknown(column) && !isInternal(column), loose);
    if (!this.of('internalAddress')) {
      this.byContent('address', unknown, loose);
      this.byContent('address', addresses, ['name', 'label', 'user', ...loose]);
      // Match DNS names, and malformed addresses so that they get reported.
      this.byTitle('address', ['address']);
      this.byContent('address', unknown, ['ignore', 'hypervisor', 'domain', 'roles', 'port']);
      this.byTitle(
        'address',
        ['publicAddress', 'internalAddress', 'machine'],
        (column) => most(column, (value) => isHostName(value) && value.includes('.')) && this.list.length > 1,
      );
      this.byContent(
        'address',
        (column) => distinct(column) && all(column, (value) => /^[a-z][\w-]*(\.[\w-]+)+\.[a-z]+$/.test(value)),
      );
    } else this.byTitle('address', ['address'], (column) => most(column, isHostName));
    this.byContent('internalAddress', (column) => unknown(column) && !/存储|storage|备份|backup/i.test(column.title), [
      'address',
      ...loose,
    ]);
  }

  followTitles(): void {
    const filled: Test = ({ values }) => values.length > 0;
    // Under a title such as `Node`, the words beside groups of addresses are roles.
    const hasGroups = this.of('address')?.values.some((value) => expandedEndpointsOf(value).length > 1);
    if (hasGroups && !this.list.some(({ hint }) => hint === 'roles' || hint === 'group'))
      this.byContent(
        'roles',
        (column) => all(column, (value) => !/\d\]?$/.test(value) && rolesOfPhrase(value).unknown === ''),
        ['machine'],
      );
    this.byTitle('name', ['name', 'label', 'machine'], (column) => most(column, isHostName) && distinct(column));
    this.byTitle('name', ['name', 'label', 'machine'], filled);
    // In vCenter exports, the `Host` column contains the hypervisor.
    this.byTitle('domain', ['domain'], filled);
    if (!this.of('domain'))
      this.byTitle(
        'hypervisor',
        ['hypervisor', 'machine'],
        ({ hint, title }) => hint === 'hypervisor' || /^host$/i.test(title),
      );
    this.byTitle('port', ['port'], ({ title }) => /ssh/i.test(title));
    this.byTitle('port', ['port']);
    this.byTitle('user', ['user'], (column) => most(column, isCommonUserName));
    this.byTitle('user', ['user'], (column) => most(column, isUserName));
    if (!this.of('user')) {
      // A password alone may contain a slash too.
      const isLogin = (title: string) => (value: string) => {
        const user = splitLogin(value)?.user;
        return user !== undefined && (isCommonUserName(user) || /[/&:、及和]|[号名]密码/.test(title));
      };
      this.byTitle('login', ['login'], (column) => most(column, isLogin(column.title)));
      this.byTitle('login', ['user'], (column) => most(column, (value) => splitLogin(value) !== null));
    }
    this.byTitle('password', ['password', 'login'], (column) => filled(column) && !/root/i.test(column.title));
    this.byTitle('password', ['password', 'login']);
    for (const kind of ['sudoPassword', 'keyPath', 'jump'] as const) this.byTitle(kind, [kind]);
  }

  findRoles(): void {
    const [best] = [undefined, 'machine', 'label', 'remark']
      .flatMap((hint) => this.list.filter((column) => !column.kind && column.hint === hint))
      // Treat values like `master1` as host names, unless the table already has a name column.
      .filter((column) => describesRoles(column) && (this.of('name') || !resemblesNames(column)))
      .sort((a, b) => Number(resemblesNames(a)) - Number(resemblesNames(b)) || roleScore(b) - roleScore(a));
    // Installation guides often put host names under "Role", and each host's programs beside them.
    this.byContent(
      'name',
      (column) =>
        column.identifies &&
        all(column, (value) => isHostName(value) && !looksLikePassword(value)) &&
        (column.values.some(isRoleAmong(column))
          ? best !== undefined && hasControlPlane(best) && resemblesNames(column)
          : best !== undefined || resemblesNames(column)),
      ['roles'],
    );
    this.byTitle('roles', ['roles', 'group'], (column) => column.values.some(isRoleAmong(column)));
    this.byContent('roles', (column) => column === best, [best?.hint]);
    this.byTitle('roles', ['roles']);
  }

  findByContent(): void {
    for (const column of this.list) {
      const marks = all(column, (value) => isTicked(value) || isUnticked(value));
      if (marks && rolesOfPhrase(column.title).roles.length > 0) column.kind ??= 'roles';
    }
    this.byContent('port', (column) => most(column, (value) => sshPortIn(value) !== undefined));
    // Sizes and counts are numbers too; SSH ports nearly always have a 22 in them.
    this.byContent(
      'port',
      (column) =>
        all(column, (value) => /^\d{2,5}$/.test(portText(value))) &&
        most(column, (value) => /^22|22$/.test(portText(value))),
    );
    if (!this.of('login')) this.byContent('user', (column) => most(column, isCommonUserName));
    if (!this.of('user'))
      this.byContent('login', (column) =>
        most(column, (value) => value.includes('/') && isCommonUserName(splitLogin(value)?.user ?? '')),
      );
    this.byContent('keyPath', (column) => all(column, (value) => /\.ssh[/\\]|\.pem$|^-----BEGIN/.test(value)));
    this.findName();
  }

  /** Names are displayed and stored in the plan, so a possible password column must never be used for them. */
  private findName(): void {
    const address = (this.of('address') ?? this.of('internalAddress'))?.at ?? -1;
    const afterUser = (this.of('user')?.at ?? Number.NaN) + 1;
    const possible: Test = (column) =>
      address >= 0 &&
      (column.at !== afterUser || column.title !== '') &&
      !most(column, looksLikePassword) &&
      column.identifies &&
      !constant(column) &&
      !addresses(column) &&
      // A line with only an address has it in the first column.
      all(
        column,
        (value) => isHostName(value) || isAddressCell(value) || (/\d\]?$/.test(value) && namesOf(value).length > 1),
      );
    const telling = /(^|[-_])(k8s|kube|node|master|worker|etcd|cp|srv|host|vm)\d{0,2}($|[-_.])/i;
    const numbered = /^[a-z]+(-[a-z]+)*-?\d{1,2}$/;
    this.byContent('name', (column) => possible(column) && most(column, (value) => telling.test(value)));
    this.byContent(
      'name',
      (column) =>
        possible(column) &&
        column.at < address &&
        column.at !== afterUser &&
        !most(column, (value) => (/[A-Z]/.test(value) && /[a-z]/.test(value)) || /[a-z][1-9]\d\d|\d[a-z]/i.test(value)),
    );
    this.byContent(
      'name',
      (column) => possible(column) && column.at === address + 1 && all(column, (value) => numbered.test(value)),
    );
  }

  /** Assumes this order in lists without a header: address, port, user, password. */
  findByPosition(): void {
    const address = this.of('address');
    if (!address || this.of('login')) return;
    const next = (after: Candidate) =>
      this.list.find(({ at, kind }) => at > after.at && kind !== 'port' && kind !== 'internalAddress');
    this.byContent(
      'port',
      (column) =>
        column.at === address.at + 1 && all(column, (value) => /^\d{4,5}$/.test(value)) && next(column) !== undefined,
    );
    this.byContent('user', (column) => {
      const following = next(column);
      const beforePassword =
        following !== undefined &&
        !following.kind &&
        most(following, (value) => /^[!-~]{6,}$/.test(value) && /[^a-z0-9.-]|[1-9]\d\d$/.test(value));
      return column === next(address) && all(column, (value) => /^[a-z][a-z_-]+$/.test(value)) && beforePassword;
    });
    const user = this.of('user');
    this.byContent(
      'password',
      (column) =>
        column === next(user ?? address) &&
        all(column, (value) => /^[!-~]+$/.test(value)) &&
        (user !== undefined || most(column, looksLikePassword)),
    );
  }

  private of(kind: Column): Candidate | undefined {
    return this.list.find((column) => column.kind === kind);
  }

  /** Assigns the kind to the first unassigned column that fits, in hint order, unless it is already assigned. */
  private byTitle(kind: Column, hints: (Hint | undefined)[], fits: Test = () => true): Candidate | undefined {
    if (this.of(kind)) return undefined;
    const found = hints
      .flatMap((hint) => this.list.filter((column) => !column.kind && column.hint === hint))
      .find(fits);
    if (found) found.kind = kind;
    return found;
  }

  private byContent(kind: Column, fits: Test, hints: (Hint | undefined)[] = [undefined]): void {
    const found = this.byTitle(kind, hints, fits);
    if (found) found.guessed = true;
  }
}

function isRoleAmong({ values }: Candidate): (value: string) => boolean {
  const servers = serversAreControlPlanes(values.flatMap(phrasesOf));
  return (value) =>
    !/[!@#$%]/.test(value) && phrasesOf(value).some((phrase) => rolesOfPhrase(phrase, servers).roles.length > 0);
}

const resemblesNames: Test = (column) =>
  column.identifies && most(column, (value) => namesOf(value).length > 0 && /\d$|\./.test(value));

const hasControlPlane: Test = ({ values }) =>
  values.flatMap(phrasesOf).some((phrase) => rolesOfPhrase(phrase).roles.includes('control-plane'));

/** Every node runs the kubelet, so a list of programs identifies workers only if it identifies control planes too. */
const describesRoles: Test = (column) =>
  most(column, isRoleAmong(column)) && (hasControlPlane(column) || !most(column, (value) => /kubelet/i.test(value)));

/** Counts the values that name a role, and counts them again if they have no other words or programs. */
function roleScore(column: Candidate): number {
  const withRoles = column.values.filter(isRoleAmong(column));
  const isExact = (phrase: string) => {
    const { roles, unknown } = rolesOfPhrase(phrase);
    return roles.length > 0 && unknown === '';
  };
  return withRoles.length + withRoles.filter((value) => phrasesOf(value).every(isExact)).length;
}
