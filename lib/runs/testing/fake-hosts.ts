import { Duplex } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Upload } from '@/lib/runbook/runbook';
import {
  type ActRef,
  type ActScriptResult,
  type ActStart,
  HostFailure,
  type RunHosts,
  type ScriptEnd,
} from '../ports/hosts-port';

/** A mock host's response to a script. Scripts are identified by their text. */
export type ScriptBehaviour = {
  exitCode?: number;
  stdout?: string;
  /** Runs before the script exits. Return a promise to delay the exit. */
  before?: () => void | Promise<void>;
  /** Simulates a timeout. */
  deadline?: boolean;
};
export type ActBehaviour = {
  exitCode?: number;
  output?: string;
  failed?: { command: string; line: number };
  /** The `act` script exits when this promise resolves. */
  until?: Promise<void>;
  deadline?: boolean;
};

type Act = { output: Buffer; end: ActScriptResult | null; start: ActStart; changed: Set<() => void> };
export type Point = 'script' | 'upload' | 'start' | 'started' | 'follow' | 'data' | 'end' | 'stop' | 'clean';

/**
 * In-memory hosts that outlive any driver: a started `act` script continues even if nothing reads its output. They
 * count executions and reject stale fencing tokens. The `on` hook lets a test delay, fail or hang any host call.
 */
export class FakeHosts {
  readonly scripts = new Map<string, ScriptBehaviour | ((count: number) => ScriptBehaviour)>();
  /** Output of scripts that Slipway streams with `read`. */
  readonly contents = new Map<string, Buffer>();
  readonly behaviours = new Map<string, ActBehaviour>();
  readonly acts = new Map<string, Act>();
  /** Number of times each `act` script ran, by step ID. */
  readonly ran = new Map<string, number>();
  readonly scriptRuns = new Map<string, number>();
  /** Scripts that were run in strict mode. */
  readonly strict = new Set<string>();
  readonly uploads: { host: string; artifact: string }[] = [];
  readonly cleaned: string[] = [];
  readonly stopped: string[] = [];
  /** Steps whose `act` script has completed. Determines the default `observe` and `verify` results. */
  readonly done = new Set<string>();
  readonly away = new Set<string>();
  /** Hosts of another cluster, with the output of their ownership check. */
  readonly foreign = new Map<string, string>();
  readonly #fences = new Map<string, number>();
  on: (point: Point, host: string, what: string) => void | Promise<void> = () => {};
  /** Peak number of concurrent `act` scripts on one host. */
  mostAtOnce = 0;

  /** One driver's view of the hosts. */
  open(): RunHosts {
    const meet = async (point: Point, host: string, what: string, signal?: AbortSignal) => {
      signal?.throwIfAborted();
      await this.on(point, host, what);
      signal?.throwIfAborted();
      if (this.away.has(host)) throw new HostFailure('unreachable', true, `${host} is away`);
    };
    return {
      foreignOwner: async (host) => this.foreign.get(host) ?? null,
      script: async (host, script, { signal, onOutput, strict }): Promise<ScriptEnd> => {
        if (strict) this.strict.add(script);
        await meet('script', host, script, signal);
        const count = (this.scriptRuns.get(script) ?? 0) + 1;
        this.scriptRuns.set(script, count);
        const known = this.scripts.get(script);
        const behaviour = (typeof known === 'function' ? known(count) : known) ?? this.#byDefault(script);
        await behaviour.before?.();
        await meet('script', host, `${script} ending`, signal);
        if (behaviour.deadline) return { kind: 'deadline' };
        const stdout = behaviour.stdout ?? '';
        if (stdout) onOutput?.(Buffer.from(stdout));
        return { kind: 'exited', exitCode: behaviour.exitCode ?? 0, stdout, stderr: '' };
      },
      read: async (host, script, { signal, onData }): Promise<ScriptEnd> => {
        await meet('script', host, script, signal);
        const count = (this.scriptRuns.get(script) ?? 0) + 1;
        this.scriptRuns.set(script, count);
        const content = this.contents.get(script) ?? Buffer.alloc(0);
        for (let at = 0; at < content.length; at += 16_381) {
          await onData(Buffer.from(content.subarray(at, at + 16_381)));
          await meet('data', host, script, signal);
        }
        return { kind: 'exited', exitCode: 0, stdout: '', stderr: '' };
      },
      upload: async (host, uploads: Upload[], { onFile, onProgress, signal }) => {
        let bytes = 0;
        for (const upload of uploads) {
          onFile(upload);
          await meet('upload', host, upload.artifact, signal);
          bytes += upload.sizeBytes;
          onProgress(bytes);
          this.uploads.push({ host, artifact: upload.artifact });
        }
      },
      startAct: async (host, ref, start, signal) => {
        await meet('start', host, ref.stepId, signal);
        const fenceKey = `${host} ${start.cluster}`;
        if (start.fence < (this.#fences.get(fenceKey) ?? 0)) throw new HostFailure('fenced', false, 'fence is old');
        this.#fences.set(fenceKey, start.fence);
        const known = this.acts.has(keyOf(ref));
        if (!known) this.#begin(ref, start);
        await meet('started', host, ref.stepId, signal);
        return known ? 'already-started' : 'started';
      },
      followAct: (host, ref, options) => this.#follow(host, ref, options, meet),
      stopAct: async (host, ref, _by, signal) => {
        await meet('stop', host, ref.stepId, signal);
        this.stopped.push(ref.stepId);
        const act = this.acts.get(keyOf(ref));
        if (act && !act.end) this.#end(act, { kind: 'killed', signal: 'TERM', bytes: act.output.length });
      },
      clean: async (host, runId, signal) => {
        await meet('clean', host, runId, signal);
        this.cleaned.push(host);
      },
      forward: async () => new Duplex({ read() {}, write: (_chunk, _encoding, done) => done() }),
      close: async () => {},
    };
  }

  /** Simulates a reboot, which loses all records of `act` scripts. */
  reboot(): void {
    for (const act of this.acts.values()) this.#end(act, { kind: 'vanished', bytes: act.output.length });
    this.acts.clear();
  }

  print(ref: ActRef, text: string): void {
    const act = this.acts.get(keyOf(ref));
    if (!act) throw new Error(`no act ${keyOf(ref)}`);
    act.output = Buffer.concat([act.output, Buffer.from(text)]);
    for (const changed of act.changed) changed();
  }

  #byDefault(script: string): ScriptBehaviour {
    const [kind, step] = script.split(' ');
    if (kind === 'observe') return { exitCode: this.done.has(step ?? '') ? 0 : 1 };
    if (kind === 'verify') return { exitCode: this.done.has(step ?? '') ? 0 : 1 };
    return { exitCode: 0 };
  }

  #begin(ref: ActRef, start: ActStart) {
    const behaviour = this.behaviours.get(ref.stepId) ?? {};
    const act: Act = { output: Buffer.from(behaviour.output ?? ''), end: null, start, changed: new Set() };
    this.acts.set(keyOf(ref), act);
    this.ran.set(ref.stepId, (this.ran.get(ref.stepId) ?? 0) + 1);
    const running = [...this.acts.values()].filter((each) => !each.end).length;
    this.mostAtOnce = Math.max(this.mostAtOnce, running);
    void (behaviour.until ?? sleep(1)).then(() => {
      if (act.end) return;
      const exitCode = behaviour.exitCode ?? 0;
      if (exitCode === 0 && !behaviour.deadline) this.done.add(ref.stepId);
      const bytes = act.output.length;
      const failed = behaviour.failed ? { ...behaviour.failed, exitCode } : null;
      this.#end(act, behaviour.deadline ? { kind: 'deadline', bytes } : { kind: 'exited', exitCode, bytes, failed });
    });
  }

  #end(act: Act, end: ActScriptResult) {
    act.end = end;
    for (const changed of act.changed) changed();
  }

  async #follow(
    host: string,
    ref: ActRef,
    { fromByte, onData, signal }: Parameters<RunHosts['followAct']>[2],
    meet: (point: Point, host: string, what: string, signal?: AbortSignal) => Promise<void>,
  ): Promise<ActScriptResult> {
    await meet('follow', host, ref.stepId, signal);
    const act = this.acts.get(keyOf(ref));
    if (!act) return { kind: 'vanished', bytes: fromByte };
    for (let at = fromByte; ; ) {
      signal.throwIfAborted();
      if (at < act.output.length) {
        // An odd chunk size splits lines and multi-byte characters.
        const chunk = act.output.subarray(at, at + 16_381);
        await onData(Buffer.from(chunk));
        at += chunk.length;
        await meet('data', host, ref.stepId, signal);
        continue;
      }
      if (act.end) {
        await meet('end', host, ref.stepId, signal);
        return act.end;
      }
      await new Promise<void>((resolve, reject) => {
        const changed = () => {
          act.changed.delete(changed);
          signal.removeEventListener('abort', aborted);
          resolve();
        };
        const aborted = () => {
          act.changed.delete(changed);
          reject(signal.reason);
        };
        act.changed.add(changed);
        signal.addEventListener('abort', aborted, { once: true });
      });
    }
  }
}

const keyOf = (ref: ActRef) => `${ref.runId}/${ref.stepId}/${ref.attempt}`;
