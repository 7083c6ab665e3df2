import type { ActionResult } from '@/lib/auth/action';
import type { TimeOfDay } from '@/lib/backups/schedule';
import type { ScheduledOperation } from '@/lib/operations/schedules/names';
import type { CopyDestination } from '@/lib/operations/snapshots/copies/place';
import type { SnapshotSchedule } from '@/lib/operations/snapshots/schedule';
import type { BackupDataKind } from '@/lib/runbook/kept-data';

/** Server actions for snapshot copies. */
export type CopyActions = {
  saveCopies: (input: { planId: string; place: CopyDestination | null }) => Promise<ActionResult<null>>;
  tryCopies: (input: { planId: string; place: CopyDestination }) => Promise<ActionResult<null>>;
  copyNow: (input: { planId: string }) => Promise<ActionResult<null>>;
};

/** Server actions that the route passes to the cluster pages. */
export type ClusterActions = {
  startPreflight: (input: { planId: string }) => Promise<ActionResult<{ reportId: string }>>;
  removeSnapshot: (input: { planId: string; id: string }) => Promise<ActionResult<null>>;
  scheduleSnapshots: (input: {
    planId: string;
    of?: BackupDataKind;
    schedule: SnapshotSchedule | null;
  }) => Promise<ActionResult<null>>;
  scheduleOperation: (input: {
    planId: string;
    operation: ScheduledOperation;
    schedule: TimeOfDay | null;
  }) => Promise<ActionResult<null>>;
};

/** The user's permissions on the cluster pages. */
export type ClusterRights = {
  kubeconfig: boolean;
  /** Whether `kubeconfig` extends to credentials that can't be revoked. */
  admin?: boolean;
  check: boolean;
  start: boolean;
};
