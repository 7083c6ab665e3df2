import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { z } from 'zod';

const passSchema = z.object({
  date: z.iso.date(),
  commit: z.string(),
  seconds: z.number(),
  /** Hash of the files that the scenario covers, computed at the start of the run. */
  inputs: z.string(),
  /** Real software that this or an earlier pass used instead of a stand-in. */
  with: z.array(z.string()).optional(),
  /** The commit of that earlier pass, if this one used the stand-in. */
  realCommit: z.string().optional(),
});
export type Pass = z.infer<typeof passSchema>;

export function readRecord(file: string): Record<string, Pass> {
  return existsSync(file) ? z.record(z.string(), passSchema).parse(JSON.parse(readFileSync(file, 'utf8'))) : {};
}

export function recordPass(file: string, name: string, pass: Pass): void {
  const record = readRecord(file);
  const last = record[name];
  const earlier = last?.with && !pass.with ? { with: last.with, realCommit: last.realCommit ?? last.commit } : {};
  const sorted = Object.entries({ ...record, [name]: { ...pass, ...earlier } }).sort(([one], [other]) =>
    one.localeCompare(other),
  );
  writeFileSync(file, `${JSON.stringify(Object.fromEntries(sorted), null, 2)}\n`);
}
