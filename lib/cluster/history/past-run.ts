import type { Runbook } from '@/lib/runbook/runbook';
import type { RunState } from '@/lib/runs/view';
import { kindsThatLeave } from '@/lib/store/run-kinds';

/** A run that may have changed the cluster. Times are in milliseconds since the epoch. */
export type PastRun = {
  id: string;
  planId: string;
  number: number;
  kind: string;
  state: RunState;
  revision: number;
  /** The stored plan of an install or upgrade; null for other runs. */
  document: unknown;
  runbook: Partial<Omit<Runbook, 'steps'>>;
  /** `acted`: the step began to change its host. */
  attempts: { action: string; host: string; state: string; acted: boolean }[];
  hasKubeconfig: boolean;
  /** Whether a host removal also cleaned the host up. */
  cleansHost: boolean;
  /** The Kubernetes version that the control plane ran after an etcd restore; null if unrecorded. */
  restoredOn: string | null;
  startedAt: number;
  lastStepAt: number | null;
  finishedAt: number | null;
};

export const isInstall = ({ kind }: PastRun): boolean => kindsThatLeave.cluster.includes(kind);

export const succeededWith = ({ kind, state }: PastRun, result: keyof typeof kindsThatLeave): boolean =>
  state === 'succeeded' && kindsThatLeave[result].includes(kind);

export const isDone = ({ state }: { state: string }): boolean => state === 'succeeded' || state === 'satisfied';

/** Whether the run succeeded, or at least completed one of these steps. */
export const reached = (run: PastRun, actions: string[]): boolean =>
  run.state === 'succeeded' || run.attempts.some((each) => actions.includes(each.action) && isDone(each));

/** From when etcd snapshots contain all of a run's changes. A Longhorn upgrade takes such a snapshot as its last step. */
export const changedEtcdUntil = ({ attempts, lastStepAt, finishedAt }: PastRun): number =>
  (attempts.some(({ action }) => action === 'longhorn-etcd-snapshot') ? lastStepAt : finishedAt) ??
  Number.POSITIVE_INFINITY;

/** The runs after the last successful one with this result. */
export const runsSince = (runs: PastRun[], result: keyof typeof kindsThatLeave): PastRun[] =>
  runs.slice(runs.findLastIndex((run) => succeededWith(run, result)) + 1);
