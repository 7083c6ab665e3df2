import { randomBytes } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { z } from 'zod';
import { type CommandContext, UnreadableError } from '@/cli/command';
import type { Plan } from '@/lib/plan/schema';
import { slipwayVersion } from '@/lib/version';
import { resultSchema, summarizePlan } from './result';

/** The private state that a later attempt continues from. */
const progressSchema = resultSchema.pick({ machines: true, stages: true, drill: true }).extend({
  /** Of the test database. */
  password: z.string(),
  planId: z.string().optional(),
  /** PostgreSQL's component in Rainbond. */
  alias: z.string().optional(),
  /** The current stage's run. */
  runId: z.string().optional(),
  backupId: z.string().optional(),
});
export type Progress = z.output<typeof progressSchema>;

const progressFile = (folder: string) => path.join(folder, 'progress.json');
export const resultFile = (folder: string) => path.join(folder, 'result.json');

export function readProgress({ translate }: CommandContext, folder: string): Progress {
  const file = progressFile(folder);
  if (!existsSync(file)) return { password: randomBytes(16).toString('hex'), machines: [], stages: {}, drill: [] };
  try {
    return progressSchema.parse(JSON.parse(readFileSync(file, 'utf8')));
  } catch (error) {
    // A syntax error's message could quote the password.
    const { code, name } = error as NodeJS.ErrnoException;
    throw new UnreadableError(translate('cli.noFile', { path: file, reason: code ?? name }));
  }
}

/** Also writes the result, so that it is current even if the process is killed. */
export function saveProgress({ folder, plan, progress }: { folder: string; plan: Plan; progress: Progress }): void {
  const write = (file: string, content: object, mode: number) => {
    writeFileSync(`${file}.new`, `${JSON.stringify(content, null, 2)}\n`, { mode });
    renameSync(`${file}.new`, file);
  };
  const { machines, stages, drill } = progress;
  const date = new Date().toISOString().slice(0, 10);
  const result = { format: 1, date, slipway: slipwayVersion(), plan: summarizePlan(plan), machines, stages, drill };
  mkdirSync(folder, { recursive: true });
  write(progressFile(folder), progress, 0o600);
  write(resultFile(folder), resultSchema.parse(result), 0o644);
}
