import type { Pool } from 'pg';
import type { PredictedLoss, Runbook } from '@/lib/runbook/runbook';
import type { ClusterSink } from './ports/cluster-port';
import type { RunDownloads } from './ports/downloads-port';
import type { OpenHosts, RunHosts } from './ports/hosts-port';
import type { StepContext } from './steps/step-context';

/** The engine's dependencies, injected so that tests can replace them. */
export type Engine = {
  pool: Pool;
  seal: (text: string) => string;
  unseal: (sealed: string) => string;
  openHosts: OpenHosts;
  downloads: RunDownloads;
  /** Moves the data of a step that has a `transfer`. Called again after an interruption. @throws StepFailure */
  transfer: (context: StepContext) => Promise<void>;
  watchCluster: (options: {
    kubeconfig: string;
    runbook: Runbook;
    hosts: RunHosts;
    sink: ClusterSink;
    signal: AbortSignal;
  }) => Promise<void>;
  /** Computes an output that has `predicts`; null if the cluster can't be read. */
  predict?: (planId: string, loss: PredictedLoss) => Promise<string | null>;
  limits: EngineLimits;
};

/** The dependencies needed to create a run. */
export type RunStore = Pick<Engine, 'pool' | 'seal' | 'unseal'>;

export type EngineLimits = {
  stepsPerHost: number;
  /** Kept low because uploads share one uplink, and less urgent files would slow down urgent ones. */
  uploadsAtOnce: number;
  /** Concurrent download steps. Each downloads several files at a time. */
  downloadsAtOnce: number;
  /** How long a host may be unreachable before its steps fail. */
  patienceMs: number;
  /** Replaces `patienceMs` if the run can continue without the host. */
  briefPatienceMs: number;
  /** Initial and maximum delay between attempts to reconnect to a host. */
  retryMs: { first: number; longest: number };
  /** Delay before retrying an `observe` script that could not determine the state. */
  observeRetryMs: number;
  /** Delay before each automatic retry of a transient failure. The array's length limits the retries. */
  transientPausesMs: number[];
};

export const defaultLimits: EngineLimits = {
  stepsPerHost: 4,
  uploadsAtOnce: 2,
  downloadsAtOnce: 2,
  patienceMs: 10 * 60_000,
  briefPatienceMs: 30_000,
  retryMs: { first: 500, longest: 5_000 },
  observeRetryMs: 3_000,
  // The total exceeds the time for which a hung API server keeps the virtual IP.
  transientPausesMs: [2_000, 8_000, 20_000],
};
