import type { ActionResult } from '@/lib/auth/action';
import type { ColumnChoices } from '@/lib/plan/import/columns';
import type { PlanRequest } from '@/lib/plan/plan-request';
import type { Plan } from '@/lib/plan/schema';
import type { ImportChoice } from '@/lib/store/seal-imported';
import type { StoredReport } from '@/lib/watch/reports';

export type RowHealth = Pick<StoredReport, 'state' | 'whole' | 'problems' | 'next' | 'operation' | 'checkedAt'> & {
  mutedUntil: number | null;
};

export type PlanRowData = {
  id: string;
  revision: number;
  plan: Plan;
  /** Time of the last change, in milliseconds since the epoch. */
  changedAt: number;
  changedBy: string;
  findings: { block: number; warn: number; info: number };
  /** Days until the cluster's certificates expire; null without a cluster. */
  certificateDays: number | null;
  /** Number of the plan's etcd snapshots and MySQL backups. */
  snapshots: number;
  /** Cluster health. Undefined if the plan has no cluster. */
  health?: RowHealth | undefined;
  lastRun: { id: string; number: number; state: string; at: number } | null;
};

export type PlansActions = {
  create: (input: PlanRequest) => Promise<ActionResult<{ planId: string }>>;
  /** Sends the raw text. The server parses it again and doesn't rely on the browser's preview. */
  importPlan: (input: {
    text: string;
    filename: string;
    name: string;
    choices: ImportChoice[];
    columns?: ColumnChoices;
    rainbond: boolean;
  }) => Promise<ActionResult<{ planId: string }>>;
  duplicate: (input: { planId: string }) => Promise<ActionResult<{ planId: string }>>;
  remove: (input: { planId: string; typedName: string }) => Promise<ActionResult<null>>;
};

/** Matches the plan's name, or a host's name or address. */
export function matchesSearch({ plan }: PlanRowData, search: string): boolean {
  const wanted = search.trim().toLowerCase();
  const texts = [plan.name, ...plan.hosts.flatMap((host) => [host.name, host.address])];
  return wanted === '' || texts.some((text) => text.toLowerCase().includes(wanted));
}
