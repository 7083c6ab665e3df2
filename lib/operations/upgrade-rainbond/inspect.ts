import type { V1Node, V1Pod } from '@kubernetes/client-node';
import { askCluster } from '@/lib/cluster/open-reader';
import { runningRelease } from '@/lib/cluster/running-release';
import type { ApiClient } from '@/lib/kubernetes/api-client';
import { nodeReady } from '@/lib/kubernetes/cluster-state';
import {
  emptyRainbondObjects,
  operatorName,
  type RainbondCluster,
  type RbdComponent,
} from '@/lib/kubernetes/rainbond/objects';
import { rainbondState } from '@/lib/kubernetes/rainbond/rainbond-state';
import { problemOf } from '../problem-of';
import type { RunningReleases } from './releases';

/** Rainbond's state before an upgrade. */
export type RainbondPreUpgradeState = {
  /** Null if no component's image has a release tag. */
  running: RunningReleases | null;
  ill: { name: string; ready: number; wanted: number }[];
  /** Nodes that aren't Ready. */
  nodes: string[];
};

const deadlineMs = 15_000;

/** Reads Rainbond's state from the plan's cluster without changing it. */
export async function readRainbond(
  planId: string,
): Promise<{ ok: true; look: RainbondPreUpgradeState } | { ok: false; problem: string }> {
  try {
    const look = await askCluster(planId, inspectRainbond);
    return look ? { ok: true, look } : { ok: false, problem: '' };
  } catch (error) {
    return { ok: false, problem: problemOf(error) };
  }
}

/** @throws KubernetesApiError */
export async function inspectRainbond(api: Pick<ApiClient, 'list'>): Promise<RainbondPreUpgradeState> {
  const own = '/apis/rainbond.io/v1alpha1/namespaces/rbd-system';
  const [[cluster = null], components, pods, nodes] = await Promise.all([
    api.list<RainbondCluster>(`${own}/rainbondclusters`, { deadlineMs }),
    api.list<RbdComponent>(`${own}/rbdcomponents`, { deadlineMs }),
    api.list<V1Pod>('/api/v1/namespaces/rbd-system/pods', { deadlineMs }),
    api.list<V1Node>('/api/v1/nodes', { deadlineMs }),
  ]);
  const state = rainbondState({ ...emptyRainbondObjects, cluster, components, pods }, Date.now());
  const found = state?.components ?? [];
  const operator = found.some(({ name }) => name === operatorName) ? [] : [{ name: operatorName, ready: 0, wanted: 1 }];
  return {
    running: runningRelease(found),
    ill: [...operator, ...found.filter(({ ready, wanted }) => ready < wanted)].map(({ name, ready, wanted }) => ({
      ...{ name, ready, wanted },
    })),
    nodes: nodes.filter((node) => nodeReady(node) !== 'ready').map(({ metadata }) => metadata?.name ?? ''),
  };
}
