import { z } from 'zod';
import { installVersionOf } from '@/lib/plan/images/rainbond-images';
import type { Plan } from '@/lib/plan/schema';

export const stageNames = ['install', 'deploy', 'drill', 'backup', 'reset', 'restore', 'verify'] as const;
export type StageName = (typeof stageNames)[number];

/** Results are published, so no field accepts free text or an address. */
const word = z
  .string()
  .regex(/^[a-z][\w-]{0,60}$/i)
  .catch('other');
const version = z
  .string()
  .regex(/^v?\d+(\.\d+){0,2}(-release|\+[0-9a-f]{8})?$/i)
  .catch('other');

export const resultSchema = z.object({
  format: z.literal(1),
  date: z.iso.date(),
  slipway: version,
  plan: z.object({
    kubernetes: version,
    rainbond: version,
    storage: word,
    database: word,
    source: z.enum(['online', 'mirrors', 'bundle']),
    overrides: z.boolean(),
  }),
  machines: z.array(
    z.object({ system: word, version, architecture: word, virtualization: word, container: z.boolean() }),
  ),
  stages: z.partialRecord(
    z.enum(stageNames),
    z.object({
      state: z.enum(['passed', 'failed', 'unfinished']),
      attempts: z.int(),
      seconds: z.number(),
      failedSteps: z.array(z.object({ action: word, code: word })),
    }),
  ),
  drill: z.array(z.object({ probes: z.array(z.object({ probe: word, result: word, downtime: z.number() })) })),
});
export type Result = z.output<typeof resultSchema>;

/** The first stage that hasn't passed. The test has passed if there is none. */
export const nextStage = ({ stages }: Pick<Result, 'stages'>): StageName | undefined =>
  stageNames.find((name) => stages[name]?.state !== 'passed');

export function summarizePlan({ kubernetes, rainbond, storage, database, artifacts }: Plan): Result['plan'] {
  const mirrored =
    artifacts.kind === 'online' && (artifacts.mirror || Object.keys(artifacts.sources?.mirrors ?? {}).length > 0);
  return {
    kubernetes: kubernetes.version,
    rainbond: rainbond.kind === 'none' ? '' : installVersionOf(rainbond),
    storage: storage.kind,
    database: database.kind,
    source: mirrored ? 'mirrors' : artifacts.kind,
    overrides: Object.values(kubernetes.overrides ?? {}).some(Boolean),
  };
}
