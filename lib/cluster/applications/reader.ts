import { setTimeout as sleep } from 'node:timers/promises';
import type { ApiClient } from '@/lib/kubernetes/api-client';
import type { WorkloadsSnapshot } from '@/lib/kubernetes/workloads/reading';
import { readRoutes } from '@/lib/kubernetes/workloads/routes';
import { longhornDriver, readVolumeReplicas } from '@/lib/kubernetes/workloads/volume-replicas';
import type { Plan } from '@/lib/plan/schema';
import { current, emptyReading, failedReading, type Reading, successfulReading } from '../reading';
import { repeat } from '../repeat';
import { type ClaimSummary, claimSummaryOf } from './claims';
import type { ApplicationSummary, Component } from './component';
import { type ApplicationReadings, componentsOf } from './components-of';
import type { ConsoleNames } from './names';
import { summaryOf } from './summary';

export type ApplicationList = {
  /** If false, the workloads can't be read now, and `components` is the last known list. */
  live: boolean;
  /** When the list was last known to be current; null if it has never been read. */
  at: number | null;
  /** Rainbond's display names are unavailable, so those from Kubernetes are used. */
  namesMissing: boolean;
  components: Component[];
};

type Options = Pick<ApplicationReadings, 'gatewayRetries' | 'releasesVolumes'> & {
  planId: string;
  plan: Plan;
  /** Fetches Rainbond's display names; null if the plan has no Rainbond. */
  fetchDisplayNames: (() => Promise<ConsoleNames>) | null;
  unanswering: () => string[];
  changed: () => void;
  signal: AbortSignal;
};

/** Names, routes and volume replicas are polled: soon after a change or a failure, and otherwise rarely. */
const pollMs = { soon: 20_000, retry: 60_000, rarely: 300_000 };
/** How long a request waits for the first listing, and then for the polled parts. */
const patienceMs = { workloads: 15_000, details: 5_000 };

// Stored on globalThis, because the server and Next.js pages each load their own copy of this module.
const place = globalThis as typeof globalThis & {
  slipwayApplications?: { readers: Map<ApplicationReader, string>; names: Map<string, ConsoleNames> };
};
place.slipwayApplications ??= { readers: new Map(), names: new Map() };
/** `names` outlives readers, because a host failure often takes the console's database down too. */
const shared = place.slipwayApplications;

/** Returns an application reader that is already running for this plan, preferring a connected reader. */
export function runningReader(planId: string): ApplicationReader | undefined {
  const readers = [...shared.readers].filter(([, id]) => id === planId).map(([reader]) => reader);
  return readers.find(({ live }) => live) ?? readers[0];
}

/** Collects the readings for `componentsOf`, and caches its result. */
export class ApplicationReader {
  readonly #options: Options;
  readonly #listed = Promise.withResolvers<void>();
  #api: Pick<ApiClient, 'list'> | null = null;
  #workloads: Reading<WorkloadsSnapshot> = emptyReading;
  readonly #details: Pick<ApplicationReadings, 'routes' | 'replicas'> = { routes: null, replicas: null };
  #polled = { at: 0, after: '', failed: false };
  #polling: Promise<void> | null = null;
  #cache: { key: string; components: Component[]; summary: ApplicationSummary } | null = null;
  #affected: ApplicationSummary['affected'] = [];

  constructor(options: Options) {
    this.#options = options;
  }

  get live(): boolean {
    return current(this.#workloads) !== null;
  }

  /** Polls until aborted. */
  async run(api: Pick<ApiClient, 'list'>): Promise<void> {
    const { planId, signal } = this.#options;
    this.#api = api;
    shared.readers.set(this, planId);
    await repeat(pollMs.soon, signal, async () => {
      if (!this.live) return 'not-yet';
      await this.#poll(this.#polled.failed ? pollMs.retry : pollMs.rarely);
      return 'done';
    });
    shared.readers.delete(this);
    this.#listed.resolve();
  }

  /** @param workloads null while the workloads can't be read */
  update(workloads: WorkloadsSnapshot | null): void {
    this.#workloads = workloads
      ? successfulReading(workloads, Date.now())
      : failedReading(this.#workloads, '', Date.now());
    if (workloads) this.#cache = null;
    this.#listed.resolve();
    this.#options.changed();
  }

  summary(): ApplicationSummary | undefined {
    return this.live ? this.#evaluate()?.summary : undefined;
  }

  claims(): ClaimSummary | undefined {
    const workloads = current(this.#workloads);
    return workloads ? claimSummaryOf(workloads) : undefined;
  }

  /** @param maxAgeMs maximum age of cached names, routes and volume replicas */
  async list(maxAgeMs: number): Promise<ApplicationList> {
    const within = (ms: number, work: Promise<void>) => Promise.race([work, sleep(ms, null, { ref: false })]);
    await within(patienceMs.workloads, this.#listed.promise);
    await within(patienceMs.details, this.#poll(maxAgeMs));
    const { planId, fetchDisplayNames } = this.#options;
    const { value, silentSince } = this.#workloads;
    return {
      live: this.live,
      at: value && (silentSince ?? Date.now()),
      namesMissing: fetchDisplayNames !== null && !shared.names.has(planId),
      components: this.#evaluate()?.components ?? [],
    };
  }

  #evaluate() {
    const workloads = this.#workloads.value;
    if (!workloads) return null;
    const { plan, planId, fetchDisplayNames, gatewayRetries, releasesVolumes } = this.#options;
    const unanswering = this.#options.unanswering();
    const key = unanswering.join();
    if (this.#cache?.key !== key) {
      const names = fetchDisplayNames && (shared.names.get(planId) ?? null);
      const components = componentsOf(plan, {
        ...this.#details,
        workloads,
        names,
        unanswering,
        gatewayRetries,
        releasesVolumes,
      });
      const lost = workloads.nodes.filter(({ ready }) => !ready).map(({ name }) => name);
      this.#cache = { key, components, summary: summaryOf(components, lost, this.#affected) };
      this.#affected = this.#cache.summary.affected;
    }
    return this.#cache;
  }

  /** Refreshes names, routes and volume replicas. A failed query leaves its previous value in place. */
  async #poll(maxAgeMs: number): Promise<void> {
    if (this.#polling) return this.#polling;
    const [api, workloads] = [this.#api, current(this.#workloads)];
    if (!api || !workloads) return;
    const { controllers, volumes, nodes } = workloads;
    const after = [
      controllers.length,
      controllers.at(-1)?.name,
      volumes.length,
      nodes.map(({ ready }) => ready),
    ].join();
    if (after === this.#polled.after && Math.abs(Date.now() - this.#polled.at) < maxAgeMs) return;

    const { planId, fetchDisplayNames, signal, changed } = this.#options;
    const parts = [
      fetchDisplayNames?.().then((names) => shared.names.set(planId, names)),
      readRoutes(api, signal).then((routes) => Object.assign(this.#details, { routes })),
      volumes.some(({ driver }) => driver === longhornDriver) &&
        readVolumeReplicas(api, signal).then((replicas) => Object.assign(this.#details, { replicas })),
    ].map(async (part) => {
      await part;
      this.#cache = null;
    });
    this.#polling = Promise.allSettled(parts).then((results) => {
      this.#polled = { at: Date.now(), after, failed: results.some(({ status }) => status === 'rejected') };
      this.#polling = null;
      if (!signal.aborted) changed();
    });
    return this.#polling;
  }
}
