import type { SavedPart } from '@/lib/recovery/manifest';

export type CommandOptions = {
  seconds?: number;
  input?: string;
  /** Don't retry the command after a lost connection. */
  once?: true;
  /** Run the command even after cancellation. */
  cleanup?: true;
};

/**
 * The interface that volume backups use to access hosts. Commands can call the transfer's bash functions. Methods
 * return the command's output or throw VolumeFailure.
 */
export type VolumeHosts = {
  /** Runs a command on a control plane. */
  cluster(command: string, options?: CommandOptions): Promise<string>;
  node(host: string, command: string, options?: CommandOptions): Promise<string>;
  /** Runs a command that calls `save_folder`. The result becomes part of the backup only once it is recorded. */
  save(
    host: string,
    part: string,
    command: string,
    options: { parent?: string; signal: AbortSignal },
  ): Promise<SavedPart>;
  record(part: string, saved: SavedPart): Promise<void>;
  say(text: string): Promise<void>;
  /** Rejects when the run is cancelled or the signal aborts. */
  sleep(seconds: number, signal?: AbortSignal): Promise<void>;
};

export type Fallback = NonNullable<SavedPart['fallback']>;

/** An error that affects only one volume or backup method. Never used for a cancellation or lost connection. */
export class VolumeFailure extends Error {
  readonly fallback: Fallback | undefined;

  constructor(message: string, fallback?: Fallback) {
    super(message);
    this.fallback = fallback;
  }
}

/** A `catch` handler that returns a VolumeFailure and rethrows any other error. */
export function volumeFailure(error: unknown): VolumeFailure {
  if (error instanceof VolumeFailure) return error;
  throw error;
}

export const getJson = async <T>(hosts: VolumeHosts, what: string): Promise<T> =>
  JSON.parse(await hosts.cluster(`kubectl get ${what} -o json`));

/** Like Promise.all, but waits for all promises to settle before rejecting, so cleanup can't race with the work. */
export async function allFinished<T>(work: Promise<T>[]): Promise<T[]> {
  await Promise.allSettled(work);
  return Promise.all(work);
}
