import type { CapabilityId } from '@/lib/plan/availability/requirement';
import type { CapabilityStatus } from '../view';

/** Message keys: `health.problems.<kind>.title` and `.cause`. */
export const problemKinds = [
  'unreachable',
  'host-down',
  'capability-down',
  'maintenance',
  'capability-degraded',
  'capability-unknown',
  'firewall',
  'enforcer',
  'network-policy',
  'ssh',
  'pressure',
  'disk',
  'volume-room',
  'leftover-replicas',
  'host-demoted',
  'certificates',
  'entry-certificate',
  'etcd-space',
  'rainbond-upgraded',
  'console-unmanaged',
  'kubernetes-support',
  'backup',
  'backup-partial',
  'backup-method',
  'backup-no-target',
  'claim-terminating',
  'copies',
  'schedule',
  'run-failed',
  'slipway-backup',
  'slipway-disk',
] as const;
export type ProblemKind = (typeof problemKinds)[number];

/** Message keys: `health.actions.<name>`. */
const actionNames = [
  'cluster',
  'credentials',
  'confirm-host-off',
  'replace-host',
  'restart-host',
  'end-maintenance',
  'expand-volume',
  'storage-settings',
  'rainbond-settings',
  'free-space',
  'recover-volume',
  'remove-leftover-replicas',
  'restore-etcd',
  'defragment-etcd',
  'recover-mysql',
  'switch-mysql',
  'switch-nfs',
  'install',
  'renew-certificates',
  'replace-certificate',
  'show-applications',
  'finish-upgrade',
  'upgrade-kubernetes',
  'back-up',
  'backup-methods',
  'backup-target',
  'keep-claim',
  'run',
  'plans',
  'slipway-backups',
] as const;
/** `href` is a URL path in the Slipway UI. */
export type ProblemAction = { name: (typeof actionNames)[number]; href: string };

/** The incident topic for host failures, outages and lost redundancy. */
export const availability = 'availability';

/** A cluster health problem. It must be serializable, because it is stored and sent to the browser. */
export type Problem = {
  /** Stable while the problem lasts, such as `host/node-2`. */
  id: string;
  /** Problems with the same topic are grouped into one incident. */
  topic: string;
  kind: ProblemKind;
  severity: 'critical' | 'warning';
  values: Record<string, string | number>;
  /** Set for capability problems. `dependents` lists the capabilities that are down as a result. */
  capability?: Pick<CapabilityStatus, 'id' | 'detail'> & { dependents: CapabilityId[] };
  /** For `capability-degraded`, the hosts (down or in maintenance) that are its sole cause, if any. */
  explainedBy?: string[];
  /** For `backup-partial`: the first missing parts, as in the backup's manifest. */
  missing?: Record<'what' | 'name' | 'why' | 'detail', string>[];
  /** In alerts and the timeline, how often a flapping problem has occurred. */
  flapping?: { count: number; minutes: number };
  action: ProblemAction;
  /** How long the problem must last before it alerts, which filters out failovers and restarts. */
  holdSeconds: number;
};

/** The result of one part of the health model. */
export type Findings = {
  problems: Problem[];
  /** IDs that can't be evaluated now, so their open problems stay open. An ID ending in `/` is a prefix. */
  undecided: string[];
};

export const isUndecided = (id: string, undecided: string[]): boolean =>
  undecided.some((each) => (each.endsWith('/') ? id.startsWith(each) : id === each));

export const openCluster = (planId: string): ProblemAction => ({ name: 'cluster', href: `/plans/${planId}/cluster` });
