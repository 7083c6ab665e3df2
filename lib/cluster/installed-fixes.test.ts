import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { samplePlan } from '@/lib/plan/samples';
import { type TestDatabase, testDatabase } from '@/lib/store/testing';
import { hasFix, installedFixes } from './installed-fixes';

let database: TestDatabase;
beforeAll(async () => {
  database = await testDatabase();
});
afterAll(() => database.close());

type Run = { kind: string; state?: string; fixes?: string[]; restoresTo?: number };
const endOfRun = (number: number) => new Date(Date.UTC(2026, 0, 1, number));

async function fixesAfter(runs: Run[]) {
  const { pool } = database;
  const planId = randomUUID();
  await pool.query(`INSERT INTO plan (id, name, updated_at, updated_by) VALUES ($1, 'p', now(), 'test')`, [planId]);
  await pool.query(`INSERT INTO plan_revision (plan_id, number, document, created_by) VALUES ($1, 1, $2, 'test')`, [
    planId,
    samplePlan(),
  ]);
  for (const [index, { kind, state = 'succeeded', ...runbook }] of runs.entries())
    await pool.query(
      `INSERT INTO run (id, plan_id, number, plan_revision, kind, runbook, runbook_sha256, state, created_by, finished_at)
       VALUES ($1, $2, $3, 1, $4, $5, '', $6, 'test', $7)`,
      [randomUUID(), planId, index + 1, kind, runbook, state, endOfRun(index + 1).toISOString()],
    );
  return installedFixes(planId);
}

const fixes = ['open-files'];
const old = { kind: 'install' };
const current = { kind: 'install', fixes };
const failed = (run: Run) => ({ ...run, state: 'failed' });
const restoreAfter = (number: number) => ({ kind: 'restore-etcd', restoresTo: endOfRun(number).getTime() + 1000 });

it.each<[string, Run[], string[] | null]>([
  ['an install by an earlier release has none', [old], []],
  ['another install applies them', [old, current], fixes],
  ['a platform restore applies them', [{ kind: 'restore-platform', fixes }], fixes],
  ['a failed install applies none', [old, failed(current)], []],
  ['a failed install removes none', [current, failed(current)], fixes],
  ['an upgrade applies none', [old, { kind: 'upgrade-rainbond', fixes }], []],
  ['they are unknown until the first install succeeds', [failed(current)], null],
  ['a reset discards them', [current, { kind: 'reset' }, failed(current)], null],
  ['restoring an earlier etcd snapshot undoes them', [old, current, restoreAfter(1)], []],
  ['restoring a snapshot from before the first install undoes them', [current, restoreAfter(0)], []],
  ['restoring a later snapshot keeps them', [old, current, restoreAfter(2)], fixes],
  ['a snapshot has the fixes of the install before it', [current, current, restoreAfter(1)], fixes],
  ['an install after a restore applies them again', [old, current, restoreAfter(1), current], fixes],
])('%s', async (_, runs, expected) => {
  expect(await fixesAfter(runs)).toEqual(expected);
});

it('hasFix is true for recorded fixes only', () => {
  expect(hasFix({ fixes }, 'open-files')).toBe(true);
  expect(hasFix({ fixes }, 'builds')).toBe(false);
  expect(hasFix({ fixes: null }, 'open-files')).toBe(false);
});
