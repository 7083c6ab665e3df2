import type { Pool } from 'pg';
import { FencedError, type RunOwnership, runChannel } from '../worker/fence';
import type { Redactor } from './redact';

/** Maximum time that a line is buffered while the writer is idle. */
const flushEveryMs = 30;
/** Maximum lines per SQL statement. Storing 2,000 takes 30 to 60 ms, which bounds the delay during a burst. */
const largestBatch = 2_000;
/** Number of queued lines at which backpressure starts. */
const highWater = 10_000;
/** Maximum characters per stored line. Longer lines are split, with a continuation marker. */
const longestText = 8 * 1024;
const goesOn = ' ⏎';

export type NewLine = {
  host: string;
  step: string;
  attempt: number;
  stream: 'out' | 'engine' | 'kubernetes';
  text: string;
  /** Milliseconds since the epoch. */
  at: number;
  /** The output byte offset after this line. Set only for output of an `act` script. */
  end?: number;
};

type Entry = NewLine & { texts: string[]; redacted: boolean };

/**
 * Buffers a run's log lines and stores them in order. Each batch is one atomic statement that also assigns sequence
 * numbers, advances offsets, checks the fencing token and notifies readers.
 *
 * The writer fails permanently if it is fenced or a database write fails.
 */
export class LogWriter {
  readonly #held: RunOwnership;
  readonly #redactor: Redactor;
  readonly #onBroken: (error: Error) => void;
  #queue: Entry[] = [];
  #waiting: { resolve: () => void; reject: (error: Error) => void }[] = [];
  #timer: NodeJS.Timeout | null = null;
  #flushing: Promise<void> | null = null;
  #lastFlush = 0;
  /** The error that stopped the writer; null while it is usable. */
  #broken: Error | null = null;

  constructor(held: RunOwnership, redactor: Redactor, onBroken: (error: Error) => void) {
    this.#held = held;
    this.#redactor = redactor;
    this.#onBroken = onBroken;
  }

  /** Queues lines; resolves when there is room for more. Throws FencedError once this driver was replaced. */
  async write(lines: NewLine[]): Promise<void> {
    if (this.#broken) throw this.#broken;
    for (const line of lines) {
      const clean = this.#redactor.line(line.text);
      this.#queue.push({ ...line, texts: cut(clean), redacted: clean !== line.text || clean === '[redacted]' });
    }
    this.#schedule();
    while (this.#queue.length > highWater) await this.#nextFlush();
  }

  /** Resolves when everything queued so far is stored. */
  async flush(): Promise<void> {
    while (this.#queue.length > 0 || this.#flushing) {
      if (this.#broken) throw this.#broken;
      await this.#startFlush();
    }
    if (this.#broken) throw this.#broken;
  }

  /** Discards buffered lines and rejects further writes, for a driver that is stopping. */
  abandon(error: Error): void {
    if (this.#broken) return;
    this.#broken = error;
    this.#queue = [];
    if (this.#timer) clearTimeout(this.#timer);
    for (const waiter of this.#waiting.splice(0)) waiter.reject(error);
  }

  #nextFlush(): Promise<void> {
    if (this.#broken) return Promise.reject(this.#broken);
    return new Promise((resolve, reject) => this.#waiting.push({ resolve, reject }));
  }

  #schedule() {
    if (this.#timer || this.#flushing || this.#queue.length === 0) return;
    const wait = this.#queue.length >= largestBatch ? 0 : Math.max(0, this.#lastFlush + flushEveryMs - Date.now());
    this.#timer = setTimeout(() => {
      this.#timer = null;
      void this.#startFlush();
    }, wait);
  }

  /** Returns the flush in progress, or starts one. Never rejects. */
  #startFlush(): Promise<void> {
    this.#flushing ??= this.#flushOnce().finally(() => {
      this.#lastFlush = Date.now();
      this.#flushing = null;
      if (!this.#broken) for (const waiter of this.#waiting.splice(0)) waiter.resolve();
      this.#schedule();
    });
    return this.#flushing;
  }

  async #flushOnce(): Promise<void> {
    const batch = this.#queue.splice(0, largestBatch);
    if (batch.length === 0) return;
    try {
      await this.#store(batch);
    } catch (error) {
      this.abandon(error instanceof Error ? error : new Error(String(error)));
      this.#onBroken(this.#broken ?? new Error('log writer broken'));
    }
  }

  async #store(batch: Entry[]): Promise<void> {
    const sources = new Map<string, { index: number; line: NewLine }>();
    const moved = new Map<number, { line: NewLine; end: number }>();
    const at: number[] = [];
    const from: number[] = [];
    const texts: string[] = [];
    let redactedLines = 0;
    for (const line of batch) {
      const key = `${line.step}\n${line.attempt}\n${line.host}\n${line.stream}`;
      const source = sources.get(key) ?? { index: sources.size + 1, line };
      sources.set(key, source);
      if (line.end !== undefined) moved.set(source.index, { line, end: line.end });
      if (line.redacted) redactedLines += 1;
      for (const text of line.texts) {
        at.push(line.at);
        from.push(source.index);
        texts.push(text);
      }
    }
    const origins = [...sources.values()].map(({ line }) => line);
    const offsets = [...moved.values()];
    const { rowCount } = await storeLines(this.#held.pool, [
      this.#held.runId,
      this.#held.fence,
      texts.length,
      redactedLines,
      at,
      from,
      texts,
      origins.map((line) => line.host),
      origins.map((line) => line.step),
      origins.map((line) => line.attempt),
      origins.map((line) => line.stream),
      offsets.map(({ line }) => line.step),
      offsets.map(({ line }) => line.attempt),
      offsets.map(({ end }) => end),
      runChannel,
    ]);
    if (rowCount !== 1) throw new FencedError(this.#held.runId, this.#held.fence);
  }
}

/**
 * A single statement, so it is atomic and needs one round trip. Returns no row for a stale fencing token. Source fields
 * are sent once per source, not per line.
 */
function storeLines(pool: Pool, values: unknown[]) {
  return pool.query({
    name: 'slipway-store-lines',
    text: `
      WITH held AS (
        UPDATE run SET version = version + 1, last_seq = last_seq + $3, redacted_lines = redacted_lines + $4
        WHERE id = $1 AND fence = $2 RETURNING last_seq - $3 AS before
      ), stored AS (
        INSERT INTO log_line (run_id, seq, at, host, step, attempt, stream, text)
        SELECT $1, held.before + line.ord, to_timestamp(line.at / 1000.0), ($8::text[])[line.source],
               ($9::text[])[line.source], ($10::int[])[line.source], ($11::text[])[line.source], line.text
        FROM held, unnest($5::float8[], $6::int[], $7::text[]) WITH ORDINALITY AS line(at, source, text, ord)
      ), moved AS (
        UPDATE attempt SET output_offset = output.bytes
        FROM held, unnest($12::text[], $13::int[], $14::bigint[]) AS output(step, attempt, bytes)
        WHERE attempt.run_id = $1 AND attempt.step_id = output.step AND attempt.number = output.attempt
      )
      SELECT pg_notify($15, $1) FROM held`,
    values,
  });
}

function cut(text: string): string[] {
  // PostgreSQL's text can't hold U+0000.
  const clean = text.includes('\0') ? text.replaceAll('\0', '') : text;
  if (clean.length <= longestText) return [clean];
  const pieces: string[] = [];
  for (let from = 0; from < clean.length; from += longestText) {
    const piece = clean.slice(from, from + longestText);
    pieces.push(from + longestText < clean.length ? piece + goesOn : piece);
  }
  return pieces;
}
