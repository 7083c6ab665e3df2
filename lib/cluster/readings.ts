import type { ClusterObjectsSnapshot } from '@/lib/kubernetes/objects-reading';
import type { RainbondState } from '@/lib/kubernetes/rainbond/state';
import type { Members } from './members';
import { emptyReading, type Reading } from './reading';
import type { LiveVersions } from './versions/live-versions';

/** The /readyz result of one API server, checked over the cluster network. */
export type ApiServer = {
  /** The control plane's name; '' for the address that clients use. */
  host: string;
  address: string;
  ready: boolean;
  /** The error or failing response; '' if ready. */
  found: string;
};

/** `p50` and `p99`: recent /readyz latency in milliseconds on an open connection; null before two responses. */
export type ApiReading = { servers: ApiServer[]; p50: number | null; p99: number | null };

export type EtcdMember = {
  address: string;
  /** The member responds, has a leader and isn't a learner. */
  votes: boolean;
  learner: boolean;
  /** The etcd member's error message; '' for a healthy voting member. */
  found: string;
};

/** Sizes in bytes for the etcd member closest to its quota. */
export type EtcdSpace = {
  bytes: number;
  /** Bytes in use, excluding fragmentation. */
  used: number;
  of: number;
  /** A member has a NOSPACE alarm, so the cluster rejects writes. */
  full: boolean;
};

export type EntryPort = {
  port: number;
  open: boolean;
  /** Connect time in milliseconds; null if the port is closed. */
  ms: number | null;
  found: string;
  /** The port responds to a cluster host, but not to Slipway. */
  onlyFromHost?: true;
  /** The Rainbond console on this port answered a request that needs its database. */
  serving?: true;
};
export type EntryReading = {
  address: string;
  ports: EntryPort[];
  /** The host that probed the ports that Slipway couldn't reach; '' if there were none. */
  from: string;
};

/**
 * A `stale` gateway ignores route changes, an `empty` gateway lacks the health check route, and a `silent` gateway
 * doesn't respond.
 */
export type GatewayReading = { host: string; state: 'working' | 'stale' | 'empty' | 'silent' };

/** `changed`: the loaded rules differ from the files. `unwatched`: the service that restores flushed rules is stopped. */
export const firewallStates = ['working', 'stopped', 'changed', 'unwatched'] as const;
/**
 * NetworkPolicy controller states. `empty`: running without rules. `starting`: not yet running on a host that just
 * booted.
 */
export const enforcerStates = ['working', 'stopped', 'empty', 'starting'] as const;
export type HostProtection = {
  host: string;
  firewall: (typeof firewallStates)[number];
  /** Null if the `protection-watch` fix isn't installed on the cluster. */
  enforcer: (typeof enforcerStates)[number] | null;
};

/** The hosts that have a virtual IP. `unasked` lists hosts that couldn't be queried. */
export type VipReading = { address: string; holders: string[]; unasked: string[] };

export type ServiceReading = {
  address: string;
  /** `limited`: the service responds but isn't fully usable; `found` gives the reason. */
  state: 'up' | 'limited' | 'down';
  ms: number | null;
  found: string;
};

export type StorageReading = Pick<ServiceReading, 'state' | 'found'> & {
  /** A fault that an absent host doesn't cause, such as damaged data. */
  otherFault?: string;
  /** The distinct replica placements of the degraded volumes. */
  replicas?: Members[];
  /** Usage of each node's fullest volume disk. */
  disks?: DiskReading;
  /** Each node's total (`of`) and remaining (`left`) capacity for volume replicas, in bytes. */
  allocatable?: { left: number; of: number }[];
  /** Raw capacity of a thin-provisioned storage pool, in bytes. */
  pool?: { left: number; of: number };
  /** Claims whose volumes can't be scheduled because no disk has enough space. */
  unplaced?: string[];
  /** All claims whose volumes have no usable replica. */
  faulted?: string[];
  /** Hosts on which the volumes in `found` need disk space to recover. */
  fullHosts?: string[];
  /** The disk usage from which replicas are no longer created or recovered. */
  limitPercent?: number;
  /** Replicas that occupy disk space although no volume uses them. */
  leftovers?: { host: string; claim: string }[];
};

/** Disk usage in bytes, keyed by node name. */
type DiskReading = Record<string, { used: number; of: number }>;

export type DiskUse = {
  /** `filesystem` entries come from `df`. The other kinds come from the kubelet. */
  kind: 'filesystem' | 'kubelet' | 'images' | 'volume';
  /** For a volume, a node that mounts it. */
  host: string;
  /** The mount point, a claim's `namespace/name`, or else the kind. */
  name: string;
  /** Used space in bytes. */
  used: number;
  of: number;
  /** Share of inodes in use, 0 to 1; null where the filesystem has no fixed number. */
  inodes: number | null;
  /** For a volume, whether its StorageClass allows expansion. */
  expandable?: boolean;
};

/** The expiry of a certificate that the cluster, or Slipway's access to it, depends on. */
export type CertificateExpiry = {
  /** An API server, a dedicated etcd host, or the stored admin kubeconfig. */
  kind: 'api' | 'etcd' | 'kubeconfig';
  /** The server's host; '' for the kubeconfig and for an existing cluster. */
  host: string;
  /** Milliseconds since the epoch. */
  endsAt: number;
};

export type EntryCertificates = {
  /**
   * The certificates that expire soonest. `others` counts additional domains with the same certificate. Times are in
   * milliseconds since the epoch.
   */
  certificates: { domain: string; others: number; startsAt: number; endsAt: number }[];
  /** Domains whose handshake failed. */
  unread: string[];
};

/** All readings from which capability states are derived. */
export type Readings = {
  objects: Reading<ClusterObjectsSnapshot>;
  rainbond: Reading<RainbondState>;
  api: Reading<ApiReading>;
  etcd: Reading<EtcdMember[]>;
  etcdSpace: Reading<EtcdSpace>;
  entry: Reading<EntryReading>;
  gateways: Reading<GatewayReading[]>;
  protection: Reading<HostProtection[]>;
  openNamespaces: Reading<string[]>;
  vip: Reading<VipReading>;
  /** Used only for display. The API endpoint's health depends on whether it responds, not on which host has the VIP. */
  apiVip: Reading<VipReading>;
  database: Reading<ServiceReading>;
  registry: Reading<ServiceReading>;
  nfs: Reading<ServiceReading>;
  storage: Reading<StorageReading>;
  disks: Reading<DiskUse[]>;
  filesystems: Reading<DiskUse[]>;
  certificates: Reading<CertificateExpiry[]>;
  entryCertificates: Reading<EntryCertificates>;
  /** Used only for display. */
  versions: Reading<LiveVersions>;
};

export function emptyReadings(): Readings {
  return {
    objects: emptyReading,
    rainbond: emptyReading,
    api: emptyReading,
    etcd: emptyReading,
    etcdSpace: emptyReading,
    entry: emptyReading,
    gateways: emptyReading,
    protection: emptyReading,
    openNamespaces: emptyReading,
    vip: emptyReading,
    apiVip: emptyReading,
    database: emptyReading,
    registry: emptyReading,
    nfs: emptyReading,
    storage: emptyReading,
    disks: emptyReading,
    filesystems: emptyReading,
    certificates: emptyReading,
    entryCertificates: emptyReading,
    versions: emptyReading,
  };
}
