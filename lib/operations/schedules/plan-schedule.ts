import { z } from 'zod';
import { type ActionError, ActionFailure } from '@/lib/auth/action-failure';
import { HostError } from '@/lib/hosts/error';
import { reportUnexpected } from '@/lib/log/log';
import { queue } from '@/lib/runs/worker/queue';
import { databaseUrl } from '@/lib/store/database-url';
import { db } from '@/lib/store/db';
import { pool } from '@/lib/store/pool';
import { asActionFailure } from '../refusal';

const jobSchema = z.object({
  planId: z.string(),
  /** ID of the user who enabled the schedule. Its runs are attributed to that user. */
  by: z.string(),
  /** When the schedule was enabled, in milliseconds since the epoch. */
  since: z.number(),
  settings: z.unknown(),
  /** Whether `hurry` queued the job outside its schedule. */
  hurried: z.boolean().optional(),
});
type Job = z.output<typeof jobSchema>;

export type Scheduled<S> = Omit<Job, 'settings'> & { settings: S };

/** Why the last attempt failed. The job will be retried. */
export type ScheduleFailure = { at: number; problem: ActionError };

/** Error codes of a busy cluster. The job waits for the other run and reports no failure. */
const busy = new Set(['cluster-busy', 'preflight-running']);

type Options<S, R> = {
  /** Name of the schedule's job queue. */
  name: string;
  settings: z.ZodType<S>;
  due: (settings: S) => { cron: string; zone: string };
  /**
   * Retry count and delay for a failed job, which afterwards waits until it is next due. Defaults to every five minutes
   * for six hours, because another run may be active.
   */
  retries?: { limit: number; seconds: number };
  deadlineSeconds?: number;
  /** How many days to retain job results. */
  knownDays?: number;
  /** Runs the scheduled task. Its return value is stored for display. */
  work: (scheduled: Scheduled<S>) => Promise<R>;
};

/**
 * A scheduled task for a plan. The schedule and last result are stored in the database, so after a restart Slipway
 * continues it and runs a missed job once.
 */
export class PlanSchedule<S, R extends object | undefined = undefined> {
  readonly #options: Options<S, R>;

  constructor(options: Options<S, R>) {
    this.#options = options;
  }

  async #queue() {
    const { name, retries = { limit: 72, seconds: 300 }, deadlineSeconds = 600, knownDays = 60 } = this.#options;
    const jobs = await boss();
    await jobs.createQueue(name, {
      retryLimit: retries.limit,
      retryDelay: retries.seconds,
      expireInSeconds: deadlineSeconds,
      notify: true,
      // The last error and result are read from finished jobs.
      deleteAfterSeconds: knownDays * 24 * 60 * 60,
    });
    return jobs;
  }

  /** Starts a worker that runs due jobs until stopped. */
  async start(): Promise<{ stop: () => Promise<void> }> {
    const { name } = this.#options;
    const jobs = await this.#queue();
    await jobs.work<Job>(name, { batchSize: 1, pollingIntervalSeconds: 5 }, async ([job]) => job && this.#do(job.data));
    return { stop: () => jobs.offWork(name, { wait: false }) };
  }

  async #do({ planId, by, hurried }: Job): Promise<R | undefined> {
    const { rowCount } = await pool().query('SELECT 1 FROM plan WHERE id = $1', [planId]);
    if (rowCount === 0) {
      await this.save(planId, null, { id: by });
      return undefined;
    }
    // Reread the schedule: it may have been disabled or changed since the job was queued.
    const scheduled = await this.read(planId);
    if (!scheduled) return undefined;
    try {
      return await this.#options.work({ ...scheduled, hurried });
    } catch (error) {
      const problem = problemOf(error);
      throw Object.assign(new Error(problem.code), { problem });
    }
  }

  /** Null if the schedule is disabled. */
  async read(planId: string): Promise<Scheduled<S> | null> {
    return readScheduleSettings(this.#options, planId);
  }

  /** @param settings null disables the schedule. */
  async save(planId: string, settings: S | null, user: { id: string }): Promise<void> {
    const { name, due } = this.#options;
    if (settings) {
      const { cron, zone } = due(settings);
      const data: Job = { planId, by: user.id, since: Date.now(), settings };
      await (await this.#queue()).schedule(name, cron, data, { key: planId, tz: zone, missed: 'once' });
    } else await (await boss()).unschedule(name, planId);
    await db().pausedSchedule.deleteMany({ where: { planId, name } });
  }

  #paused(planId: string) {
    return db().pausedSchedule.findFirst({ where: { planId, name: this.#options.name } });
  }

  /** Reports a schedule paused by a restore, so monitoring doesn't mistake it for disabled. */
  async pauseTrouble(planId: string): Promise<ScheduleFailure | null> {
    return (await this.#paused(planId)) && { at: Date.now(), problem: { code: 'schedule-paused' } };
  }

  /** Resumes a paused schedule. Returns false if it wasn't paused. */
  async resume(planId: string, user: { id: string }): Promise<boolean> {
    const paused = await this.#paused(planId);
    if (paused) await this.save(planId, this.#options.settings.parse(paused.settings), user);
    return paused !== null;
  }

  /** The result of the last successful job, or null. */
  async result({ planId, since }: Pick<Job, 'planId' | 'since'>): Promise<{ at: number; of: R } | null> {
    const { rows } = await pool().query<{ at: number; of: R }>(
      `SELECT (extract(epoch FROM completed_on) * 1000)::float8 AS at, output AS of
       FROM pgboss.job WHERE name = $1 AND data ->> 'planId' = $2 AND state = 'completed' AND output IS NOT NULL
         AND started_on >= to_timestamp($3 / 1000.0)
       ORDER BY completed_on DESC LIMIT 1`,
      [this.#options.name, planId, since],
    );
    return rows[0] ?? null;
  }

  /** Queues an additional job immediately. */
  async hurry(planId: string): Promise<void> {
    const scheduled = await this.read(planId);
    if (scheduled) await (await boss()).send(this.#options.name, { ...scheduled, hurried: true });
  }

  /** The last job's error; null if it succeeded or is only waiting for another run. */
  async trouble({ planId, since }: Pick<Job, 'planId' | 'since'>): Promise<ScheduleFailure | null> {
    const { rows } = await pool().query<{ state: string; at: number; problem: ActionError | null }>(
      `SELECT state::text, (extract(epoch FROM coalesce(completed_on, started_on)) * 1000)::float8 AS at, output -> 'problem' AS problem
       FROM pgboss.job WHERE name = $1 AND data ->> 'planId' = $2 AND started_on >= to_timestamp($3 / 1000.0)
       ORDER BY started_on DESC LIMIT 1`,
      [this.#options.name, planId, since],
    );
    const [last] = rows;
    if (!last?.problem || last.state === 'completed') return null;
    return busy.has(last.problem.code) && last.state !== 'failed' ? null : { at: last.at, problem: last.problem };
  }
}

/** Reads a schedule's settings. Used by the scheduled operation itself, to avoid a circular import. */
export async function readScheduleSettings<S>(
  options: Pick<Options<S, unknown>, 'name' | 'settings'>,
  planId: string,
): Promise<Scheduled<S> | null> {
  const found = await (await boss()).getSchedule(options.name, planId);
  const job = jobSchema.safeParse(found?.data);
  const settings = options.settings.safeParse(job.data?.settings);
  return job.success && settings.success ? { ...job.data, settings: settings.data } : null;
}

const boss = () => queue(databaseUrl());

/** Converts an error to a message code for the UI. */
function problemOf(error: unknown): ActionError {
  if (error instanceof HostError) return { code: `errors.${error.code}`, values: error.values };
  const failure = asActionFailure(error);
  if (failure instanceof ActionFailure) return { code: failure.code, values: failure.values };
  return { code: 'unexpected', values: { id: reportUnexpected('schedule', error) } };
}
