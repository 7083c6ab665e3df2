import type { ClusterChangeEvent } from '@/lib/kubernetes/cluster-news';
import type { NodeSnapshot } from '@/lib/kubernetes/objects-reading';
import type { RainbondState } from '@/lib/kubernetes/rainbond/state';
import type { CapabilityId } from '@/lib/plan/availability/requirement';
import type { ClaimSummary } from './applications/claims';
import type { ApplicationSummary } from './applications/component';
import type { Members } from './members';
import type { CertificateExpiry, DiskUse, EntryCertificates, EtcdSpace, HostProtection } from './readings';
import type { LiveVersions } from './versions/live-versions';
import type { VolumeCapacity } from './volume-room';

/** `unknown`: the check failed to run or hasn't run yet. Never displayed as healthy. */
export type CapabilityState = 'up' | 'degraded' | 'down' | 'unknown';

export type CapabilityStatus = {
  id: CapabilityId;
  state: CapabilityState;
  /** A message under `detail` in `messages/<language>/cluster.json`. */
  detail: { key: string; values: Record<string, string | number> };
  /** An additional message in the same format as `detail`. It doesn't affect the state. */
  note?: CapabilityStatus['detail'];
  /** Time of the underlying reading, in milliseconds since the epoch; null before the first. */
  at: number | null;
  /** When the check started failing; null if it works or hasn't run. */
  silentSince: number | null;
  /** Why the check failed, as in `Reading`; '' otherwise. */
  problem: string;
  /** The root cause, if the capability is down or degraded because of a failed dependency. */
  because?: CapabilityId;
  /** The replicated services or volumes behind `detail`, if the reading names their hosts. */
  members?: Members[] | undefined;
  /** Further faults, which may have another cause than `detail`. */
  otherFaults?: CapabilityStatus['detail'][];
};

export type NodeView = NodeSnapshot & {
  /** Disk usage in bytes; null until the kubelet reports it. */
  disk: { used: number; of: number } | null;
  /** Usage of the disk that stores volumes, if the storage backend reports it. */
  volumeDisk?: { used: number; of: number } | undefined;
};

/**
 * A single point of failure that isn't evident from the plan's roles or replica counts.
 * - goodrain-me: the built-in registry's hostname resolves to the first gateway, not the application entry;
 * - one-replica: the chart runs a single replica of a component;
 * - one-node: all replicas of a component are on the same node;
 * - local-volume: data is on one node's disk.
 */
export type HiddenFailurePoint = {
  kind: 'goodrain-me' | 'one-replica' | 'one-node' | 'local-volume';
  /** The component or the claim; '' for goodrain-me. */
  subject: string;
  /** The node; '' if unscheduled. */
  node: string;
  state: CapabilityState;
};

export type ClusterEvent = { id: number; at: number } & (
  | { kind: 'capability'; capability: CapabilityId; state: CapabilityState }
  /** A change observed through the Kubernetes API. */
  | { kind: 'api'; news: ClusterChangeEvent; warning: boolean }
);

/** A compact snapshot of a cluster's current state. */
export type ClusterView = {
  planId: string;
  /**
   * The Kubernetes API is `connecting` before its first response and `away` while unreachable. While it is away, node
   * and component data is stale as of `at`.
   */
  api: { state: 'connecting' | 'answering' | 'away'; at: number | null; silentSince: number | null; problem: string };
  /** Hosts that Slipway can't reach over SSH, with each HostError's code and values. */
  unreached: { host: string; code: string; values: Record<string, string | number> }[];
  /** Hosts whose API server or etcd member is unreachable from inside the cluster. */
  unanswering: string[];
  /** Hosts in maintenance mode. */
  maintenance?: string[] | undefined;
  nodes: NodeView[];
  /** Usage of every filesystem on reachable hosts, and of every mounted claim. */
  disks: DiskUse[];
  /** Storage capacity. Null while it can't be read, and absent if the storage backend doesn't report it. */
  volumeRoom?: VolumeCapacity | null | undefined;
  /** Replicas that occupy disk space although no volume uses them. */
  leftoverReplicas?: { host: string; claim: string }[] | undefined;
  /** The hosts that have the API and application virtual IPs, where known. */
  vips: { address: string; holders: string[] }[];
  capabilities: CapabilityStatus[];
  /** Null if the plan has no Rainbond or its state hasn't been read yet. */
  rainbond: RainbondState | null;
  /** Absent until workloads are read, and while the Kubernetes API is unreachable. */
  applications?: ApplicationSummary | undefined;
  /** Absent whenever `applications` is. */
  claims?: ClaimSummary | undefined;
  points: HiddenFailurePoint[];
  /** Sorted by expiry, earliest first. Empty until read. */
  certificates: CertificateExpiry[];
  /** Null until the certificates have been read. */
  entryCertificates?: EntryCertificates | null;
  /** Running versions of the container runtime, the pod network and the storage. Absent while unread. */
  versions?: LiveVersions | undefined;
  /** Null until the etcd database size has been read. */
  etcdSpace: EtcdSpace | null;
  /** Firewall state of each reachable host. Empty if the plan has no admin networks. */
  protection: HostProtection[];
  /** Private namespaces that lack their NetworkPolicy; null while that is unknown. */
  openNamespaces: string[] | null;
  /** Events since the page was opened, newest first. */
  events: ClusterEvent[];
};
