import { randomUUID } from 'node:crypto';
import type { Pool } from 'pg';
import type { Runbook } from '@/lib/runbook/runbook';
import { inTransaction } from '@/lib/store/in-transaction';
import { transferStep } from '@/lib/transfers/transfer-step';
import { defaultLimits, type Engine } from '../engine';
import { readLinesAfter, type StoredLine } from '../logs/lines';
import { storeSecrets } from '../steps/run-values';
import { attemptsOf } from '../worker/attempt-row';
import { type DriverResult, drive } from '../worker/drive';
import { FakeDownloads } from './fake-downloads';
import { FakeHosts } from './fake-hosts';

/** Mock encryption with a visible prefix, so tests can detect values stored as plain text. */
export const mockEncryption = {
  seal: (text: string) => `sealed:${Buffer.from(text).toString('base64')}`,
  unseal: (sealed: string) => Buffer.from(sealed.replace('sealed:', ''), 'base64').toString(),
};

/** An engine with in-memory hosts and short delays. */
export function testEngine(pool: Pool, hosts: FakeHosts, engine: Partial<Engine> = {}): Engine {
  return {
    pool,
    ...mockEncryption,
    openHosts: async () => hosts.open(),
    downloads: new FakeDownloads(),
    transfer: transferStep,
    watchCluster: async () => {},
    ...engine,
    limits: {
      ...defaultLimits,
      retryMs: { first: 5, longest: 50 },
      briefPatienceMs: 100,
      observeRetryMs: 5,
      transientPausesMs: [5, 5, 5],
      ...engine.limits,
    },
  };
}

/** A run with a real database and in-memory hosts, executed directly by the test. */
export class TestRun {
  readonly hosts: FakeHosts;
  readonly engine: Engine;
  readonly runId = randomUUID();
  readonly planId = randomUUID();

  constructor(pool: Pool, hosts = new FakeHosts(), engine: Partial<Engine> = {}) {
    this.hosts = hosts;
    this.engine = testEngine(pool, hosts, engine);
  }

  async create(runbook: Runbook): Promise<this> {
    await inTransaction(this.engine.pool, async (client) => {
      await insertPlan(client, this.planId);
      await client.query(
        `INSERT INTO run (id, plan_id, number, plan_revision, kind, runbook, runbook_sha256, state, created_by)
         VALUES ($1, $2, 1, 1, 'install', $3, '', 'queued', 'test')`,
        [this.runId, this.planId, JSON.stringify(runbook)],
      );
      await client.query(
        `INSERT INTO attempt (run_id, step_id, number, state) SELECT $1, unnest($2::text[]), 1, 'waiting'`,
        [this.runId, runbook.steps.map((step) => step.id)],
      );
      await storeSecrets(client, this.engine, { runId: this.runId, planId: this.planId, runbook });
    });
    return this;
  }

  drive(signal: AbortSignal = new AbortController().signal): Promise<DriverResult> {
    return drive(this.engine, this.runId, { signal });
  }

  async states(): Promise<Record<string, string>> {
    const attempts = await attemptsOf(this.engine.pool, this.runId);
    return Object.fromEntries(attempts.map(({ stepId, number, state }) => [`${stepId}#${number}`, state]));
  }

  lines(): Promise<StoredLine[]> {
    return readLinesAfter(this.engine.pool, this.runId, 0, 1_000_000);
  }

  async output(stepId: string): Promise<string[]> {
    return (await this.lines())
      .filter((line) => line.step === stepId && line.stream === 'out')
      .map((line) => line.text);
  }
}

export async function insertPlan(on: Pick<Pool, 'query'>, planId: string, folder = '/bundle'): Promise<void> {
  await on.query(`INSERT INTO plan (id, name, updated_at, updated_by) VALUES ($1, $2, now(), 'test')`, [
    planId,
    `plan ${planId.slice(0, 6)}`,
  ]);
  await on.query(`INSERT INTO plan_revision (plan_id, number, document, created_by) VALUES ($1, 1, $2, 'test')`, [
    planId,
    JSON.stringify({ artifacts: { kind: 'bundle', folder } }),
  ]);
}
