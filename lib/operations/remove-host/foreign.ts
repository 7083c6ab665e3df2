import { madeCluster } from '@/lib/cluster/installed';
import { openMade } from '@/lib/cluster/open-reader';
import type { ApiClient } from '@/lib/kubernetes/api-client';
import { serverOf } from '@/lib/kubernetes/server-of';
import { internalAddressOf, type Plan, type PlanHost } from '@/lib/plan/schema';
import { kubeadmSettings } from '../kubeadm-settings';
import type { Refusal } from './judge';

/** What the plan doesn't say of a cluster of kubeadm that was there before it. */
export type Foreign = {
  /** Name or address at which all hosts reach the API; '' where kubeadm noted none. */
  endpoint: string;
  /** Folder of etcd's data; null when others run etcd. */
  etcdData: string | null;
  /** Where the console's kubeconfig leads; '' when that can't be told. */
  server: string;
};

/** Null where kubeadm left no notes. @throws KubernetesApiError */
export async function readSettings(api: Pick<ApiClient, 'get'>): Promise<Omit<Foreign, 'server'> | null> {
  const settings = await kubeadmSettings(api);
  if (!settings) return null;
  const { controlPlaneEndpoint, etcd } = settings;
  return {
    endpoint: controlPlaneEndpoint.replace(/:\d+$/, ''),
    etcdData: etcd.external ? null : (etcd.local?.dataDir ?? '/var/lib/etcd'),
  };
}

/** @throws HostError, KubernetesApiError */
export async function readForeign(planId: string): Promise<Foreign | null> {
  const made = await madeCluster(planId);
  if (!made) return null;
  const { api, close } = await openMade(made);
  try {
    const settings = await readSettings(api);
    return settings && { ...settings, server: serverOf(made.kubeconfig)?.host ?? '' };
  } finally {
    await close();
  }
}

/** What only such a cluster can say against it. */
export function refusedByForeign(plan: Plan, host: PlanHost, foreign: Foreign | null): Refusal | null {
  const refuse = (code: Refusal['code']): Refusal => ({ code, values: { host: host.name } });
  const own = [host.name, host.address, internalAddressOf(host)];
  if (!foreign) return refuse('not-kubeadm');
  if (plan.kubernetes.runner === host.name) return refuse('is-runner');
  if (own.includes(foreign.endpoint)) return refuse('is-endpoint');
  return own.includes(foreign.server) ? refuse('is-server') : null;
}
