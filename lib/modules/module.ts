import type { HostOrServiceId, Requirement } from '@/lib/plan/availability/requirement';
import type { FactsByHost, HostFacts, WholeDisk } from '@/lib/plan/facts';
import type { Filesystem } from '@/lib/plan/hosts/filesystem-of';
import type { requiredToolsByStep } from '@/lib/plan/hosts/host-packages';
import type { Requests } from '@/lib/plan/hosts/pod-requests';
import type { BundleIndex } from '@/lib/plan/images/bundle-index';
import type { HostPort } from '@/lib/plan/network/host-ports';
import type { PortAccess, PrivateNamespace } from '@/lib/plan/network/port-access';
import type { RainbondClaim } from '@/lib/plan/rainbond/rainbond-claims';
import type { Component } from '@/lib/plan/releases/component-releases';
import type { Plan, PlanHost, Rainbond, ServiceRole } from '@/lib/plan/schema';
import type { Context, Target } from '@/lib/runbook/context';
import type { Document } from '@/lib/runbook/overridden-file';
import type { RainbondTarget } from '@/lib/runbook/rainbond/target';
import type { SecretSpec, Step } from '@/lib/runbook/runbook';
import type { ServiceTarget } from '@/lib/runbook/service-target';
import type { Section } from './choices';
import type { RainbondRelease } from './rainbond/common';

/**
 * The default export of each of a module's files. A module has only the files that it needs.
 *
 * | File              | Content                                                  | Type           |
 * | ----------------- | -------------------------------------------------------- | -------------- |
 * | `schema.ts`       | Plan fields, if the module has any                       | a zod object   |
 * | `traits.ts`       | Properties used by the editor, diagram and other modules | `Traits`       |
 * | `form.ts`         | Form fields                                              | `FormField[]`  |
 * | `rules.ts`        | Plan validation rules                                    | `Rule[]`       |
 * | `availability.ts` | Availability requirements                                | `Availability` |
 * | `checks.ts`       | Preflight checks on or from the hosts                    | see below      |
 * | `steps.ts`        | Install steps; none for external services                | `Steps`        |
 * | `status.ts`       | Current status for the cluster page                      | `Judge`        |
 *
 * Checks are `HostCheck[]` or `Probe[]`. Messages are in `messages/<language>/modules/<section>.<kind>.json`.
 */
export type ModuleSettings<S extends Section, K extends Plan[S]['kind'] = Plan[S]['kind']> = Extract<
  Plan[S],
  { kind: K }
>;

/** A module list indexed by a kind known only at runtime. Not every module has every file. */
export type ByModuleKind<T> = Partial<Record<string, T>>;

/** Services that preflight tests from the hosts. */
export type ServiceKind = 'load-balancer' | 'vip' | 'mysql' | 'registry' | 'nfs' | 'etcd' | 'storage-class';

/**
 * A replicated service with one pod, selected by the `app` label, on each node that has `nodeLabel`. A pod is Ready
 * while it is a group member.
 */
type ServiceGroup = {
  name: string;
  namespace: string;
  app: string;
  nodeLabel: string;
  /** Set if every member stores a full copy of the data. */
  fullCopies?: true;
  /** Whether a member's data is replicated to other members. Defaults to true. */
  copied?(plan: Plan): boolean;
};

/** Data on a host, which a reset lists and deletes. */
export type HostData = {
  /** The message key is `operations.reset.data.<kind>`. */
  kind: 'etcd' | 'pods' | 'rainbond' | 'database' | 'volumes';
  /** The last part of a path may have wildcards. */
  paths: string[];
  cephDisks?: readonly string[];
  /** Name prefix of the iSCSI targets. */
  iscsiTargets?: string;
};

/** Uses method syntax so that one list can contain traits typed for different choices. */
type Common<C> = {
  /** Optional fields that a new plan sets. A stored plan without them keeps its behaviour. */
  recommended?: object;
  /**
   * Host roles, primary role first, with their initial host counts. Only the operation `movedBy` removes a role from an
   * installed host.
   */
  roles?: readonly { role: ServiceRole; hosts: number; movedBy?: string }[];
  /** Roles that this configuration doesn't use. */
  idleRoles?(chosen: C): ServiceRole[];
  /** TCP ports used on the module's hosts, reachable only from cluster hosts. `use` is an ICU select key. */
  serverPorts?(chosen: C): { use: string; ports: number[] };
  /** OS packages that the module installs. */
  packages?(chosen: C): (keyof typeof requiredToolsByStep)[];
  /** Set if the module's hosts form a quorum-based group, so that one of them can be removed from the cluster. */
  group?: ServiceGroup;
  hostData?(chosen: C, host: PlanHost): HostData | undefined;
  /** For an external service: its ID in the availability model and its address. */
  outside?(chosen: C): { id: HostOrServiceId; address: string }[];
  /** The module's row in the services table of the preflight page. */
  service?(chosen: C): { kind: ServiceKind; name?: string; addresses: string[] };
  /** The module's node in the diagram, if any. */
  node?(
    chosen: C,
    servers: readonly PlanHost[],
  ): {
    /** Address that hosts connect to, or '' if unknown. */
    address: string;
    /** Message parameters. */
    values?: Record<string, string | number>;
    /** Label and ports of the edge from the hosts, or null for no label. */
    use: { label: 'uses' | 'mount' | 'pushPull'; ports: string } | null;
  };
  /** Full names of the images that nodes need. */
  images?(chosen: C, plan: Plan): string[];
  /** Set if the plan can override the images. A module validation rule then reports missing images. */
  imagesMayDiffer?: true;
  /** Files needed from the bundle, with their bundle paths and upstream URLs. */
  files?(chosen: C, plan: Plan): { path: string; url: string; sha256?: string }[];
  /** Ports used on each node, reachable only from cluster hosts. */
  nodePorts?(plan: Plan): HostPort[];
  /**
   * TCP ports of an external server that trusts host addresses. Blocked for pods, whose traffic is masqueraded as the
   * host.
   */
  hostOnlyPorts?: readonly number[];
  privateNamespace?: PrivateNamespace;
  /** Total resource requests of the module's pods, in millicores and MiB. */
  requests?(plan: Plan): Requests;
  /** The part of `requests` that must run on this host. */
  hostRequests?(plan: Plan, host: PlanHost): Requests;
  /** Whether the module's images require an x86-64-v2 CPU on this host. */
  needsX86v2?(host: PlanHost): boolean;
  /** Percentage of each node's CPU that the module reserves. */
  cpuPercent?: number;
};

type StorageTraits<C> = Common<C> & {
  /** The provided StorageClass and whether it supports ReadWriteMany. If absent, volumes are local to one host. */
  storageClass?(chosen: C): { name: string; shared: boolean };
  /** Replicas of each volume, placed on different schedulable hosts. */
  copies?(chosen: C): number;
  /** The replication factor, for storage that reports raw capacity. */
  replication?(chosen: C): number;
  /** The storage system deletes pods that use its volumes on a failed host, so StatefulSets recover automatically. */
  freesPods?: true;
  /** The newest Kubernetes minor that upstream tests the installed release with. The tag of `image` shows the running release. */
  tested?(chosen: C): { name: string; release: string; image: string; kubernetes: number };
  /** The operation that changes the setting `release` of an installed cluster. */
  upgradedBy?: 'upgrade-longhorn';
  /** The releases that Slipway can upgrade to, oldest first, with their oldest and newest Kubernetes minor. */
  releases?: { release: string; oldestKubernetes: number; kubernetes: number }[];
  /**
   * For storage that records replica health in etcd: the replicas' API path, and the DaemonSet to restart after an etcd
   * restore.
   */
  stateInEtcd?: { replicas: string; namespace: string; daemonSet: string };
  /** The kubelet evicts pods below this percentage of free disk space, instead of its defaults of 10 and 15. */
  evictionFreePercent?: number;
  /**
   * A script with the parameter `node`. It defines `storage_is_whole` (no replica is missing) and `storage_is_settled`
   * (none that the storage can rebuild unaided), and with `forgetsHosts` also `leave_host`, `storage_left_host`,
   * `forget_host` and `storage_forgot_host`.
   */
  operations?: { script: string; forgetsHosts?: true };
  /** Disk space in GiB that each host needs for the claims. Absent if volumes are stored elsewhere. */
  diskGib?(chosen: C, claimedGib: number, hosts: number): number;
  /** Safe storage capacity in GiB. 0 before hosts are checked; undefined if unknown or if sizes aren't enforced. */
  capacityGib?(
    chosen: C,
    workers: readonly { host: PlanHost; facts: HostFacts; filesystemAt(path: string): Filesystem | undefined }[],
  ): number | undefined;
};

type DatabaseTraits<C> = Common<C> & {
  /** A script with the parameter `node`. It defines `database_is_whole`, which must succeed before that host restarts anything. */
  healthGate?: string;
  /** A script that runs on each host before its reboot, when the kubelet has stopped and containers still run. */
  beforeReboot?: string;
  /** A script with the parameter `node`. Maintenance mode calls its `demote`, `demoted`, `restore_weight` and `weight_restored`. */
  maintenance?: string;
  /** Rainbond's connection settings; `secret` is the ID of the password. Absent for the built-in database. */
  forRainbond?(chosen: C): {
    host: string;
    port: number;
    user: string;
    secret: string;
    console: string;
    region: string;
  };
};

// Not `Chosen<S, K>`: TypeScript 7 doesn't carry K's bound into the branches.
export type Traits<S extends Section, K extends Plan[S]['kind'] = Plan[S]['kind']> = S extends 'storage'
  ? StorageTraits<Extract<Plan[S], { kind: K }>>
  : S extends 'database'
    ? DatabaseTraits<Extract<Plan[S], { kind: K }>>
    : Common<Extract<Plan[S], { kind: K }>>;

export type EntryTraits = {
  /**
   * Whether the address belongs to one of the plan's hosts or to an external service. Absent if there is no separate
   * address.
   */
  holder?: 'hosts' | 'others';
  /** Node-local load balancing: the local API and gateway addresses, and the step whose packages it needs. */
  onEachNode?: { api: { address: string; port: number }; gateways: string; packages: keyof typeof requiredToolsByStep };
  /** Generates values for a new endpoint's fields that have no default. @param random returns a number in [0, 1) */
  draw?(plan: Pick<Plan, 'entry'>, random: () => number): object;
};

/** Differences between Rainbond release series. */
export type RainbondTraits<C = Rainbond> = {
  /** Upstream chart name and repository, from Rainbond's installation guides. */
  chart: { name: string; repository: string };
  /** Space-separated keys that the chart's templates read, by parent path. */
  chartKeys: Readonly<Record<string, string>>;
  /**
   * Known releases, newest first. Sources: the rainbond-operator tags and the Chart.yaml versions in rainbond-chart.
   */
  releases: readonly RainbondRelease[];
  /** The version format and an example. */
  version: { pattern: RegExp; example: string };
  /** Supported Kubernetes minor versions. */
  kubernetes: { oldest: number; newest: number };
  /**
   * Images that nodes need, without the repository, such as `rbd-api:v6.9.3-release`. `from` and `to` are the chart
   * versions that were checked. `sharedClass` means that the plan's StorageClass supports ReadWriteMany.
   */
  chartImages: {
    from: string;
    to: string;
    /** Images that the operator adds and the chart doesn't list. */
    notInChart?: readonly string[];
    of(plan: Plan, rainbond: Rainbond, sharedClass: boolean): string[];
  };
  /** Images that Rainbond injects into application pods. They use the release tag. */
  deployImages: readonly string[];
  /** Components that always have one replica, by ICU select key. A StatefulSet also has a volume. */
  once(plan: Plan): Record<string, 'stateless' | 'volume' | 'stateful-set'>;
  /**
   * Component groups for fast failover: replicated, replicated with a shared volume, and single-replica. If absent, the
   * chart's pods are unchanged.
   */
  failover?: Record<'replicated' | 'onVolume' | 'single', readonly string[]>;
  /** The gateway's host ports and their allowed sources. */
  gatewayPorts: readonly PortAccess[];
  /** Host ports of the agent that runs on every node. */
  agentPorts?: readonly { port: number; protocol: 'tcp' | 'udp' }[];
  /** Gateway port range for applications. If absent, applications use node ports. */
  applicationPorts?: { from: number; to: number };
  /** The namespace to isolate with a NetworkPolicy. Absent if application pods need access to Rainbond's components. */
  privateNamespace?: PrivateNamespace;
  /** The gateway is APISIX, to which Slipway adds timeouts, retries and a health check route. */
  apisix?: true;
  /** Health check URL on the gateway's host, for gateways other than APISIX. */
  gatewayHealth?: string;
  /** The gateway's IngressClass. Absent if it doesn't support classes. */
  ingressClass?: string;
  /** Set if this Rainbond series stores data in etcd. */
  etcd?: true;
  /** The builder supports the Docker daemon, and a Rainbond console in Docker can be migrated into the cluster. */
  docker?: true;
  /** Each console pod derives its own key for signing sessions, so replicas reject each other's logins. */
  singleConsole?: true;
  /** Replica count of the API, worker and registry. */
  replicas(chosen: C): number;
  /** Returns the settings with more replicas, or null if there are enough. Limited to the number of gateways. */
  withReplicas(chosen: C, gateways: number): C | null;
  /** Location of Rainbond's volumes without a StorageClass: a host's disk or a built-in NFS server. */
  volumes: 'host' | 'nfs';
  /** Set if the built-in database stores its data in a folder on the first build host instead of a volume. */
  databaseOnBuildHost?: true;
  /** Rainbond's PersistentVolumeClaims. Absent if unknown. */
  claims?(plan: Plan): RainbondClaim[];
  /** Number of containers that must run before Rainbond is Ready. Absent if unknown. */
  containers?(plan: Plan, chosen: C): number;
  /** How many of those containers tolerate the control plane taint. */
  tolerantContainers?(plan: Plan): number;
  /** Set if the install verifies that every node can pull from the built-in registry. */
  provesRegistry?: true;
  /** The operator uses publicly known default credentials for the built-in registry. */
  knownRegistryLogin?: true;
  /** Gateways run as a Deployment, so their pods can be scheduled on the same host. */
  gatewayDeployment?: true;
  /**
   * The first release that replaces gateways one at a time instead of stopping them all at once. Absent if no release
   * is affected.
   */
  gatewaysInTurn?: string;
  /** Changing the release requires the upgrade operation rather than an install. */
  upgrades?: true;
  /** Dockerfile builds leave their layers on the build hosts. */
  buildCache?: true;
};

export type RainbondSteps = {
  /** Helm values, before the plan's raw values are merged. */
  values(target: RainbondTarget): Document;
};

/** Differences between Kubernetes distributions. */
export type DistributionTraits = Common<unknown> & {
  /** Whether Slipway installs the cluster and manages its hosts. */
  made: boolean;
  /** Set if the cluster uses kubeadm. Version, certificate, etcd and host operations require kubeadm. */
  usesKubeadm?: true;
  /** Binaries versioned with Kubernetes, and components that are versioned independently. */
  programs: readonly string[];
  components: readonly Component[];
  /** Control plane paths of the admin and kubelet kubeconfigs, static pod manifests and certificates. */
  paths: Record<'adminKubeconfig' | 'kubeletKubeconfig' | 'manifests' | 'pki', string>;
  /** Space-separated paths of the etcd client's CA, certificate and key on a control plane. */
  etcdClients: readonly string[];
  /** containerd's socket folder, ctr command and registry configuration folder. */
  containerd(version: string): { run: string; ctr: string; registries: string };
};

export type NetworkTraits = Common<unknown> & {
  /** Name under which a plan can pin the version. Also the image name. */
  component: Component;
  /** The manifest's path in a bundle, and a pattern that matches its images in any version. */
  manifest: { path: string; images: RegExp };
  namespace: string;
  /** Image that enforces NetworkPolicy for plans with admin networks. Absent if the pod network enforces it. */
  policyImage?: string;
  /** Name patterns of the network's interfaces, and the prefix of its iptables chains. */
  interfaces: readonly string[];
  chains: string;
  /** Routing is symmetric, so a strict `rp_filter` works. */
  symmetric?: true;
};

/** Requirements for storage I/O and for data durability. Plans without storage use null. */
export type StorageNeeds = { io: Requirement[]; data: Requirement[] };

export type Availability<S extends Section, K extends Plan[S]['kind'] = Plan[S]['kind']> = {
  needs(
    plan: Plan,
    chosen: ModuleSettings<S, K>,
    facts?: FactsByHost,
  ): S extends 'storage' ? StorageNeeds | null : Requirement[];
}['needs'];

/** Requirements for an endpoint to be reachable. `holders` are the hosts that can have its address. */
export type EntryAvailability<K extends string = string> = (
  plan: Plan,
  chosen: Extract<Plan['entry'][keyof Plan['entry']], { kind: K }>,
  at: { holders: HostOrServiceId[] } & (
    | { entry: 'api'; rule: 'api'; component: 'api-address' }
    | { entry: 'application'; rule: 'entry'; component: 'entry-address' }
  ),
) => Requirement[];

/** Steps in priority order. Milestones (`lib/runbook/milestones.ts`) express dependencies between modules. */
export type Steps<S extends Section, K extends Plan[S]['kind'] = Plan[S]['kind']> = {
  steps(
    target: ServiceTarget,
    chosen: ModuleSettings<S, K>,
  ): {
    steps: Step[];
    secrets?: SecretSpec[];
    /** Namespaces whose pods and events are watched during the run. */
    namespaces: string[];
  };
}['steps'];

/** Input for compiling an endpoint on a new or existing cluster. */
export type EntryContext = Pick<Context, 'plan' | 'vip' | 'vipHolders' | 'applicationVip' | 'gateways'> & {
  /** The host that runs cluster-wide steps. */
  first: { name: string };
};

/** Steps for endpoints served by the plan's hosts. One module may provide both endpoints. */
export type EntrySteps = {
  /** Assigns the API address to the first control plane before the API server exists. */
  begin(context: Context): Step[];
  /** @param later higher-priority steps on the host, which run first */
  onHost(context: Context, host: Target, later: string[]): Step[];
  /** Updates a node of the running cluster after other hosts have left the plan. */
  followHosts?(plan: Plan, host: PlanHost, place: { phase: string; needs: string[] }): Step[];
  /** Verifies the application address. @param needs steps after which it should respond */
  verify(context: EntryContext, needs: string[]): Step[];
  secrets(context: EntryContext): SecretSpec[];
  /**
   * Sets up only the application address, on an existing cluster's gateways.
   * @throws CompileError `facts-missing` for a gateway that was never reached
   */
  onExisting(
    plan: Plan,
    runner: string,
    facts: FactsByHost,
    bundle: BundleIndex,
  ): { steps: Step[]; secrets: SecretSpec[] };
};

/** Steps that create a cluster from the plan's hosts. An existing cluster has none. */
export type DistributionSteps = {
  /** Installs the container runtime, kubelet and images. Also used for dedicated etcd hosts. */
  onHost(context: Context, host: Target): Step[];
  /** Sets up dedicated etcd hosts and the first control plane. Reaches the milestone `api-ready`. */
  begin(context: Context): Step[];
  /** Joins the remaining hosts. Each reaches `joined/<host>`, and the last etcd member reaches `etcd-joined`. */
  join(context: Context): Step[];
  /** Reorders the install steps for a running cluster that was installed from `before`. */
  reinstall(context: Context, before: Plan, install: Step[]): Step[];
  secrets(context: Context): SecretSpec[];
};

/** The DaemonSet in kube-system that enforces NetworkPolicy. */
type PolicyEnforcer = { name: string; manifest: string };

/** Pod network steps. `probeImage` has a shell and is present on every node, so test pods use it. */
export type NetworkSteps = (
  context: Context,
) => ReturnType<Steps<Section>> & { probeImage: string; enforcer: PolicyEnforcer };

/**
 * A form field. In the module's messages, `fields.<name>` (or `fields.<role>`) is the label, `hints.<name>` is the
 * hint, and `empty.<name>` describes the effect of leaving an optional field empty.
 */
export type FormField<C = unknown> =
  | (Named<C> & {
      as?: 'text';
      placeholder?: string;
      rows?: number;
      hint?: Record<string, string> | true;
      optional?: true;
    })
  /** A list with one value per line. */
  | (Named<C> & { as: 'lines'; placeholder: string; rows: number; hint: true })
  | (Named<C> & { as: 'number'; min: number; max: number; unit?: string; whole?: boolean; optional?: true })
  /** A choice between a few self-explanatory values. */
  | (Named<C> & { as: 'segments'; of: readonly string[] })
  /** A choice whose options have descriptions: `name` and `text` under `options.<name>.<value>`. */
  | (Named<C> & { as: 'options'; of: readonly string[]; sets?(value: string): Partial<C> })
  | (Named<C> & { as: 'check' })
  /** A stored credential, and the service's declared availability. */
  | { as: 'credential'; when?(chosen: C): boolean }
  | { as: 'declared'; when?(chosen: C): boolean }
  /** Displays the module's `note` message. */
  | { as: 'note'; when?(chosen: C): boolean }
  /** A selector that assigns a role to hosts. */
  | { as: 'hosts'; role: ServiceRole; when?(chosen: C): boolean }
  | (DisksField & { when?(chosen: C): boolean });

/**
 * A disk selector for the hosts with a role. Disks with a `problem` can't be selected; `small` means smaller than
 * `leastGib`.
 */
export type DisksField = {
  as: 'disks';
  role: ServiceRole;
  leastGib: number;
  problem(disk: WholeDisk): 'used' | 'small' | null;
};

type Named<C> = { name: Extract<keyof C, string>; when?(chosen: C): boolean };
