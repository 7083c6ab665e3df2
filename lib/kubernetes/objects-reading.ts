export type NodeSnapshot = {
  name: string;
  address: string;
  ready: 'ready' | 'not-ready' | 'unknown';
  /** Whether the node is uncordoned and has no taint that prevents scheduling. */
  schedulable: boolean;
  version: string;
  controlPlane: boolean;
  /** CPU cores: `asked` is requested by pods, `of` is allocatable. */
  cpu: { asked: number; of: number };
  /** Requested (`asked`) and allocatable (`of`) memory in bytes. */
  memory: { asked: number; of: number };
  pods: number;
  /** Active pressure conditions: MemoryPressure, DiskPressure, PIDPressure. */
  pressures: string[];
  /**
   * StatefulSet pods (`namespace/name`) that the out-of-service taint would allow to be rescheduled. Set only while the
   * node is unreachable.
   */
  stuckPods?: string[];
};

export type ClaimStatusSummary = {
  namespace: string;
  name: string;
  storageClass: string;
  bound: boolean;
  /** Whether a running or pending pod uses the claim, which makes an unbound claim a problem. */
  wanted: boolean;
  /**
   * True for an application claim whose provisioning never started, because its StorageClass doesn't exist or its pod
   * is unschedulable.
   */
  unrequested?: boolean;
  /** The node of a node-local volume; '' otherwise. */
  node: string;
};

export type ClusterObjectsSnapshot = {
  nodes: NodeSnapshot[];
  claims: ClaimStatusSummary[];
  classes: { name: string; provisioner: string; expands?: true }[];
  /**
   * Readiness of platform pods that use a claim. Application pods are excluded because they can fail for unrelated
   * reasons.
   */
  withClaims: PodCount;
  /** Pods of the Slipway-managed MySQL. */
  mysql: PodCount;
  /** Readiness of the Longhorn manager pods, which run on each storage host. */
  longhorn: PodCount;
  /** Ceph's OSDs and monitors. */
  ceph?: PodCount;
  /** kube-scheduler pods. `of` is 0 if they aren't visible, as with a managed control plane. */
  schedulers: { ready: number; of: number };
};

/** `readyOn` and `unreadyOn` are node names, so they omit unscheduled pods. */
type PodCount = { ready: number; of: number; readyOn?: string[]; unreadyOn?: string[] };
