import type { PoolClient } from 'pg';
import type { Runbook } from '@/lib/runbook/runbook';
import { staleHeartbeatSql } from '@/lib/store/silent-preflight';
import { backupKinds, interruptsBackups } from './active-run';
import { RunError } from './run-error';
import { controlChannel, runChannel } from './worker/fence';

/** One global advisory lock for starting runs. Row locks aren't enough, because two plans can share hosts. */
const beginning = 0x51_19_00_01;

type Busy = { plan_id: string; plan: string; number: number; hosts: string };

/**
 * Reserves the hosts for a run that is about to be queued. A user-started run that changes the cluster cancels the
 * plan's active backup. Each plan has one driver, so the run starts only after the backup's cleanup scripts finish.
 * @throws RunError `cluster-busy`, `preflight-running`
 */
export async function claimHosts(
  client: PoolClient,
  { planId, number, runbook, scheduled }: { planId: string; number: number; runbook: Runbook; scheduled?: boolean },
): Promise<void> {
  const interrupts = !scheduled && interruptsBackups(runbook.kind);
  await refuseBusyHosts(client, planId, runbook.hosts, interrupts ? backupKinds : []);
  await refuseLookedAtHosts(client, planId, runbook.hosts);
  if (!interrupts) return;
  await client.query(
    `WITH backup AS (
       UPDATE run SET version = version + 1, cancel_requested_at = now() AT TIME ZONE 'utc', interrupted_by = $2
       WHERE plan_id = $1 AND kind = ANY($3) AND state IN ('queued', 'running') AND cancel_requested_at IS NULL RETURNING id)
     SELECT pg_notify($4, id), pg_notify($5, id) FROM backup`,
    [planId, number, backupKinds, runChannel, controlChannel],
  );
}

/**
 * Throws if a run of this plan, or of any plan that shares a host address, is queued or running. The lock lasts until
 * the caller's transaction ends, so the hosts stay free until the run is stored.
 * @param ignored run kinds of this plan to ignore.
 * @throws RunError `cluster-busy`
 */
export async function refuseBusyHosts(
  client: PoolClient,
  planId: string,
  hosts: readonly { address: string }[],
  ignored: string[],
): Promise<void> {
  await client.query('SELECT pg_advisory_xact_lock($1)', [beginning]);
  const { rows } = await client.query<Busy>(
    `SELECT run.plan_id, plan.name AS plan, run.number,
       (SELECT coalesce(string_agg(host ->> 'address', ', ' ORDER BY host ->> 'address'), '')
          FROM jsonb_array_elements(run.runbook -> 'hosts') host WHERE host ->> 'address' = ANY($2)) AS hosts
     FROM run JOIN plan ON plan.id = run.plan_id
     WHERE run.state IN ('queued', 'running') AND (run.plan_id = $1 OR EXISTS (
       SELECT 1 FROM jsonb_array_elements(run.runbook -> 'hosts') host WHERE host ->> 'address' = ANY($2)))
       AND NOT (run.plan_id = $1 AND run.kind = ANY($3))
     ORDER BY run.plan_id = $1 DESC, run.created_at LIMIT 1`,
    [planId, hosts.map(({ address }) => address), ignored],
  );
  const [busy] = rows;
  if (!busy) return;
  const whose = busy.plan_id === planId ? 'own' : 'other';
  throw new RunError('cluster-busy', { run: busy.number, whose, plan: busy.plan, hosts: busy.hosts });
}

/**
 * Throws if a preflight is running for this plan or any plan that shares a host address (runbooks use internal
 * addresses). Its listeners occupy ports that an install needs, and a run would invalidate its results. Uses the same
 * lock as `refuseBusyHosts`, which a preflight calls before starting.
 * @throws RunError `preflight-running`
 */
async function refuseLookedAtHosts(
  client: PoolClient,
  planId: string,
  hosts: readonly { address: string }[],
): Promise<void> {
  await client.query('SELECT pg_advisory_xact_lock($1)', [beginning]);
  const { rows } = await client.query<{ by: string }>(
    `SELECT report ->> 'startedBy' AS by FROM preflight
     WHERE state = 'running' AND NOT ${staleHeartbeatSql} AND (plan_id = $1 OR EXISTS (
       SELECT 1 FROM jsonb_array_elements((report -> 'hosts') || coalesce((
         SELECT document -> 'hosts' FROM plan_revision revision
         WHERE revision.plan_id = preflight.plan_id ORDER BY number DESC LIMIT 1), '[]')) host
       WHERE host ->> 'address' = ANY($2) OR host ->> 'internalAddress' = ANY($2)))
     LIMIT 1`,
    [planId, hosts.map(({ address }) => address)],
  );
  const [running] = rows;
  if (running) throw new RunError('preflight-running', { by: running.by });
}
