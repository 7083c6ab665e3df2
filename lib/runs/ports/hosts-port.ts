import type { Duplex, Readable } from 'node:stream';
import type { RenderedStep } from '@/lib/runbook/render';
import type { Upload } from '@/lib/runbook/runbook';

/** The engine's interface to hosts. Implemented by `ssh-hosts.ts` using `lib/hosts`, and by `testing/fake-hosts.ts`. */

/** Identifies one attempt of a step on its host. */
export type ActRef = { runId: string; stepId: string; attempt: number };

export type ActStart = {
  /** Fencing token. A host that has seen a higher one for this cluster refuses with code `fenced`. */
  fence: number;
  /** The plan ID, which scopes the fencing token. */
  cluster: string;
  files: RenderedStep['files'];
  script: string;
  deadlineSeconds: number;
};

export type ActScriptResult =
  | {
      kind: 'exited';
      exitCode: number;
      bytes: number;
      failed: { command: string; line: number; exitCode: number } | null;
    }
  | { kind: 'deadline'; bytes: number }
  | { kind: 'killed'; signal: string; bytes: number }
  /** The host has no record of the script, because it rebooted or was cleaned up. */
  | { kind: 'vanished'; bytes: number };

export type ScriptEnd = { kind: 'exited'; exitCode: number; stdout: string; stderr: string } | { kind: 'deadline' };

/**
 * Enables bash strict mode, as for `act` scripts and exported runbooks. Otherwise only the last command's status
 * counts.
 */
export const withStrictMode = (script: string): string => `set -Eeuo pipefail\n${script}`;

export type RunHosts = {
  /** Why the host belongs to another cluster; null when this run may change it. */
  foreignOwner(host: string, signal: AbortSignal): Promise<string | null>;
  /**
   * Runs a script until it exits or the connection is lost. `onOutput` receives stdout and stderr. `strict` enables
   * bash strict mode.
   */
  script(
    host: string,
    script: string,
    options: { deadlineMs: number; signal: AbortSignal; onOutput?: (chunk: Buffer) => void; strict?: true },
  ): Promise<ScriptEnd>;
  /** Runs a script and streams its output. The next chunk is read only after `onData` resolves. */
  read(
    host: string,
    script: string,
    options: { deadlineMs: number; signal: AbortSignal; onData: (chunk: Buffer) => Promise<void>; stdin?: Readable },
  ): Promise<ScriptEnd>;
  /**
   * Uploads bundle files, skipping those already on the host with the right checksum. `onFile` reports the current file
   * for error messages; `onProgress` reports total bytes.
   */
  upload(
    host: string,
    uploads: Upload[],
    options: {
      folder: string;
      onFile: (upload: Upload) => void;
      onProgress: (bytes: number) => void;
      signal: AbortSignal;
    },
  ): Promise<void>;
  /** Starts an `act` script. Idempotent: the same `ref` is never started twice. */
  startAct(host: string, ref: ActRef, start: ActStart, signal: AbortSignal): Promise<'started' | 'already-started'>;
  /** Streams output from `fromByte`. The next chunk is read only after `onData` resolves. */
  followAct(
    host: string,
    ref: ActRef,
    options: { fromByte: number; onData: (chunk: Buffer) => Promise<void>; signal: AbortSignal },
  ): Promise<ActScriptResult>;
  stopAct(host: string, ref: ActRef, by: { fence: number; cluster: string }, signal: AbortSignal): Promise<void>;
  /** Removes what this run left in the host's runtime folder. */
  clean(host: string, runId: string, signal: AbortSignal): Promise<void>;
  /** Opens a TCP tunnel through the host. */
  forward(host: string, address: string, port: number): Promise<Duplex>;
  close(): Promise<void>;
};

export type OpenHosts = (run: { id: string; planId: string; planRevision: number }) => Promise<RunHosts>;

/** An error from a host or its connection. Branch on `code` and `retryable`, never on the message. */
export class HostFailure extends Error {
  readonly code: string;
  /** Whether the error may be temporary, such as a dropped connection or a booting host. */
  readonly retryable: boolean;
  /** Set once the engine has given up on the host. */
  host?: string;

  constructor(code: string, retryable: boolean, message: string, cause?: unknown) {
    super(message, { cause });
    this.name = 'HostFailure';
    this.code = code;
    this.retryable = retryable;
  }
}
