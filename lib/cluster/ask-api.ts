import { ApiClient } from '@/lib/kubernetes/api-client';
import { KubernetesApiError } from '@/lib/kubernetes/api-error';
import { nodeBalancerOf } from '@/lib/modules/entry/of-plan';
import { hostsWithRole, internalAddressOf, type Plan } from '@/lib/plan/schema';
import type { ControlPlaneRoute } from './control-plane-route';
import { Latencies } from './latencies';
import type { ApiReading, ApiServer } from './readings';

const deadlineMs = 5_000;
/** Sample size for percentiles: five minutes of one server, polled every two seconds. */
const latenciesKept = 150;

type Way = { host: string; address: string; api: ApiClient };

/** The API endpoint for clients: a virtual IP or load balancer. Null if they connect directly to a control plane. */
function apiAddress(plan: Plan): { address: string; port: number } | null {
  const { api, application } = plan.entry;
  if (api.kind === 'host' || api.kind === 'node-balancer') return nodeBalancerOf(plan)?.api ?? null;
  const at = api.kind === 'application-entry' ? (application.kind === 'none' ? null : application) : api;
  if (!at || at.address === '') return null;
  return { address: at.address, port: api.kind === 'load-balancer' ? api.port : 6443 };
}

/** Checks /readyz on every API server and on the client endpoint, through an SSH tunnel into the cluster network. */
export class ApiServerProber {
  readonly #route: ControlPlaneRoute;
  readonly #kubeconfig: string;
  readonly #places: { host: string; address: string; port: number }[];
  readonly #latencies = new Latencies(latenciesKept);
  #ways: Promise<Way[]> | null = null;

  constructor(route: ControlPlaneRoute, plan: Plan, kubeconfig: string) {
    this.#route = route;
    this.#kubeconfig = kubeconfig;
    const entry = apiAddress(plan);
    this.#places = [
      ...hostsWithRole(plan, 'control-plane').map((host) => ({
        host: host.name,
        address: internalAddressOf(host),
        port: 6443,
      })),
      ...(entry ? [{ host: '', ...entry }] : []),
    ];
  }

  /** @throws HostError if no control plane is reachable over SSH */
  async ask(signal: AbortSignal): Promise<ApiReading> {
    await this.#route.use(async () => {});
    this.#ways ??= Promise.all(this.#places.map((place) => this.#way(place)));
    const ways = await this.#ways;
    const askAll = () => Promise.all(ways.map((way) => this.#askOne(way, signal)));
    let servers = await askAll();
    if (servers.every(({ ready }) => !ready)) {
      // The SSH connection may have been lost meanwhile, which would invalidate the results.
      await this.#route.use(async () => {});
      if (await this.#leaveIsolatedHost(signal)) servers = await askAll();
    }
    return { servers, p50: this.#latencies.percentile(0.5), p99: this.#latencies.percentile(0.99) };
  }

  async close(): Promise<void> {
    const ways = await (this.#ways ?? []);
    await Promise.all(ways.map(({ api }) => api.close()));
  }

  /** From an isolated host, the whole cluster appears down. Switches to a host whose own API server is ready. */
  async #leaveIsolatedHost(signal: AbortSignal): Promise<boolean> {
    const others = this.#places.filter(({ host }) => this.#route.alternatives.includes(host));
    const asked = others.map(async ({ host, address, port }) => {
      const tunnel = () => this.#route.on(host, (connection) => connection.forward(address, port));
      const api = await ApiClient.open({ kubeconfig: this.#kubeconfig, tunnel });
      return this.#askOne({ host, address, api }, signal).finally(() => api.close());
    });
    const found = (await Promise.all(asked)).find(({ ready }) => ready);
    if (found) await this.#route.moveTo(found.host);
    return found !== undefined;
  }

  async #way({ host, address, port }: { host: string; address: string; port: number }): Promise<Way> {
    const tunnel = () => this.#route.to(address, port);
    return { host, address: `${address}:${port}`, api: await ApiClient.open({ kubeconfig: this.#kubeconfig, tunnel }) };
  }

  async #askOne({ host, address, api }: Way, signal: AbortSignal): Promise<ApiServer> {
    try {
      const { status, text, ms } = await api.ask('/readyz', { deadlineMs, signal });
      const ready = status === 200;
      if (ready && ms !== null) this.#latencies.add(ms);
      // The body lists dozens of checks, and marks the failed ones.
      const cause = text.match(/(?<=^\[-\]).*/gm)?.join('; ') ?? text;
      return { host, address, ready, found: ready ? '' : `HTTP ${status} ${cause.slice(0, 200)}`.trim() };
    } catch (error) {
      return { host, address, ready: false, found: foundBy(error) };
    }
  }
}

/** The network or TLS error message, falling back to the error code. */
function foundBy(error: unknown): string {
  if (error instanceof KubernetesApiError) return String(error.values.found ?? error.code);
  return error instanceof Error ? error.message : String(error);
}
