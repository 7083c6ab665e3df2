import { createHash } from 'node:crypto';
import type { V1PodList } from '@kubernetes/client-node';
import { Client } from 'pg';
import type { HostConnection } from '@/lib/hosts/connection';
import { quote } from '@/lib/text/quote';
import { onHost, withForwardedPort } from './hosts';
import { retry } from './retry';
import type { Session } from './session';

export async function findDatabase({ progress, translate }: Session, host: HostConnection) {
  const script = `PATH=$PATH:/usr/local/bin
kubectl --kubeconfig /etc/kubernetes/admin.conf get pods -A -l ${quote(`service_alias=${progress.alias}`)} -o json`;
  const { items }: V1PodList = JSON.parse(await host.must(script, { deadlineMs: 60_000 }));
  const pod = items.find(({ metadata, status }) => status?.phase === 'Running' && !metadata?.deletionTimestamp);
  const [volume] = pod?.spec?.volumes?.flatMap((each) => each.persistentVolumeClaim ?? []) ?? [];
  if (!pod?.status?.podIP || !volume) throw new Error(translate('cli.yourHosts.noPod'));
  return { address: pod.status.podIP, volume: `${pod.metadata?.namespace}/${volume.claimName}` };
}

/** Runs an idempotent SQL statement, and returns its rows. */
export type Query = (sql: string, values?: unknown[]) => Promise<Record<string, unknown>[]>;

/** Each statement waits for PostgreSQL, whose pod may be starting or moving. */
export const queryOf =
  (session: Session): Query =>
  (sql, values) => {
    async function query(port: number) {
      const client = new Client({
        host: '127.0.0.1',
        port,
        ssl: false,
        user: 'postgres',
        database: 'postgres',
        password: session.progress.password,
        connectionTimeoutMillis: 20_000,
        query_timeout: 60_000,
      });
      // A lost connection also rejects the pending call.
      client.on('error', () => {});
      await client.connect();
      return (await client.query(sql, values).finally(() => client.end())).rows;
    }
    return onHost(session, (host) =>
      retry(session, async () => withForwardedPort(host, (await findDatabase(session, host)).address, 5432, query)),
    );
  };

const contents = (count: number) =>
  Array.from({ length: count }, (_, index) => createHash('sha256').update(String(index)).digest('hex'));
const createTable = 'CREATE TABLE IF NOT EXISTS your_hosts (id int PRIMARY KEY, content text NOT NULL)';

/** Writes the rows with IDs above `after`, up to `last`. Never rewrites earlier rows, which would hide their loss. */
export async function writeRows(query: Query, after: number, last: number): Promise<void> {
  await query(createTable);
  await query(
    'INSERT INTO your_hosts SELECT id, content FROM unnest($1::text[]) WITH ORDINALITY AS given (content, id) WHERE id > $2 ON CONFLICT DO NOTHING',
    [contents(last), after],
  );
}

/** Compares the table with the rows 1 to `last`. */
export async function compareRows(query: Query, last: number): Promise<{ missing: number; extra: number }> {
  // On an empty volume, report missing rows at once instead of retrying the query.
  await query(createTable);
  const rows = await query('SELECT id, content FROM your_hosts');
  const found = new Map(rows.map(({ id, content }) => [id, content]));
  return {
    missing: contents(last).filter((content, index) => found.get(index + 1) !== content).length,
    extra: rows.filter(({ id }) => Number(id) > last).length,
  };
}
