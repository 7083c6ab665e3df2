import type { HostPool } from '@/lib/hosts/pool';
import { ApiClient } from '@/lib/kubernetes/api-client';
import type { ClusterChangeEvent } from '@/lib/kubernetes/cluster-news';
import { kubeconfigExpiry } from '@/lib/kubernetes/kubeconfig-expiry';
import type { RainbondState } from '@/lib/kubernetes/rainbond/state';
import { watchCluster } from '@/lib/kubernetes/watch-cluster';
import { watchObjects } from '@/lib/kubernetes/watch-objects';
import { vipsOf } from '@/lib/modules/entry/of-plan';
import { rainbondOf, traitsOf } from '@/lib/modules/of-plan';
import { nfsVolumesOf } from '@/lib/modules/storage/nfs-volumes';
import type { CapabilityId } from '@/lib/plan/availability/requirement';
import { hostsBySsh } from '@/lib/plan/hosts/ssh-hosts';
import { restrictsAdminAccess } from '@/lib/plan/network/admin-networks';
import { hostsWithRole, internalAddressOf, type Plan } from '@/lib/plan/schema';
import { fetchDisplayNames } from './applications/ask-names';
import { ApplicationReader } from './applications/reader';
import { ApiServerProber } from './ask-api';
import { CertificateExpiryProber } from './ask-certificates';
import { fetchKubeletDiskUsage } from './ask-disks';
import { fetchEntryCertificates } from './ask-entry-certificates';
import { fetchEtcdStatus } from './ask-etcd';
import { fetchEtcdDatabaseSize } from './ask-etcd-space';
import { fetchFilesystemUsage } from './ask-filesystems';
import { probeGateways } from './ask-gateways';
import { probeNfsServer } from './ask-nfs';
import { probeEntryPorts } from './ask-ports';
import { fetchFirewallStates, findUnprotectedNamespaces } from './ask-protection';
import { DatabaseProber, probeRegistryHealth } from './ask-services';
import { findVipHolders } from './ask-vip';
import { type ControlPlaneRoute, routeOf } from './control-plane-route';
import { entryPorts, probedAddress, virtualAddress } from './entry-ports';
import { evaluateCapabilities } from './now/capabilities-now';
import { storageStatusEvaluator } from './now/storage';
import { failedReading, internalCheckError, successfulReading } from './reading';
import { type CertificateExpiry, emptyReadings, type Readings } from './readings';
import { repeat } from './repeat';
import { fetchComponentVersions } from './versions/fetch-versions';
import type { CapabilityState, ClusterEvent, ClusterView } from './view';
import { unresponsiveHosts, viewOf } from './view-of';

/**
 * Milliseconds between the end of one check and the start of the next. External services are polled less often to limit
 * their load. Probing the entry ports takes at most 5.5 s, so a closed port shows within 10 s.
 */
const forPages = {
  api: 2_000,
  etcd: 5_000,
  entry: 4_000,
  vip: 5_000,
  services: 10_000,
  protection: 15_000,
  disks: 30_000,
  etcdSpace: 60_000,
  certificates: 60_000,
};
/** Intervals for background monitoring. Each SSH check starts a process and adds a line to the host's sudo log. */
const inBackground: typeof forPages = {
  api: 15_000,
  etcd: 20_000,
  entry: 15_000,
  vip: 20_000,
  services: 20_000,
  protection: 60_000,
  disks: 120_000,
  etcdSpace: 120_000,
  certificates: 600_000,
};
const versionsEveryMs = 60_000;
/** Pages show only the latest events. */
const eventsKept = 50;
const namespaces = ['kube-system'];
const noRainbond: RainbondState = { conditions: [], components: [], causes: [], version: '', suffix: '' };

export type ReaderOptions = {
  planId: string;
  /** The plan as installed. */
  plan: Plan;
  kubeconfig: string;
  /** SSH connections to the plan's hosts. The reader closes the pool when it stops. */
  pool: HostPool;
  /** Returns the external database's credentials; null if none are stored. */
  databaseLogin: () => Promise<{ user: string; password: string } | null>;
  /** Redacts secrets from API text: operators and pods can echo their configuration. */
  redact: (text: string) => string;
  /** Whether an install has created the gateways' health check route. */
  hasCheckRoute?: boolean;
  /** Whether an install has set up the service that releases Longhorn volumes from a failed node. */
  hasVolumeFailover?: boolean;
  /** Whether an install has set up the service that restores flushed firewall rules. */
  hasProtectionWatch?: boolean;
  maintenance?: ClusterView['maintenance'];
  /** Whether to use the longer polling intervals for background monitoring. */
  background?: boolean;
  /** Called when the view changes. */
  changed: () => void;
};

/** Monitors a cluster between `start` and `stop`, without persisting anything. */
export class ClusterReader {
  readonly applications: ApplicationReader;
  readonly #options: ReaderOptions;
  readonly #plan: Plan;
  readonly #route: ControlPlaneRoute;
  readonly #everyMs: typeof forPages;
  readonly #stop = new AbortController();
  readonly #readings: Readings = emptyReadings();
  readonly #ownCertificate: CertificateExpiry[];
  #events: ClusterEvent[] = [];
  #eventId = 0;
  readonly #states = new Map<CapabilityId, CapabilityState>();
  /** Events are suppressed until the initial listing is complete. */
  #watching = false;
  #running: Promise<unknown> | null = null;

  constructor(options: ReaderOptions) {
    this.#options = options;
    this.#plan = options.plan;
    this.#everyMs = options.background ? inBackground : forPages;
    this.#route = routeOf(options.pool, options.plan, options.kubeconfig);
    const { planId, plan, changed } = options;
    const { signal } = this.#stop;
    this.applications = new ApplicationReader({
      planId,
      plan,
      changed,
      signal,
      // Gateway retries and the health check route are always installed together.
      gatewayRetries: Boolean(options.hasCheckRoute),
      releasesVolumes: Boolean(options.hasVolumeFailover),
      fetchDisplayNames: plan.rainbond.kind === 'none' ? null : () => fetchDisplayNames(this.#route, options, signal),
      unanswering: () => unresponsiveHosts({ plan, readings: this.#readings }),
    });
    const endsAt = kubeconfigExpiry(options.kubeconfig);
    this.#ownCertificate = endsAt === null ? [] : [{ kind: 'kubeconfig', host: '', endsAt }];
  }

  start(): void {
    this.#running ??= this.#run().catch((error: unknown) =>
      // Record errors such as an unreadable kubeconfig. Otherwise the cluster would stay `connecting` and raise no
      // alert.
      this.#keep('objects', failedReading(this.#readings.objects, wordsOf(error), Date.now())),
    );
  }

  async stop(): Promise<void> {
    this.#stop.abort();
    await this.#options.pool.close();
    await this.#running;
  }

  view(): ClusterView {
    const view = viewOf({ plan: this.#plan, readings: this.#readings });
    return {
      planId: this.#options.planId,
      ...view,
      applications: view.api.state === 'answering' ? this.applications.summary() : undefined,
      claims: view.api.state === 'answering' ? this.applications.claims() : undefined,
      unreached: [...this.#route.unreached].map(([host, { code, values }]) => ({ host, code, values })),
      certificates: [...view.certificates, ...this.#ownCertificate].toSorted((a, b) => a.endsAt - b.endsAt),
      maintenance: this.#options.maintenance,
      events: this.#events,
    };
  }

  async #run(): Promise<void> {
    const { kubeconfig } = this.#options;
    const tunnel = async () => {
      try {
        return await this.#route.toApi();
      } catch (error) {
        this.#keep('objects', failedReading(this.#readings.objects, wordsOf(error), Date.now()));
        this.#silenceRainbond(wordsOf(error));
        throw error;
      }
    };
    const api = await ApiClient.open({ kubeconfig, tunnel });
    try {
      await Promise.all([
        this.#watchObjects(api),
        this.applications.run(api),
        this.#watchLines(),
        this.#askApi(),
        ...this.#asking(api),
      ]);
    } finally {
      await api.close();
    }
  }

  #watchObjects(api: ApiClient): Promise<void> {
    return watchObjects({
      freesPods: traitsOf('storage', this.#plan.storage.kind).freesPods === true,
      api,
      workloads: (reading) => this.applications.update(reading),
      signal: this.#stop.signal,
      changed: (objects) => this.#keep('objects', successfulReading(objects, Date.now())),
      away: () => {
        const { objects } = this.#readings;
        this.#keep('objects', failedReading(objects, objects.problem || internalCheckError('watch-cut'), Date.now()));
      },
    });
  }

  #watchLines(): Promise<void> {
    const rainbond = this.#plan.rainbond.kind !== 'none';
    return watchCluster({
      kubeconfig: this.#options.kubeconfig,
      tunnel: () => this.#route.toApi(),
      namespaces,
      rainbond,
      signal: this.#stop.signal,
      sink: {
        state: (state) => {
          if (state.watching) this.#watching = true;
          if (!rainbond) return;
          // While the watch is running, the absence of Rainbond objects is a valid result.
          if (state.watching)
            this.#keep('rainbond', successfulReading(this.#clean(state.rainbond ?? noRainbond), Date.now()));
          else if (this.#watching) this.#silenceRainbond(internalCheckError('watch-cut'));
        },
        line: (text, news) => {
          if (this.#watching) this.#tell({ kind: 'api', news: this.#clean(news), warning: / Warning /.test(text) });
        },
      },
    });
  }

  #clean<T extends RainbondState | ClusterChangeEvent>(said: T): T {
    const clean = (_key: string, value: unknown) => (typeof value === 'string' ? this.#options.redact(value) : value);
    return JSON.parse(JSON.stringify(said, clean)) as T;
  }

  #silenceRainbond(problem: string): void {
    if (this.#plan.rainbond.kind !== 'none')
      this.#keep('rainbond', failedReading(this.#readings.rainbond, problem, Date.now()));
  }

  async #askApi(): Promise<void> {
    const asker = new ApiServerProber(this.#route, this.#plan, this.#options.kubeconfig);
    try {
      await this.#repeatedly('api', this.#everyMs.api, (signal) => asker.ask(signal));
    } finally {
      await asker.close();
    }
  }

  /** Polls only the services in the plan; other readings stay `unread`. */
  #asking(api: ApiClient): Promise<void>[] {
    const { registry, database, rainbond } = this.#plan;
    const route = this.#route;
    const everyMs = this.#everyMs;
    const bySsh = hostsBySsh(this.#plan).map(({ name }) => name);
    const etcd = hostsWithRole(this.#plan, 'etcd').map(internalAddressOf);
    const ports = entryPorts(this.#plan);
    const virtual = virtualAddress(this.#plan);
    const outside = rainbond.kind !== 'none';
    const certificates = new CertificateExpiryProber(route, this.#plan);
    const asking = [
      this.#repeatedly('certificates', everyMs.certificates, () => certificates.ask()),
      this.#repeatedly('etcd', everyMs.etcd, (signal) =>
        route.use((host) => fetchEtcdStatus(host, this.#plan, etcd, signal)),
      ),
      this.#repeatedly('etcdSpace', everyMs.etcdSpace, (signal) =>
        route.use((host) => fetchEtcdDatabaseSize(host, etcd, signal)),
      ),
      this.#repeatedly('filesystems', everyMs.disks, (signal) => fetchFilesystemUsage(route, bySsh, signal)),
      this.#repeatedly('disks', everyMs.disks, async (signal) => {
        const nodes = this.#readings.objects.value?.nodes.filter(({ ready }) => ready === 'ready') ?? [];
        return nodes.length === 0
          ? null
          : fetchKubeletDiskUsage(
              api,
              nodes.map(({ name }) => name),
              signal,
            );
      }),
    ];
    const address = probedAddress(this.#plan);
    if (address !== '' && ports.length > 0)
      asking.push(this.#repeatedly('entry', everyMs.entry, (signal) => probeEntryPorts(route, address, ports, signal)));
    const { hasCheckRoute = false, hasProtectionWatch = false } = this.#options;
    if (restrictsAdminAccess(this.#plan)) {
      asking.push(
        this.#repeatedly('protection', everyMs.protection, (signal) =>
          fetchFirewallStates(route, bySsh, hasProtectionWatch, signal),
        ),
      );
      if (hasProtectionWatch)
        asking.push(
          this.#repeatedly('openNamespaces', everyMs.protection, () => findUnprotectedNamespaces(api, this.#plan)),
        );
    }
    if (rainbondOf(this.#plan).apisix)
      asking.push(
        this.#repeatedly('gateways', everyMs.entry, (signal) =>
          probeGateways(route, this.#plan, hasCheckRoute, signal),
        ),
      );
    if (outside)
      asking.push(
        this.#repeatedly('entryCertificates', everyMs.certificates, (signal) =>
          fetchEntryCertificates(route, api, this.#plan, signal),
        ),
      );
    if (virtual) {
      const gateways = hostsWithRole(this.#plan, 'gateway').map(({ name }) => name);
      asking.push(this.#repeatedly('vip', everyMs.vip, (signal) => findVipHolders(route, virtual, gateways, signal)));
    }
    const apiVip = vipsOf(this.#plan).find((each) => each.entry === 'api')?.vip.address;
    if (apiVip && !this.#options.background) {
      const holders = hostsWithRole(this.#plan, 'control-plane').map(({ name }) => name);
      asking.push(this.#repeatedly('apiVip', everyMs.vip, (signal) => findVipHolders(route, apiVip, holders, signal)));
    }
    if (!this.#options.background)
      asking.push(
        this.#repeatedly('versions', versionsEveryMs, (signal) =>
          fetchComponentVersions(route, api, this.#plan, signal),
        ),
      );
    const nfs = nfsVolumesOf(this.#plan)?.server;
    if (nfs)
      asking.push(
        this.#repeatedly('nfs', everyMs.services, (signal) => probeNfsServer(route, this.#plan, nfs, signal)),
      );
    const askStorage = storageStatusEvaluator(this.#plan)?.ask;
    if (askStorage) asking.push(this.#repeatedly('storage', everyMs.services, (signal) => askStorage(api, signal)));
    if (outside && registry.kind === 'external' && registry.address !== '')
      asking.push(
        this.#repeatedly('registry', everyMs.services, (signal) =>
          route.use((host) => probeRegistryHealth(host, registry, signal)),
        ),
      );
    if (outside && database.kind === 'external' && database.credential !== '') asking.push(this.#askDatabase(database));
    return asking;
  }

  async #askDatabase(database: Extract<Plan['database'], { kind: 'external' }>): Promise<void> {
    const asker = new DatabaseProber(database);
    try {
      await this.#repeatedly('database', this.#everyMs.services, async (signal) => {
        const login = await this.#options.databaseLogin();
        if (!login) throw new Error(internalCheckError('credential-gone'));
        return this.#route.use((host) => asker.ask(host, login, signal));
      });
    } finally {
      asker.close();
    }
  }

  /** Polls and records the result or error. A null result keeps the previous reading and retries soon. */
  #repeatedly<K extends keyof Readings>(
    what: K,
    ms: number,
    ask: (signal: AbortSignal) => Promise<NonNullable<Readings[K]['value']> | null>,
  ): Promise<void> {
    const { signal } = this.#stop;
    return repeat(ms, signal, async () => {
      try {
        const value = await ask(signal);
        if (value === null) return 'not-yet';
        this.#keep(what, successfulReading(value, Date.now()) as Readings[K]);
      } catch (error) {
        if (!signal.aborted)
          this.#keep(what, failedReading<unknown>(this.#readings[what], wordsOf(error), Date.now()) as Readings[K]);
      }
      return 'done';
    });
  }

  #keep<K extends keyof Readings>(what: K, reading: Readings[K]): void {
    if (this.#stop.signal.aborted) return;
    this.#readings[what] = reading;
    // Only the UI shows these events. Background monitoring records its own timeline.
    if (!this.#options.background) this.#tellCapabilities();
    this.#options.changed();
  }

  #tellCapabilities(): void {
    for (const { id, state } of evaluateCapabilities({ plan: this.#plan, readings: this.#readings })) {
      const before = this.#states.get(id);
      this.#states.set(id, state);
      // Don't emit an event for the initial state.
      if (before !== undefined && before !== state && (before !== 'unknown' || state === 'down'))
        this.#tell({ kind: 'capability', capability: id, state });
    }
  }

  #tell(
    event:
      | Pick<Extract<ClusterEvent, { kind: 'api' }>, 'kind' | 'news' | 'warning'>
      | Pick<Extract<ClusterEvent, { kind: 'capability' }>, 'kind' | 'capability' | 'state'>,
  ): void {
    this.#eventId += 1;
    this.#events = [{ id: this.#eventId, at: Date.now(), ...event }, ...this.#events].slice(0, eventsKept);
    this.#options.changed();
  }
}

/** The truncated error message. A HostError's message includes its code and subject. */
function wordsOf(error: unknown): string {
  return (error instanceof Error ? error.message : String(error)).slice(0, 300);
}
