import { connect } from 'node:net';
import type { Duplex } from 'node:stream';
import { Failover } from '@/lib/kubernetes/failover';
import { serverOf } from '@/lib/kubernetes/server-of';
import { watchCluster } from '@/lib/kubernetes/watch-cluster';
import type { Engine } from '@/lib/runs/engine';

const apiPort = 6443;
/** Timeout for a direct connection. */
const connectMs = 10_000;

type Watch = Parameters<Engine['watchCluster']>[0];

/**
 * Watches the run's cluster. A cluster that Slipway creates is reached over SSH through any reachable control plane, so
 * no direct route is needed. An existing cluster is reached at its kubeconfig's address, directly or through the Helm
 * host, as the plan specifies.
 */
export const watchClusterOverSsh: Engine['watchCluster'] = async (watch) => {
  const { kubeconfig, runbook, sink, signal } = watch;
  const { namespaces = [], rainbond = false, existing } = runbook.watch ?? {};
  const tunnel = existing ? toExisting(watch, existing.through) : throughControlPlanes(watch);
  await watchCluster({ kubeconfig, tunnel, namespaces, rainbond, sink, signal });
};

function toExisting({ kubeconfig, hosts }: Watch, through: string): () => Promise<Duplex> {
  const server = serverOf(kubeconfig);
  if (!server) throw new Error('the kubeconfig has no current cluster');
  const { host, port } = server;
  return through === '' ? () => connected(host, port) : () => hosts.forward(through, host, port);
}

function connected(host: string, port: number): Promise<Duplex> {
  return new Promise((resolve, reject) => {
    const socket = connect({ host, port, timeout: connectMs });
    socket.once('timeout', () => socket.destroy(new Error(`no answer from ${host}:${port}`)));
    socket.once('error', reject);
    socket.once('connect', () => {
      socket.setTimeout(0);
      socket.off('error', reject);
      resolve(socket);
    });
  });
}

function throughControlPlanes({ runbook, hosts }: Watch): () => Promise<Duplex> {
  const controlPlanes = new Failover(runbook.hosts.filter(({ roles }) => roles.includes('control-plane')));
  return () => controlPlanes.use(({ name }) => hosts.forward(name, '127.0.0.1', apiPort));
}
