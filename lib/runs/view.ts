import type { RainbondState } from '@/lib/kubernetes/rainbond/state';
import type { TransientCause } from '@/lib/runbook/transient-failure';
import type { SourceError } from './ports/downloads-port';

/** A compact representation of a run for the UI. `version` increases with every change. */
export const runStates = ['queued', 'running', 'succeeded', 'failed', 'cancelled'] as const;
export type RunState = (typeof runStates)[number];

export type AttemptState =
  | 'waiting' // Dependencies are unfinished, or no slot is free.
  | 'observing'
  | 'uploading'
  | 'acting'
  | 'verifying'
  | 'satisfied' // `observe` found the step up to date.
  | 'succeeded'
  | 'failed'
  | 'cancelled';

export type StepError = {
  /** Which stage failed. `engine`: Slipway itself; `connection`: SSH, with a HostError code in `code`. */
  part: 'observe' | 'download' | 'upload' | 'act' | 'transfer' | 'verify' | 'output' | 'connection' | 'engine';
  /** exit, deadline, could-not-ask, or a HostError's code (unreachable, host-key-changed, no-space, …). */
  code: string;
  exitCode: number | null;
  /** The command of the script that failed, as bash reported it; '' when unknown. */
  command: string;
  /** 1-based line of the script; 0 when unknown. */
  line: number;
  /** Last lines of output, redacted. */
  message: string;
  /** For a download: the sources that failed. */
  sources?: SourceError[];
  /** Set if the failure was transient and the engine retried automatically. */
  retried?: TransientCause;
  /** A user continued the run without this step. */
  skipped?: true;
  /** The unreachable host of an optional step or a step with fallback hosts. */
  host?: string;
  /** Sequence number of the failed stage's first log line, used for links; 0 if there is none. */
  seq: number;
};

export type AttemptView = {
  number: number;
  state: AttemptState;
  startedAt: number | null;
  finishedAt: number | null;
  /** When the `act` script started; null if it hasn't started or was skipped. */
  actStartedAt: number | null;
  uploadedBytes: number;
  error: StepError | null;
};

/** How many throttled steps run at once. */
export const maxConcurrentThrottledSteps = 2;

export type StepView = {
  id: string;
  action: string;
  phase: string;
  host: string;
  title: { key: string; values: Record<string, string> };
  needs: string[];
  /** The run continues if this step fails. */
  spared?: true;
  throttled?: true;
  /** The step failed, and a user can skip it. */
  skippable?: true;
  /** The step failed, but the run continues because the step is optional or a user skipped it. */
  skipped?: true;
  uploadBytes: number;
  estimateSeconds: number;
  state: AttemptState;
  /** All attempts, oldest first; the last one is current. Empty while waiting for the first. */
  attempts: AttemptView[];
};

type NodeView = { name: string; ready: 'ready' | 'not-ready' | 'unknown' };

export type RunView = {
  id: string;
  number: number;
  planId: string;
  planName: string;
  /** The operation: `lib/operations/<kind>`. */
  kind: string;
  version: number;
  state: RunState;
  createdAt: number;
  startedAt: number | null;
  finishedAt: number | null;
  createdBy: string;
  cancelRequested: boolean;
  /** For a backup: the number of the run that cancelled it. */
  interruptedBy?: number | null;
  lastSeq: number;
  redactedLines: number;
  hosts: { name: string; address: string; roles: string[] }[];
  phases: { id: string }[];
  steps: StepView[];
  /** State from the Kubernetes API; null before its first response. If `watching` is false, the data is stale. */
  cluster: {
    watching: boolean;
    nodes: NodeView[];
    podsReady: number;
    pods: number;
    /** Null if Rainbond has no resources yet, or the run doesn't watch it. */
    rainbond: RainbondState | null;
  } | null;
  /** The run doesn't watch the Kubernetes API, so a null `cluster` doesn't indicate a problem. */
  unwatched?: true;
  /** The admin kubeconfig can be downloaded. */
  hasKubeconfig: boolean;
};
