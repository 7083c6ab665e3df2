import { connect } from '@/lib/hosts/connect';
import { HostError } from '@/lib/hosts/error';
import { HostPool } from '@/lib/hosts/pool';
import { targetOf } from '@/lib/hosts/target-of';
import { ApiClient } from '@/lib/kubernetes/api-client';
import { kubeconfigExpiry } from '@/lib/kubernetes/kubeconfig-expiry';
import type { Plan, PlanHost } from '@/lib/plan/schema';
import type { OpenCluster } from '@/lib/preflight/ask-cluster';
import { loadValues } from '@/lib/runs/steps/run-values';
import { credentialSecret } from '@/lib/store/credentials';
import { getPlan } from '@/lib/store/plans';
import { pool } from '@/lib/store/pool';
import { unseal } from '@/lib/store/seal';
import { CertificateExpiryProber } from './ask-certificates';
import { routeOf } from './control-plane-route';
import { type ClusterWithKubeconfig, type Installed, loadInstalledState, madeCluster } from './installed';
import { hasFix } from './installed-fixes';
import { ClusterReader } from './reader';
import type { CertificateExpiry } from './readings';
import { LoginFailureBackoff } from './refused-logins';
import { fetchComponentVersions } from './versions/fetch-versions';
import type { LiveVersions } from './versions/live-versions';

/** Connect timeout in milliseconds before the next host is tried. */
const connectMs = 5_000;

/** A cluster reader, with a key that identifies the runs behind the installed state. */
export type OpenReader = { madeBy: string; reader: ClusterReader };

/** Starts monitoring the cluster from the plan's latest install, finished or not; null if there is none. */
export async function openReader(
  planId: string,
  changed: () => void,
  background = false,
): Promise<(OpenReader & { installed: Installed }) | null> {
  const made = await madeCluster(planId);
  if (!made) return null;
  const { installed, kubeconfig } = made;
  const { plan, runId } = installed;
  const { redactor } = await loadValues(pool(), (sealed) => unseal(sealed), runId);
  const reader = new ClusterReader({
    planId,
    plan,
    kubeconfig,
    pool: hostsOf(planId, plan),
    databaseLogin: () => databaseLogin(plan),
    redact: (text) => redactor.line(text),
    hasCheckRoute: hasFix(installed, 'gateway-failover'),
    hasVolumeFailover: hasFix(installed, 'volume-failover'),
    hasProtectionWatch: hasFix(installed, 'protection-watch'),
    maintenance: installed.maintenance,
    background,
    changed,
  });
  reader.start();
  return { madeBy: runsOf(installed), reader, installed };
}

/** A key that identifies the runs behind the installed state, or null. Doesn't contact the cluster. */
export async function madeBy(planId: string): Promise<string | null> {
  const installed = await loadInstalledState(planId);
  return installed && runsOf(installed);
}

const runsOf = ({ runId, uninstalledBy, removed, plan, fixes, maintenance }: Installed): string =>
  [runId, uninstalledBy ?? '', JSON.stringify([plan, fixes, maintenance]), ...removed].join(' ');

/**
 * Runs `work` with an API client tunnelled through any reachable control plane; null if no cluster is installed.
 *
 * @throws HostError if no control plane is reachable
 */
export async function askCluster<T>(planId: string, work: (api: ApiClient) => Promise<T>): Promise<T | null> {
  const made = await madeCluster(planId);
  if (!made) return null;
  const { api, close } = await openInstalledCluster(made);
  try {
    return await work(api);
  } finally {
    await close();
  }
}

/**
 * Expiry dates of the served certificates and the stored kubeconfig; null if no cluster is installed.
 *
 * @throws HostError if no control plane is reachable
 */
export async function fetchCertificateExpiries(planId: string): Promise<CertificateExpiry[] | null> {
  const made = await madeCluster(planId);
  if (!made) return null;
  const { installed, kubeconfig } = made;
  const hosts = hostsOf(planId, installed.plan);
  try {
    const served = await new CertificateExpiryProber(routeOf(hosts, installed.plan, kubeconfig), installed.plan).ask();
    const endsAt = kubeconfigExpiry(kubeconfig);
    return endsAt === null ? served : [...served, { kind: 'kubeconfig', host: '', endsAt }];
  } finally {
    await hosts.close();
  }
}

/**
 * Connects to an installed cluster's API over SSH through any control plane.
 *
 * @throws HostError if none is reachable
 */
export async function openInstalledCluster({ installed, kubeconfig }: ClusterWithKubeconfig): Promise<OpenCluster> {
  const hosts = hostsOf(installed.planId, installed.plan);
  const route = routeOf(hosts, installed.plan, kubeconfig);
  const api = await ApiClient.open({ kubeconfig, tunnel: () => route.toApi() });
  const close = async () => {
    await api.close();
    await hosts.close();
  };
  try {
    // Connect first to surface SSH errors; the tunnel would only report a closed connection.
    await route.use(async () => {});
    return { api, close };
  } catch (error) {
    await close();
    throw error;
  }
}

/** @throws if a host or the API is unreachable */
export async function readLiveVersions({ installed, kubeconfig }: ClusterWithKubeconfig): Promise<LiveVersions> {
  const { planId, plan } = installed;
  const hosts = hostsOf(planId, plan);
  const route = routeOf(hosts, plan, kubeconfig);
  const api = await ApiClient.open({ kubeconfig, tunnel: () => route.toApi() });
  try {
    const versions = await fetchComponentVersions(route, api, plan, new AbortController().signal);
    const [unreached] = route.unreached.values();
    if (unreached) throw unreached;
    return versions;
  } finally {
    await api.close();
    await hosts.close();
  }
}

export function hostsOf(planId: string, plan: Plan): HostPool {
  const refused = new LoginFailureBackoff();
  return new HostPool({
    targetOf: async (name) => targetOf(await hostNow(planId, plan, name)),
    connect: (target, options) =>
      refused.guard(target, () => connect(target, { ...options, timeoutMs: connectMs, patienceMs: connectMs })),
  });
}

/** Prefers the latest plan: a host's credential or jump host may have changed since the install. */
async function hostNow(planId: string, plan: Plan, name: string): Promise<PlanHost> {
  const newest = (await getPlan(planId).catch(() => null))?.document;
  const host = [...(newest?.hosts ?? []), ...plan.hosts].find((each) => each.name === name);
  if (!host) throw new HostError('name-not-found', { host: name });
  return host;
}

async function databaseLogin({ database }: Plan): Promise<{ user: string; password: string } | null> {
  if (database.kind !== 'external') return null;
  const found = await credentialSecret(database.credential);
  return found?.secret.kind === 'password' ? { user: database.user, password: found.secret.password } : null;
}
