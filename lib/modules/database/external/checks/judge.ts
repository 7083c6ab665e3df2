import type { Plan } from '@/lib/plan/schema';
import { finding, notRun, type Outcome, passed } from '@/lib/preflight/check';
import { evaluatePodPassword } from '@/lib/preflight/probes/services/pod-password';
import { oldestMysql } from '../rules';

/** Latency above which Rainbond's many small queries become noticeably slow. Chosen by Slipway; a LAN is below 1 ms. */
const latencyLimitMs = 5;
/**
 * Replication lag threshold, chosen by Slipway. Exceeding it is only a warning, because the install doesn't read the
 * lagging data and mysql.readonly blocks a replica that rejects writes.
 */
const replicaLagLimitSeconds = 10;

/**
 * Prefix of the privilege check's test tables. Names include the server time in seconds, so later runs know their age.
 */
export const tablePrefix = 'slipway_preflight_';
/** Age at which leftover test tables are dropped. A newer table may belong to a running check. */
const leftoverSeconds = 600;

export const tableName = (time: number, nonce: string, index: number): string =>
  `${tablePrefix}${time}_${nonce.replace(/[^A-Za-z0-9]/g, '').slice(0, 20)}_${index}`;

export function isLeftover(table: string, now: number): boolean {
  const [, time] = new RegExp(`^${tablePrefix}(\\d+)_`).exec(table) ?? [];
  return time !== undefined && now - Number(time) > leftoverSeconds;
}

/**
 * @param found result of `SELECT VERSION()`, such as `8.0.36-0ubuntu0.22.04.1` or `10.11.6-MariaDB-log`
 * @param comment `@@version_comment`, which identifies the vendor when the version doesn't
 */
export function evaluateMysqlVersion(found: string, comment: string, plan: Plan): Outcome {
  if (plan.database.kind !== 'external') return notRun('incomplete', { what: 'database' });
  const planned = plan.database.version;
  const oldest = oldestMysql(plan);
  const values = { found, planned, oldest };
  const [, major, minor] = /^(\d+)\.(\d+)/.exec(found) ?? [];
  if (major === undefined || minor === undefined) return notRun('unreadable', { found: found.slice(0, 200) });
  if (/mariadb/i.test(`${found} ${comment}`)) return finding('warn', { ...values, problem: 'mariadb' });
  const number = Number(major) * 100 + Number(minor);
  if (number < (oldest === '8.0' ? 800 : 507)) return finding('block', { ...values, problem: 'old' });
  const asPlanned = planned === '5.7' ? number === 507 : number >= 800;
  return asPlanned ? passed({ ...values, problem: 'none' }) : finding('warn', { ...values, problem: 'other' });
}

/** The entrypoints of the 5.17 console and API pass the password unquoted. */
export function evaluateMysqlPassword(password: string, { rainbond }: Plan): Outcome {
  const split = rainbond.kind === '5.17' && /[ \t\n]/.test(password);
  return split ? finding('risk', { problem: 'whitespace' }) : evaluatePodPassword(password);
}

export type ObservedDatabase = { name: string; exists: boolean; charset: string; tables: string[] };

/** Tables that Rainbond creates. Sources: db/model in rainbond (region) and the models in rainbond-console. */
const ownTables = { console: ['tenant_info', 'user_info'], region: ['tenants', 'tenant_services'] };

/** Each database must be empty or contain Rainbond's tables. */
export function evaluateDatabases(
  seen: { console: ObservedDatabase; region: ObservedDatabase },
  user: string,
): Outcome {
  const both = [seen.console, seen.region];
  const missing = both.filter(({ exists }) => !exists).map(({ name }) => name);
  if (missing.length > 0) return finding('block', { problem: 'missing', names: missing.join(', '), user, tables: 0 });
  const tablesOf = ({ tables }: ObservedDatabase) => tables.filter((table) => !table.startsWith(tablePrefix));
  const tables = tablesOf(seen.console).length + tablesOf(seen.region).length;
  const foreign = (['console', 'region'] as const).filter((kind) => {
    const own = tablesOf(seen[kind]);
    return own.length > 0 && !ownTables[kind].every((name) => own.includes(name));
  });
  if (foreign.length > 0) {
    const names = foreign.map((kind) => seen[kind].name).join(', ');
    const listed = foreign.flatMap((kind) => tablesOf(seen[kind]).map((table) => `${seen[kind].name}.${table}`));
    return finding('risk', { problem: 'foreign', names, user, tables }, listed.slice(0, 50).join('\n'));
  }
  return passed({
    problem: tables === 0 ? 'empty' : 'known',
    names: both.map(({ name }) => name).join(', '),
    user,
    tables,
  });
}

export function evaluateCharset(both: ObservedDatabase[]): Outcome {
  const wrong = both.filter(({ charset }) => charset !== 'utf8mb4');
  const found = (wrong.length > 0 ? wrong : both).map(({ name, charset }) => `${name}: ${charset}`).join(', ');
  return wrong.length > 0 ? finding('risk', { found }) : passed({ found });
}

/** @param on names of the read-only variables that are enabled */
export function evaluateReadOnly(on: string[]): Outcome {
  return on.length > 0 ? finding('block', { found: on.join(', ') }) : passed({ found: 'none' });
}

export function evaluateQueryLatency(ms: number, queries: number): Outcome {
  const values = { ms, queries, limit: latencyLimitMs };
  return ms > latencyLimitMs ? finding('warn', values) : passed(values);
}

/** Returns the smallest smoothed round-trip time in `ss -ti` output (`… rtt:0.042/0.02 ato:40 …`), in milliseconds. */
export function roundTripOf(ss: string): number | null {
  const found = [...ss.matchAll(/\brtt:([\d.]+)\//g)].map(([, ms]) => Number(ms));
  return found.length > 0 ? Math.min(...found) : null;
}

/** @param row result of SHOW REPLICA STATUS, or null if the server isn't a replica */
export function evaluateReplicaStatus(row: Record<string, unknown> | null): Outcome {
  if (row === null) return passed({ state: 'none', source: '', seconds: 0 });
  const source = String(row.Source_Host ?? row.Master_Host ?? '');
  const behind = row.Seconds_Behind_Source ?? row.Seconds_Behind_Master ?? null;
  const evidence = String(row.Last_IO_Error || row.Last_SQL_Error || '');
  if (behind === null) return finding('warn', { state: 'stopped', source, seconds: 0 }, evidence);
  const seconds = Number(behind);
  const values = { state: 'behind', source, seconds };
  return seconds > replicaLagLimitSeconds ? finding('warn', values, evidence) : passed(values);
}
