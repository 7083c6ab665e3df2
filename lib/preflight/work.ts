import type { PoolClient } from 'pg';
import { z } from 'zod';
import { readBundle } from '@/lib/artifacts/read-bundle';
import { targetOf } from '@/lib/hosts/target-of';
import { logUnexpected } from '@/lib/log/log';
import { sshEndpointOfHost } from '@/lib/plan/place';
import { internalAddressOf, type Plan } from '@/lib/plan/schema';
import { backupKinds } from '@/lib/runs/active-run';
import { refuseBusyHosts } from '@/lib/runs/busy-hosts';
import { RunError } from '@/lib/runs/run-error';
import { preflightQueue, queue } from '@/lib/runs/worker/queue';
import { startConcurrentWorkers } from '@/lib/runs/worker/start-concurrent-workers';
import { credentialSecret } from '@/lib/store/credentials';
import { artifactStore, bundleCacheDir } from '@/lib/store/data-dir';
import { databaseUrl } from '@/lib/store/database-url';
import { factsOf, saveFacts } from '@/lib/store/facts';
import { inTransaction } from '@/lib/store/in-transaction';
import { getRevision } from '@/lib/store/plans';
import { pool } from '@/lib/store/pool';
import type { PlanCluster } from './ask-cluster';
import { finalizeReport } from './closed-report';
import type { PreflightInput } from './preflight-input';
import type { Report } from './result';
import type { Secrets } from './run-probe';
import { runPreflight } from './session';
import { claimReport, type HeartbeatResult, installedHosts, recordHeartbeat, writeReport } from './store';

export type PreflightJob = { planId: string; reportId: string };

/** Dependencies for accessing clusters and hosts. */
export type PreflightDependencies = {
  /** Returns the state of the plan's cluster and how to connect to it. */
  clusterOf: (planId: string, plan: Plan) => Promise<PlanCluster>;
  /** Test overrides, such as host connections and the check catalogue. */
  session?: Partial<PreflightInput>;
};

/** Maximum concurrent preflights per process, each for a different plan. */
const atOnce = 20;
/** Minimum interval between report writes. A report for 200 hosts is 2 MB. */
const writeMs = 500;
/** Heartbeat interval. Each heartbeat also checks for a stop request. */
const beatMs = 1_000;

/** Processes preflight jobs from all Slipway instances until stopped. Another worker resumes unfinished jobs. */
export async function startPreflightWorker(ways: PreflightDependencies): Promise<{ stop: () => Promise<void> }> {
  const boss = await queue(databaseUrl());
  const stopping = new AbortController();
  const endWork = await startConcurrentWorkers<PreflightJob>(boss, preflightQueue, atOnce, ({ data, signal }) =>
    runPreflightJob(data, ways, AbortSignal.any([stopping.signal, signal])),
  );
  return {
    stop: async () => {
      const ended = endWork();
      stopping.abort();
      await ended;
    },
  };
}

/**
 * Runs a stored report's pending checks and saves results as they arrive.
 *
 * @param leave aborted on shutdown, which leaves the report for the next worker
 * @throws if `leave` aborts
 */
export async function runPreflightJob(
  { planId, reportId: id }: PreflightJob,
  ways: PreflightDependencies,
  leave: AbortSignal,
): Promise<void> {
  const report = await claimReport(id);
  if (!report) return;
  const { planRevision: revision, startedBy } = report;
  const { document: plan } = await getRevision(planId, revision);
  try {
    // A run may have started while this job had no worker.
    await inTransaction(pool(), (client) => assertHostsNotBusy(client, planId, plan));
  } catch (error) {
    if (!(error instanceof RunError)) throw error;
    await writeReport(finalizeReport(report, 'interrupted'));
    return;
  }
  const stop = new AbortController();
  const keeper = new Keeper(id, stop);
  try {
    const last = await runPreflight({
      ...(await inputOf({ planId, plan, revision, ways })),
      ...{ startedBy, id, previous: report, everyMs: writeMs },
      signal: AbortSignal.any([stop.signal, leave]),
      onReport: (next) => {
        if (!leave.aborted) keeper.keep(next);
      },
    });
    if (leave.aborted) throw new Error('Slipway is stopping');
    await keeper.end(last);
  } finally {
    await keeper.close();
  }
}

/**
 * Hosts are identified by their internal addresses.
 * @throws RunError `cluster-busy` if a run is modifying any of the plan's hosts
 */
export function assertHostsNotBusy(client: PoolClient, planId: string, { hosts }: Plan): Promise<void> {
  const addresses = hosts.flatMap((host) => [{ address: host.address }, { address: internalAddressOf(host) }]);
  // Allow preflight during backups: they don't affect the checks, and a repair may need a preflight first.
  return refuseBusyHosts(client, planId, addresses, backupKinds);
}

type Asked = { planId: string; plan: Plan; revision: number; ways: PreflightDependencies };

/** Builds the preflight input for a stored plan. */
export async function inputOf({ planId, plan, revision, ways }: Asked): Promise<PreflightInput> {
  const [cluster, installedOn, bundle] = await Promise.all([
    ways.clusterOf(planId, plan),
    installedHosts(planId),
    plan.artifacts.kind === 'bundle' && plan.artifacts.folder !== ''
      ? readBundle(plan.artifacts.folder, { cacheDir: bundleCacheDir() })
      : null,
  ]);
  const saving: Promise<void>[] = [];
  return {
    context: { plan, bundle, cluster: cluster.exists, installedOn },
    openCluster: cluster.open,
    ...{ planId, planRevision: revision, startedBy: '', targetOf, secrets: storedSecrets(plan) },
    install: {
      store: artifactStore(),
      facts: async () => {
        await Promise.allSettled(saving);
        return factsOf(plan.hosts);
      },
    },
    onFacts: (host, facts) => {
      const saved = saveFacts(sshEndpointOfHost(host), facts);
      saving.push(saved);
      return saved;
    },
    onUnexpected: (where, error) => logUnexpected('preflight', where, error),
    ...ways.session,
  };
}

/** Serializes report writes, keeping only the latest pending one, and sends heartbeats. */
class Keeper {
  readonly #id: string;
  readonly #stop: AbortController;
  readonly #beating: NodeJS.Timeout;
  #next: Report | null = null;
  #writing: Promise<void> | null = null;

  constructor(id: string, stop: AbortController) {
    this.#id = id;
    this.#stop = stop;
    this.#beating = setInterval(() => {
      if (!this.#writing) this.#hear(recordHeartbeat(id)).catch(() => {});
    }, beatMs);
  }

  keep(report: Report): void {
    this.#next = report;
    this.#writing ??= this.#write().finally(() => {
      this.#writing = null;
    });
  }

  async #write(): Promise<void> {
    while (this.#next) {
      const report = this.#next;
      this.#next = null;
      // A brief database outage is harmless: the next write includes these results.
      await this.#hear(writeReport(report)).catch((error: unknown) => logUnexpected('preflight', this.#id, error));
    }
  }

  async #hear(word: Promise<HeartbeatResult>): Promise<void> {
    if ((await word) !== 'go-on') this.#stop.abort();
  }

  /** Saves the final report, with retries in case the database is briefly unavailable. */
  async end(last: Report): Promise<void> {
    await this.close();
    for (let tries = 1; ; tries++) {
      try {
        await writeReport(last);
        return;
      } catch (error) {
        if (tries === 20) throw error;
        await new Promise((resolve) => setTimeout(resolve, writeMs));
      }
    }
  }

  async close(): Promise<void> {
    clearInterval(this.#beating);
    this.#next = null;
    await this.#writing;
  }
}

const certificateSchema = z.object({ certificate: z.string(), privateKey: z.string(), ca: z.string().default('') });

/** Credentials for service probes. User names come from the plan, because stored passwords have none. */
function storedSecrets(plan: Plan): Secrets {
  const userOf = (credential: string): string => {
    for (const service of [plan.database, plan.registry])
      if (service.kind === 'external' && service.credential === credential) return service.user;
    return '';
  };
  return {
    secret: async (credential) => {
      const found = credential === '' ? null : await credentialSecret(credential);
      return found?.secret.kind === 'password' ? { user: userOf(credential), password: found.secret.password } : null;
    },
    clientCertificate: async (credential) => {
      const found = credential === '' ? null : await credentialSecret(credential);
      const parsed = certificateSchema.safeParse(found?.secret);
      if (!parsed.success) return null;
      const { ca, certificate, privateKey } = parsed.data;
      return { ca, certificate, key: privateKey };
    },
  };
}
