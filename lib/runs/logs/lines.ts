import type { Pool } from 'pg';

/** A stored log line as sent to clients. Matches `LogLine` in `lib/realtime/protocol.ts`. */
export type StoredLine = {
  seq: number;
  at: number;
  host: string;
  step: string;
  attempt: number;
  stream: 'out' | 'engine' | 'kubernetes';
  text: string;
};

/** Returns up to `limit` lines after `seq`, in order. */
export async function readLinesAfter(pool: Pool, runId: string, seq: number, limit: number): Promise<StoredLine[]> {
  const { rows } = await pool.query<StoredLine>({
    name: 'slipway-lines-after',
    text: `SELECT seq, (extract(epoch FROM at) * 1000)::float8 AS at, host, step, attempt, stream, text
           FROM log_line WHERE run_id = $1 AND seq > $2 ORDER BY seq LIMIT $3`,
    values: [runId, seq, limit],
  });
  return rows;
}
