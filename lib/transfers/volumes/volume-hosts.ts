import type { SavedPart } from '@/lib/recovery/manifest';

export type CommandOptions = {
  seconds?: number;
  input?: string;
  /** Stops the command early. */
  signal?: AbortSignal;
  /** Don't retry the command after a lost connection. */
  once?: true;
  /** Run the command even after cancellation. */
  cleanup?: true;
};

/** Which files a save may skip because their times are unchanged. By default it reads all. */
export type Reuse = {
  /** The snapshot of an earlier pass of this backup. */
  parent?: string;
  /** Compare with the previous backup's live copy. Never for a copy that must be consistent. */
  incremental?: boolean;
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
  save(host: string, part: string, command: string, options: Reuse & { signal: AbortSignal }): Promise<SavedPart>;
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

/** Together they outlast an etcd election or an API server's restart. */
const retrySeconds = [1, 2, 4, 8, 15, 30, 30];

/** Runs a command that only reads the cluster, and repeats it if the request fails. */
export async function query(hosts: VolumeHosts, command: string): Promise<string> {
  for (const seconds of retrySeconds) {
    const result = await hosts.cluster(command).catch(volumeFailure);
    if (typeof result === 'string') return result;
    if (result.message.includes('(NotFound)')) throw result;
    await hosts.sleep(seconds);
  }
  return hosts.cluster(command);
}

export const getJson = async <T>(hosts: VolumeHosts, what: string): Promise<T> =>
  JSON.parse(await query(hosts, `kubectl get ${what} -o json`));

/** Like Promise.all, but waits for all promises to settle before rejecting, so cleanup can't race with the work. */
export async function allFinished<T>(work: Promise<T>[]): Promise<T[]> {
  await Promise.allSettled(work);
  return Promise.all(work);
}
