import type { KubernetesObject, V1Node, V1PersistentVolumeClaim, V1Pod, V1StorageClass } from '@kubernetes/client-node';
import type { ApiClient } from './api-client';
import { ClusterObjects } from './cluster-objects';
import type { ClusterObjectsSnapshot } from './objects-reading';
import { WatchClient } from './watch-client';
import { watchWithRetry } from './watch-cluster';
import type { WorkloadsSnapshot } from './workloads/reading';
import { WorkloadStore } from './workloads/store';

export type WatchObjectsOptions = {
  api: ApiClient;
  signal: AbortSignal;
  /** Whether the plan's storage deletes its pods from a failed node. */
  freesPods?: boolean;
  /** Minimum milliseconds between `changed` calls. Default: 500. */
  everyMs?: number;
  /** Receives the current state once the initial listing is complete. */
  changed: (objects: ClusterObjectsSnapshot) => void;
  /** Called when a watch fails. `changed` is called again after recovery. */
  away: () => void;
  /**
   * Receives workload updates, or null when any watch fails. Failures of workload-only watches don't affect the other
   * callbacks.
   */
  workloads: (reading: WorkloadsSnapshot | null) => void;
};

type Handler<T> = { seen: (object: T) => void; gone: (object: T) => void };

/** Watches a cluster's nodes, workloads, pods and storage until aborted. */
export async function watchObjects(options: WatchObjectsOptions): Promise<void> {
  const { api, signal, everyMs = 500, changed, away, workloads } = options;
  const client = new WatchClient(api.config, signal);
  const objects = new ClusterObjects(options.freesPods);
  const store = new WorkloadStore();
  const watches: { works: boolean; essential: boolean }[] = [];
  let timer: NodeJS.Timeout | null = null;
  const show = () => {
    timer ??= setTimeout(() => {
      timer = null;
      if (signal.aborted) return;
      if (watches.every(({ works }) => works)) workloads(store.reading());
      if (watches.every(({ works, essential }) => works || !essential)) changed(objects.reading());
    }, everyMs);
  };
  const watch = <T extends KubernetesObject>(
    path: string,
    forWorkloads: Handler<T> | null,
    forObjects?: Handler<T>,
  ) => {
    const state = { works: false, essential: forObjects !== undefined };
    watches.push(state);
    const on = (event: keyof Handler<T>) => (object: T) => {
      const whole = moveContent(object);
      forWorkloads?.[event](whole);
      forObjects?.[event](whole);
      show();
    };
    const health = (works: boolean) => {
      state.works = works;
      if (works) return show();
      workloads(null);
      if (state.essential) away();
    };
    return watchWithRetry(() => client.informer<T>(path), {
      seen: on('seen'),
      gone: on('gone'),
      clear: () => {},
      health,
      signal,
    });
  };
  await Promise.all([
    watch<V1Node>('/api/v1/nodes', store.nodes, {
      seen: (node) => objects.node(node),
      gone: (node) => objects.nodeGone(node),
    }),
    watch<V1Pod>('/api/v1/pods', store.pods, { seen: (pod) => objects.pod(pod), gone: (pod) => objects.podGone(pod) }),
    watch<V1PersistentVolumeClaim>('/api/v1/persistentvolumeclaims', store.claims, {
      seen: (claim) => objects.claim(claim),
      gone: (claim) => objects.claimGone(claim),
    }),
    watch<V1StorageClass>('/apis/storage.k8s.io/v1/storageclasses', null, {
      seen: (one) => objects.storageClass(one),
      gone: (one) => objects.storageClassGone(one),
    }),
    watch('/api/v1/persistentvolumes', store.volumes),
    ...Object.entries(store.controllers).map(([resource, handler]) => watch(`/apis/apps/v1/${resource}`, handler)),
  ]);
  if (timer) clearTimeout(timer);
}

/** An informer retains every object, but needs only its name and version. Returns a copy, and empties the original. */
function moveContent<T extends KubernetesObject>(object: T): T {
  const whole = { ...object };
  const { namespace, name, resourceVersion } = object.metadata ?? {};
  Object.assign(object, { metadata: { namespace, name, resourceVersion }, spec: undefined, status: undefined });
  return whole;
}
