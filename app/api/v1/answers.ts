import { z } from 'zod';
import { operationNames } from '@/lib/operations/registry';
import { unloadedReasons } from '@/lib/operations/restore-platform/unloaded';
import { planSchema } from '@/lib/plan/schema';
import { reportSchema } from '@/lib/preflight/result';

/** Response schemas of the API's read operations. Times are milliseconds since the Unix epoch. */

const time = z.number().meta({ description: 'Milliseconds since 1970, UTC' });
const values = z.record(z.string(), z.union([z.string(), z.number()]));
const runState = z.enum(['queued', 'running', 'succeeded', 'failed', 'cancelled']);

export const planSummarySchema = z.object({
  id: z.string(),
  name: z.string(),
  revision: z.number().int(),
  updatedAt: time,
  updatedBy: z.string(),
  installed: z.boolean().meta({ description: 'An install of it made a cluster, finished or not' }),
});

export const storedPlan = planSummarySchema.extend({ plan: planSchema });

export const revision = z.object({ number: z.number().int(), createdAt: time, createdBy: z.string() });

const finding = z.object({
  id: z.string(),
  severity: z.enum(['block', 'warn', 'info']),
  risk: z.boolean().meta({ description: 'It blocks until it is accepted with a reason' }),
  hosts: z.array(z.string()),
  path: z.string().meta({ description: 'The field in the plan, such as hosts.1.address; empty: none' }),
  title: z.string(),
  detail: z.string().meta({ description: 'What was found, what is needed, what to do' }),
});

export const review = z.object({
  revision: z.number().int(),
  runbookSha256: z
    .string()
    .nullable()
    .meta({ description: 'Names the bytes that an install would run; null while there is no runbook' }),
  ready: z.boolean().meta({ description: 'An install can start: there is a runbook, and nothing blocks' }),
  artifacts: z.enum(['none', 'search-first', 'found']).meta({
    description:
      'Files from the Internet: the install needs none, the sources have to be searched first, or all were found',
  }),
  findings: z.array(finding),
  refused: z.string().nullable().meta({ description: 'Why the cluster needs an upgrade instead of an install' }),
  fixes: z
    .array(z.object({ id: z.string(), detail: z.string() }))
    .meta({ description: 'What the install corrects on a cluster from an earlier Slipway release, and what restarts' }),
  changes: z
    .array(
      z.object({
        path: z.string(),
        class: z.enum(['in-place', 'operation', 'fixed']),
        title: z.string(),
        detail: z.string().meta({ description: 'What restarts, and the expected downtime' }),
      }),
    )
    .meta({ description: 'Differences from the installed cluster' }),
});

export const preflight = z.object({ report: reportSchema, findings: z.array(finding) });

export const runSummary = z.object({
  id: z.string(),
  number: z.number().int(),
  planId: z.string(),
  planName: z.string(),
  kind: z.string().meta({ enum: operationNames }),
  state: runState,
  createdAt: time,
  startedAt: time.nullable(),
  finishedAt: time.nullable(),
  createdBy: z.string(),
  steps: z.number().int(),
  stepsDone: z.number().int(),
  partial: z.boolean().optional().meta({
    description:
      'The run continued without a failed step. A partial backup ends as `failed`, but keeps its saved parts',
  }),
});

export const run = runSummary.extend({
  cancelRequested: z.boolean(),
  lastSeq: z.number().int().meta({ description: 'Number of the last log line' }),
  hasKubeconfig: z.boolean().meta({ description: 'GET /api/runs/{runId}/kubeconfig answers' }),
  interruptedBy: z.number().int().nullish().meta({ description: 'Of a backup: the run that cancelled it' }),
  unloadedVolumes: z
    .array(z.object({ volume: z.string(), why: z.enum(unloadedReasons) }))
    .optional()
    .meta({ description: 'Of a platform restore: the volumes whose data it didn’t load' }),
  failedSteps: z.array(
    z.object({
      id: z.string(),
      host: z.string(),
      code: z.string(),
      message: z.string().meta({ description: 'The last lines of output, without secrets' }),
      seq: z.number().int().meta({ description: 'Number of the first log line about it; 0: none' }),
      skippable: z.boolean().meta({ description: 'You can continue the run without it' }),
      skipped: z.boolean().meta({ description: 'The run continued without it' }),
    }),
  ),
});

export const logLine = z.object({
  seq: z.number().int(),
  at: time,
  host: z.string(),
  step: z.string(),
  attempt: z.number().int(),
  stream: z.enum(['out', 'engine', 'kubernetes']),
  text: z.string(),
});

export const cluster = z.object({
  api: z.object({
    state: z.enum(['connecting', 'answering', 'away']),
    at: time.nullable(),
    problem: z.string(),
  }),
  nodes: z.array(z.object({ name: z.string(), ready: z.enum(['ready', 'not-ready', 'unknown']) })),
  unreached: z.array(z.object({ host: z.string(), code: z.string(), values })),
  capabilities: z.array(z.object({ id: z.string(), state: z.string() })),
  certificates: z.array(z.object({ kind: z.string(), host: z.string(), endsAt: time })),
});

export const planId = z.object({ planId: z.string() });

const importNotes = z.array(
  z.object({ path: z.string(), line: z.number().int(), value: z.string(), reason: z.string() }),
);
export const importedPlan = planId.extend({
  notCarriedOver: importNotes.meta({ description: 'Skipped settings, rows and addresses' }),
  guesses: importNotes,
  sheet: z.string().optional().meta({ description: 'The workbook’s sheet that was read' }),
  sheets: z.array(z.object({ name: z.string(), hidden: z.boolean() })).optional(),
});

export const newRevision = z.object({ revision: z.number().int() });
export const startedRun = z.object({ runId: z.string(), number: z.number().int() });
export const nothing = z.null();
export const oneTimeToken = z.object({ token: z.string() });
export const preview = z.object({
  runbookSha256: z.string(),
  steps: z.number().int(),
  hosts: z.array(z.string()).meta({ description: 'Hosts that run a step, and the host that the form names' }),
});
