import type { Installed } from '@/lib/cluster/installed';
import type { Plan } from '@/lib/plan/schema';
import type { RunState } from '@/lib/runs/view';

/** Details of the install run that created the cluster. */
export type InstalledCluster = {
  runId: string;
  number: number;
  /** The run's state. Anything but `succeeded` means that the install is unfinished. */
  state: RunState;
  /** The plan as it was installed, and its revision. */
  plan: Plan;
  revision: number;
  /** The revision whose versions an etcd restore brought back. */
  restoredRevision?: number;
  releases: Installed['releases'];
  /** Number of the run that later uninstalled Rainbond, if any. */
  uninstalledBy: number | null;
  /** Start time, in milliseconds since the epoch. */
  startedAt: number;
  /** End time, or null while the run is in progress. */
  finishedAt: number | null;
  /** URL of the Rainbond console, if there is one. */
  consoleUrl: string | null;
};
