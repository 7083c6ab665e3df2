import type { V1Pod } from '@kubernetes/client-node';
import { forEachWithConcurrency } from '@/lib/concurrency';
import type { ApiClient } from '@/lib/kubernetes/api-client';
import { redacted } from '@/lib/runs/logs/redact';
import { type Collection, fileName, json } from './collection';
import { secretName } from './scrubber';
import { isSystemNamespace, isSystemPod } from './system-pods';

type Item = { metadata?: { name?: string; namespace?: string } };

/** Neither Secrets nor ConfigMaps are ever requested. */
const lists = {
  nodes: '/api/v1/nodes',
  events: '/api/v1/events',
  services: '/api/v1/services',
  'persistent-volume-claims': '/api/v1/persistentvolumeclaims',
  'persistent-volumes': '/api/v1/persistentvolumes',
  'storage-classes': '/apis/storage.k8s.io/v1/storageclasses',
  'volume-attachments': '/apis/storage.k8s.io/v1/volumeattachments',
  deployments: '/apis/apps/v1/deployments',
  'daemon-sets': '/apis/apps/v1/daemonsets',
  'stateful-sets': '/apis/apps/v1/statefulsets',
  'disruption-budgets': '/apis/policy/v1/poddisruptionbudgets',
};
const ofRainbond = {
  'rainbond-clusters': '/apis/rainbond.io/v1alpha1/namespaces/rbd-system/rainbondclusters',
  'rainbond-components': '/apis/rainbond.io/v1alpha1/namespaces/rbd-system/rbdcomponents',
};
const mostLogs = 100;

export type ApiCollectionOptions = {
  rainbond: boolean;
  /** Nodes whose pod logs are read over SSH instead. */
  bySsh: string[];
  signal: AbortSignal;
};

/**
 * Collects the cluster's objects. Adds their secret values to `found` for redaction from logs, because Slipway doesn't
 * know an imported cluster's passwords.
 */
export async function collectApi(
  collection: Collection,
  api: ApiClient,
  { rainbond, bySsh, signal }: ApiCollectionOptions,
  found: Set<string>,
): Promise<void> {
  const options = { signal, deadlineMs: 15_000 };
  // Fail early if the API server is down, instead of waiting for each list to time out.
  const ready = await api.ask('/readyz', { ...options, query: { verbose: 'true' } });
  collection.add('cluster/readyz.txt', ready.text);
  const keep = (name: string, items: unknown) =>
    collection.add(`cluster/${name}.json`, json(withoutSecrets(items, found)));
  await forEachWithConcurrency(Object.entries({ ...lists, ...(rainbond && ofRainbond) }), 4, ([name, path]) =>
    collection.attempt(`cluster/${name}.json`, async () => {
      const items = await api.list<Item>(path, options);
      keep(name, name === 'persistent-volume-claims' ? items.map(withoutAnnotations) : items.filter(isOfSystem));
    }),
  );
  await collection.attempt('cluster/pods.json', async () => {
    const pods = await api.list<V1Pod>('/api/v1/pods', options);
    const ours = ({ metadata }: V1Pod) => isSystemPod(metadata?.namespace ?? '', metadata?.name ?? '');
    keep('pods', pods.filter(ours));
    keep('application-pods', pods.filter((pod) => !ours(pod)).map(stateOf));
    const logs = pods.filter((pod) => ours(pod) && !bySsh.includes(pod.spec?.nodeName ?? '')).flatMap(logsOf);
    if (logs.length > mostLogs) collection.gaps.set('cluster/logs', `only ${mostLogs} of ${logs.length} logs`);
    const troubledFirst = logs.toSorted((a, b) => Number(a.healthy) - Number(b.healthy));
    await forEachWithConcurrency(troubledFirst.slice(0, mostLogs), 4, ({ file, path, query }) =>
      collection.attempt(file, async () => {
        const { status, text } = await api.ask(path, { ...options, query });
        if (status !== 200) throw new Error(`HTTP ${status}: ${text}`);
        collection.add(file, text);
      }),
    );
  });
}

const isOfSystem = ({ metadata }: Item): boolean => !metadata?.namespace || isSystemNamespace(metadata.namespace);

const withoutAnnotations = (item: Item): Item => ({
  ...item,
  metadata: { name: item.metadata?.name, namespace: item.metadata?.namespace },
});

/** An application pod's node and status, without its variables, arguments and termination messages. */
const stateOf = ({ metadata, spec, status }: V1Pod) => ({
  namespace: metadata?.namespace,
  name: metadata?.name,
  node: spec?.nodeName,
  phase: status?.phase,
  conditions: status?.conditions,
  containers: status?.containerStatuses?.map(({ name, ready, restartCount, state }) => ({
    ...{ name, ready, restartCount },
    reason: state?.waiting?.reason ?? state?.terminated?.reason,
  })),
});

function logsOf({ metadata, status }: V1Pod) {
  const { namespace = '', name = '' } = metadata ?? {};
  return (status?.containerStatuses ?? []).flatMap(({ name: container, ready, restartCount }) =>
    (restartCount > 0 ? [false, true] : [false]).map((previous) => ({
      file: `cluster/logs/${fileName(namespace, 30)}/${fileName(name, 55)}.${fileName(container, 30)}${previous ? '.previous' : ''}.log`,
      path: `/api/v1/namespaces/${namespace}/pods/${name}/log`,
      query: { container, tailLines: '1000', timestamps: 'true', previous: String(previous) },
      healthy: ready && !previous,
    })),
  );
}

/** Bookkeeping fields and copies of whole objects, which can include secrets. */
const dropped = new Set(['managedFields', 'kubectl.kubernetes.io/last-applied-configuration']);
/** Matches values that refer to a Secret or a file, and aren't secret themselves. */
const reference = /^(\/|(true|false)$)|^[a-z0-9]+(-[a-z0-9]+)*-(secret|token|cert|credentials?)s?$/;

function withoutSecrets(value: unknown, found: Set<string>): unknown {
  if (Array.isArray(value)) return value.map((each) => withoutSecrets(each, found));
  if (typeof value !== 'object' || value === null) return value;
  const variable = 'name' in value && typeof value.name === 'string' ? value.name : '';
  const entries = Object.entries(value).filter(([key]) => !dropped.has(key));
  return Object.fromEntries(
    entries.map(([key, each]) => {
      if (typeof each !== 'string' || each === '' || !secretName.test(key === 'value' ? variable : key))
        return [key, withoutSecrets(each, found)];
      if (!reference.test(each)) found.add(each);
      return [key, redacted];
    }),
  );
}
