import type { PlanHost } from '@/lib/plan/schema';
import { finding, notRun, type Outcome, type ProbeCheck, passed } from '@/lib/preflight/check';
import { runsPods } from '@/lib/preflight/checks/applies';
import type { Probe, ProbeSession } from '@/lib/preflight/probe';
import { onEach, type ReportOutcome, runServiceChecks, textOf } from '@/lib/preflight/probes/services/answer';
import { podPasswordByHand, podPasswordSource } from '@/lib/preflight/probes/services/pod-password';
import { checksOf } from '@/lib/preflight/probes/services/probe-check';
import { connectFromHost, NoConnection } from '@/lib/preflight/probes/services/reach';
import { warnIfInstalled } from '@/lib/preflight/probes/services/warn-if-installed';
import { quote } from '@/lib/text/quote';
import { isRefusal, MysqlClient } from './checks/client';
import {
  evaluateCharset,
  evaluateDatabases,
  evaluateMysqlPassword,
  evaluateMysqlVersion,
  evaluateQueryLatency,
  evaluateReadOnly,
  evaluateReplicaStatus,
  type ObservedDatabase,
  roundTripOf,
} from './checks/judge';
import { verifyMysqlPrivileges } from './checks/privileges';

const usesDatabase: ProbeCheck['appliesTo'] = (context, host) =>
  context.plan.database.kind === 'external' && context.plan.rainbond.kind !== 'none' && runsPods(context, host);

const check = checksOf('mysql', 'database', usesDatabase);

type Database = { host: string; port: number; user: string; consoleDatabase: string; regionDatabase: string };

/** The mysql client prompts for the password, so it never appears in a command. */
const ask =
  (sql: (database: Database) => string): ProbeCheck['byHand'] =>
  ({ plan: { database } }) => {
    if (database.kind !== 'external') return '';
    return `mysql -h ${quote(database.host)} -P ${database.port} -u ${quote(database.user)} -p -e ${quote(sql(database))}`;
  };
const sqlText = (text: string) => `'${text.replaceAll('\\', '\\\\').replaceAll("'", "''")}'`;
const both = ({ consoleDatabase, regionDatabase }: Database) =>
  `(${sqlText(consoleDatabase)}, ${sqlText(regionDatabase)})`;

const mysqlChecks: ProbeCheck[] = [
  check('mysql.reach', 'a TCP connection from the host', ({ plan: { database } }) =>
    database.kind === 'external'
      ? `timeout 5 bash -c '</dev/tcp/$0/${database.port}' ${quote(database.host)} && echo open`
      : '',
  ),
  check(
    'mysql.login',
    'MySQL grants are per client host',
    ask(() => 'SELECT CURRENT_USER()'),
  ),
  check('mysql.password', podPasswordSource, podPasswordByHand),
  check(
    'mysql.version',
    'Rainbond: MySQL 5.7 or 8.0; Rainbond 6.x: 8.0 and later',
    ask(() => 'SELECT VERSION()'),
  ),
  check(
    'mysql.readonly',
    'MySQL read_only, super_read_only',
    ask(() => "SHOW VARIABLES LIKE '%read_only'"),
  ),
  check(
    'mysql.databases',
    'Rainbond: the databases must already exist',
    ask(
      (database) =>
        `SELECT table_schema, table_name FROM information_schema.tables WHERE table_schema IN ${both(database)}`,
    ),
  ),
  check(
    'mysql.charset',
    'Rainbond: utf8mb4',
    ask(
      (database) =>
        `SELECT schema_name, default_character_set_name FROM information_schema.schemata WHERE schema_name IN ${both(database)}`,
    ),
  ),
  check(
    'mysql.privileges',
    'tested by creating and dropping a table',
    ask(() => 'SHOW GRANTS'),
  ),
  check('mysql.latency', 'Rainbond: same LAN; Slipway’s threshold: 5 ms', ({ plan: { database } }) =>
    database.kind === 'external' ? `ss -tin "dport = :${database.port}" | grep -o 'rtt:[^ ]*'` : '',
  ),
  check(
    'mysql.replica',
    'MySQL Seconds_Behind_Source; Slipway’s threshold: 10 s',
    ask(() => 'SHOW REPLICA STATUS\\G'),
  ),
];

const ids = mysqlChecks.map(({ id }) => id);
/**
 * The number of queries after which the login no longer affects the kernel's smoothed RTT (each sample has a weight of
 * 1/8).
 */
const latencyQueries = 20;

type External = Extract<ProbeSession['context']['plan']['database'], { kind: 'external' }>;

/** Tests the external database from each host in the way that Rainbond will use it. */
export const mysqlProbe: Probe = {
  id: 'mysql',
  checks: mysqlChecks,
  deadlineSeconds: 40,
  stage: 2,
  run: async (session) => {
    const { plan } = session.context;
    const { database } = plan;
    if (database.kind !== 'external') return;
    const hosts = session.hosts.filter((host) => usesDatabase(session.context, host));
    await onEach(session, hosts, 8, (host, index) =>
      runServiceChecks(session, host, ids, (say) => look(session, host, index, database, say)),
    );
  },
};

async function look(
  session: ProbeSession,
  host: PlanHost,
  index: number,
  database: External,
  say: ReportOutcome,
): Promise<string | null> {
  const { host: address, port } = database;
  if (!address) {
    say('mysql.reach', notRun('incomplete', { what: 'address' }));
    return 'mysql.reach';
  }
  const where = `${address}:${port}`;
  const stream = await connectFromHost(session.on(host), address, port, { signal: session.signal }).catch((error) => {
    if (!(error instanceof NoConnection)) throw error;
    say('mysql.reach', finding('block', { where, found: error.found }));
    return null;
  });
  if (!stream) return 'mysql.reach';
  say('mysql.reach', passed({ where, found: 'none' }));

  const secret = database.credential ? await session.secret(database.credential) : null;
  const user = database.user || secret?.user || '';
  if (!secret || !user) {
    stream.destroy();
    say('mysql.login', notRun('incomplete', { what: secret ? 'user' : 'credential' }));
    return 'mysql.login';
  }
  say('mysql.password', warnIfInstalled(evaluateMysqlPassword(secret.password, session.context.plan), session.context));
  let client: MysqlClient;
  try {
    client = await MysqlClient.login(stream, { user, password: secret.password });
  } catch (error) {
    const found = isRefusal(error) ? error.sqlMessage : textOf(error);
    say('mysql.login', finding('block', { user, where, found }));
    return 'mysql.login';
  }
  try {
    return await use(client, session, host, index, database, user, say);
  } finally {
    client.close();
  }
}

async function use(
  client: MysqlClient,
  session: ProbeSession,
  host: PlanHost,
  index: number,
  database: External,
  user: string,
  say: ReportOutcome,
): Promise<string | null> {
  const [server = {}] = await client.rows(
    'SELECT VERSION() AS version, @@version_comment AS comment, CURRENT_USER() AS me',
  );
  say('mysql.login', passed({ user: String(server.me), where: `${database.host}:${database.port}`, found: 'none' }));
  say('mysql.version', evaluateMysqlVersion(String(server.version), String(server.comment), session.context.plan));
  const variables = await client.rows(
    "SHOW GLOBAL VARIABLES WHERE Variable_name IN ('read_only', 'super_read_only', 'innodb_read_only')",
  );
  const on = variables.filter(({ Value }) => !['OFF', '0'].includes(String(Value).toUpperCase()));
  const readOnly = evaluateReadOnly(on.map(({ Variable_name }) => String(Variable_name)));
  say('mysql.readonly', readOnly);
  say('mysql.replica', await replica(client));
  say('mysql.latency', await latency(client, session, host, database.port));

  const names = [database.consoleDatabase, database.regionDatabase];
  if (names.includes('')) {
    say('mysql.databases', notRun('incomplete', { what: 'database' }));
    return 'mysql.databases';
  }
  const [console, region] = await databasesSeen(client, names);
  if (!console || !region) throw new Error('the server said nothing of its databases');
  const databases = evaluateDatabases({ console, region }, user);
  say('mysql.databases', databases);
  if (!console.exists || !region.exists) return 'mysql.databases';
  say('mysql.charset', evaluateCharset([console, region]));
  if (readOnly.state !== 'passed') return 'mysql.readonly';
  // Never write to a database that contains another application's tables.
  if (databases.state !== 'passed') return 'mysql.databases';
  say('mysql.privileges', await verifyMysqlPrivileges(client, { console, region }, session.nonce, index));
  return null;
}

async function databasesSeen(client: MysqlClient, names: string[]): Promise<ObservedDatabase[]> {
  const schemas = await client.rows(
    'SELECT schema_name AS name, default_character_set_name AS charset FROM information_schema.schemata WHERE schema_name IN (?)',
    [names],
  );
  const tables = await client.rows(
    'SELECT table_schema AS db, table_name AS tbl FROM information_schema.tables WHERE table_schema IN (?) ORDER BY table_name LIMIT 2000',
    [names],
  );
  return names.map((name) => {
    const schema = schemas.find((row) => row.name === name);
    return {
      name,
      exists: schema !== undefined,
      charset: String(schema?.charset ?? ''),
      tables: tables.filter((row) => row.db === name).map((row) => String(row.tbl)),
    };
  });
}

/** ER_SPECIFIC_ACCESS_DENIED_ERROR: the privilege REPLICATION CLIENT (MariaDB: SLAVE MONITOR) is missing. */
const privilegeMissing = 1227;
/** ER_PARSE_ERROR, which MySQL returns for SHOW REPLICA STATUS before 8.0.22. */
const unknownStatement = 1064;

async function replica(client: MysqlClient): Promise<Outcome> {
  for (const sql of ['SHOW REPLICA STATUS', 'SHOW SLAVE STATUS']) {
    try {
      const [row] = await client.rows(sql);
      return evaluateReplicaStatus(row ?? null);
    } catch (error) {
      if (!isRefusal(error)) throw error;
      if (error.errno === unknownStatement) continue;
      if (error.errno === privilegeMissing) return notRun('unsupported', { what: 'replication-privilege' });
      return notRun('unreadable', { found: error.sqlMessage.slice(0, 200) });
    }
  }
  return notRun('unreadable', { found: 'SHOW REPLICA STATUS' });
}

/**
 * Reads the host kernel's round-trip time for this connection after a series of small queries. This excludes the
 * latency between Slipway and the host.
 */
async function latency(client: MysqlClient, session: ProbeSession, host: PlanHost, port: number): Promise<Outcome> {
  for (let query = 0; query < latencyQueries; query++) await client.rows('SELECT 1');
  const [row] = await client.rows('SELECT host AS peer FROM information_schema.processlist WHERE id = CONNECTION_ID()');
  const [, source] = /:(\d+)$/.exec(String(row?.peer ?? '')) ?? [];
  // Behind a proxy the server sees a different source port, so fall back to all connections to the database port.
  const filter = `dport = :${port}`;
  const end = await session.on(host).run(
    `command -v ss > /dev/null || exit 42
out=$(ss -Htin ${quote(source ? `${filter} and sport = :${source}` : filter)})
[ -n "$out" ] || out=$(ss -Htin ${quote(filter)})
printf '%s' "$out"`,
    { deadlineMs: 5_000, signal: session.signal },
  );
  if (end.exitCode === 42) return notRun('tool-missing', { tool: 'ss' });
  const ms = roundTripOf(end.stdout);
  return ms === null
    ? notRun('unreadable', { found: (end.stderr || end.stdout).trim().slice(0, 200) })
    : evaluateQueryLatency(ms, latencyQueries);
}

export default [mysqlProbe];
