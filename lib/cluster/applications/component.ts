/**
 * - down: no replica is ready;
 * - degraded: some replicas are ready;
 * - off: stopped on purpose, in Rainbond or by scaling to zero.
 */
export const componentStates = ['down', 'degraded', 'running', 'off'] as const;
export type ComponentState = (typeof componentStates)[number];

/** Possible effects of a host failure on a component, worst first. Messages: `applications.outcomes.<outcome>`. */
export const outcomes = ['loses-data', 'needs-person', 'returns', 'keeps-running'] as const;
export type Outcome = (typeof outcomes)[number];

/** Reasons for an outcome, most important first. Messages: `applications.reasons.<reason>.text` and `.remedy`. */
export const reasons = [
  'local-volume',
  'host-path',
  'one-volume-replica',
  'dependency',
  'storage',
  'quorum',
  'entry',
  'no-controller',
  'never-evicted',
  'placement',
  'no-room',
  'stateful',
  'registry',
  'one-replica',
  'one-host',
  'volume-attached',
  'slow-eviction',
  'slow-release',
  'image-pull',
  'storage-failover',
  'remount',
  'lost-replica',
  'stale-endpoint',
  'entry-failover',
] as const;
export type Reason = (typeof reasons)[number];

/** Unsafe settings, independent of host failures. Messages: `applications.warnings.<warning>`. */
export const warnings = ['stateless-database', 'blocked-update'] as const;
export type Warning = (typeof warnings)[number];

/** The component at which an outage begins. `name` includes its application if that isn't the dependent's. */
export type Cause = { id: string; name: string };

export type Loss = {
  outcome: Outcome;
  /**
   * For `returns`, the longest expected outage, with 15 s for the application to start. For `keeps-running`, how long requests
   * may fail or wait during a failover of the entry or the storage. Null if it doesn't apply or isn't known.
   */
  seconds: number | null;
  reasons: Reason[];
  /** With the reason `dependency`: the direct or indirect dependency, and the outage that it passes on. */
  dependency?: Cause & { outcome: Outcome; seconds: number | null };
};

/** The effect of losing any one of `hosts`. */
export type HostLoss = Loss & { hosts: string[] };

/** Rainbond display names, falling back to Kubernetes names. `application` may be ''. */
export type ComponentName = { team: string; application: string; component: string };

/** A user workload. */
export type Component = ComponentName & {
  /** `namespace/kind/name`. */
  id: string;
  /** `namespace/application`, or the component's own ID if it belongs to no application. */
  applicationId: string;
  namespace: string;
  kind: string;
  name: string;
  /** The state of the component's own pods. See `serviceState`. */
  state: ComponentState;
  /** The IDs of its direct dependencies in Rainbond, without those that are missing or turned off. */
  dependsOn: string[];
  /** The names of its direct dependencies that are turned off. That is deliberate, so it changes no verdict. */
  stoppedDependencies: string[];
  /** A direct or indirect dependency that is down now. */
  blockedBy: Cause | null;
  /** Why a replica isn't ready, as Kubernetes reports it, such as `CrashLoopBackOff` or `NodeLost`; '' otherwise. */
  found: string;
  ready: number;
  replicas: number;
  /** The hosts of the component's pods and node-local volumes, including failed hosts. */
  hosts: string[];
  /** The names of the component's PersistentVolumeClaims. */
  claims: string[];
  /** URLs from the component's gateway routes and Ingresses. */
  urls: string[];
  /** Worst first, including the outages of dependencies. The loss of an unlisted host has no effect. */
  losses: HostLoss[];
  /** The reasons why the component can't move to another host during a drain. */
  pinnedBy: Reason[];
  /** Whether it is a database, is stateful or has a volume. More replicas could then split or corrupt its data. */
  storesData: boolean;
  /** Whether it is a Rainbond component, rather than a workload from Helm or YAML. */
  fromRainbond: boolean;
  warnings: Warning[];
};

/** `state` is the `serviceState`. `hosts` includes the failed hosts at which the outage began. */
export type AffectedComponent = Pick<Component, keyof ComponentName | 'id' | 'state' | 'hosts'> & {
  blockedBy?: Cause;
  /** As `namespace/name`. Absent in stored alerts of earlier releases. */
  claims?: string[];
};

/** A summary of bounded size, for health, alerts and live updates. */
export type ApplicationSummary = {
  /** The number of components that are down or degraded, or whose dependency is down. */
  total: number;
  /** A truncated list of affected components. Those on a failed host come first, then down before degraded. */
  affected: AffectedComponent[];
  /** A truncated list of working components that another host failure would stop, worst first. */
  atRisk: (ComponentName & { id: string; outcome: Outcome })[];
  states: Record<ComponentState, number>;
  /** The number of components by their worst outcome. */
  outcomes: Record<Outcome, number>;
};

export const fullName = ({ team, application, component }: ComponentName): string =>
  [team, application, component].filter(Boolean).join(' / ');

/** The state that clients see: ready pods don't help while a dependency is down. */
export const serviceState = ({ state, blockedBy }: Component): ComponentState => (blockedBy ? 'down' : state);
