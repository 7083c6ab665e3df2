import { Client } from 'pg';
import { inspectBackup } from '@/lib/store/backup/inspect-backup';
import { contentsOf } from '@/lib/store/backup/tables';
import { databaseUrl } from '@/lib/store/database-url';
import { findMasterKey } from '@/lib/store/master-key';
import { pool } from '@/lib/store/pool';
import { keyId } from '@/lib/store/seal';
import type { RestoreOffer } from './restore-state';

/**
 * Builds the preview that is shown before a restore.
 * @throws BackupError if this instance can't restore the backup
 */
export async function buildRestorePreview(name: string, file: string): Promise<RestoreOffer> {
  const { header, contents, unfinishedRuns } = await inspectBackup(file);
  const own = findMasterKey();
  const opens = header.masterKey !== null || (own !== null && keyId(own) === header.masterKeyId);
  const secrets = header.masterKeyId === null ? 'none' : opens ? 'openable' : 'other-key';
  const { rows } = await pool().query<RestoreOffer['runsUnderWay'][number]>(
    `SELECT plan.id AS "planId", plan.name AS plan, run.number FROM run JOIN plan ON plan.id = run.plan_id
     WHERE run.state IN ('queued', 'running') ORDER BY run.created_at`,
  );
  return {
    ...{ name, madeAt: header.madeAt, version: header.version, holds: contents, unfinishedRuns },
    ...{ today: await today(), secrets, keyId: header.masterKeyId ?? '', runsUnderWay: rows },
  };
}

async function today(): Promise<RestoreOffer['today']> {
  const client = new Client({ connectionString: databaseUrl(), application_name: 'slipway' });
  client.on('error', () => {});
  await client.connect();
  try {
    return await contentsOf(client);
  } finally {
    await client.end();
  }
}
