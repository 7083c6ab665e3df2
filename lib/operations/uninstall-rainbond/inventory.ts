import type { V1ConfigMap } from '@kubernetes/client-node';
import { askCluster } from '@/lib/cluster/open-reader';
import { HostError } from '@/lib/hosts/error';
import type { ApiClient, ApiRequestOptions } from '@/lib/kubernetes/api-client';
import { KubernetesApiError } from '@/lib/kubernetes/api-error';
import { quantityToNumber } from '@/lib/kubernetes/pod-requests';
import { createdCrdLabel } from '@/lib/runbook/rainbond/chart/crds';

type InventoryClaim = {
  name: string;
  /** The requested size; null if unspecified. */
  bytes: number | null;
  storageClass: string;
  /** The volume's reclaim policy is Retain. */
  kept: boolean;
};

/** The resources that uninstalling Rainbond would currently delete. */
export type Inventory = {
  /** Revision of the Helm release; '' if there is none. */
  release: string;
  /** Whether there is a namespace rbd-system. */
  namespace: boolean;
  pods: number;
  claims: InventoryClaim[];
  crds: string[];
  /** CRDs from the chart that are retained because other software may use them. */
  keptCrds: string[];
  /** Includes APIServices that point to rbd-system. */
  webhooks: string[];
  clusterRoles: string[];
  storageClasses: string[];
  /** rainbond.io node annotations and labels, each as `node key`. */
  marks: string[];
  /** Names resolved by Slipway's block in the CoreDNS configuration. */
  dns: string[];
};

export type InventoryResult = { ok: true; inventory: Inventory } | { ok: false; problem: string };

type Item = {
  metadata: { name: string; namespace?: string; annotations?: Record<string, string>; labels?: Record<string, string> };
  spec?: {
    storageClassName?: string;
    volumeName?: string;
    resources?: { requests?: Record<string, string> };
    persistentVolumeReclaimPolicy?: string;
    /** APIService only. */
    service?: { namespace?: string } | null;
    containers?: { image?: string }[];
  };
  /** StorageClass only. */
  provisioner?: string;
  /** ClusterRoleBinding only. */
  subjects?: { namespace?: string }[];
  webhooks?: { clientConfig?: { service?: { namespace?: string } } }[];
};

const deadlineMs = 15_000;

/** Reads the inventory from the plan's cluster. `ok` is false if the cluster can't be read. */
export async function readInventory(planId: string): Promise<InventoryResult> {
  try {
    const inventory = await askCluster(planId, inventoryOf);
    return inventory ? { ok: true, inventory } : { ok: false, problem: '' };
  } catch (error) {
    if (error instanceof HostError) return { ok: false, problem: `${error.values.host ?? ''}: ${error.code}` };
    return { ok: false, problem: error instanceof Error ? error.message : String(error) };
  }
}

/**
 * Whether the operator or rbd-worker created the StorageClass. Other local-path classes lack the `accessModes` label.
 */
const isRainbondsClass = ({ metadata: { name, labels = {} }, provisioner = '' }: Item): boolean =>
  provisioner.startsWith('rainbond.io/') ||
  /^rainbonds[ls]sc$/.test(name) ||
  (name === 'local-path' && provisioner === 'rancher.io/local-path' && labels.accessModes === 'rwo');

/** @throws KubernetesApiError */
export async function inventoryOf(api: ApiClient): Promise<Inventory> {
  /** Returns an empty list if the resource type doesn't exist. */
  const items = async (path: string, options: ApiRequestOptions = {}): Promise<Item[]> => {
    try {
      return await api.list<Item>(path, { ...options, deadlineMs });
    } catch (error) {
      if (error instanceof KubernetesApiError && error.code === 'not-found') return [];
      throw error;
    }
  };
  const space = '/api/v1/namespaces/rbd-system';
  const rbac = '/apis/rbac.authorization.k8s.io/v1';
  const hooks = '/apis/admissionregistration.k8s.io/v1';
  const [
    namespace,
    records,
    pods,
    claims,
    volumes,
    crds,
    roles,
    bindings,
    validating,
    mutating,
    nodes,
    coredns,
    ...rest
  ] = await Promise.all([
    api.find(space, { deadlineMs }),
    items(`${space}/secrets`, {
      // The release's values contain passwords, and only names and labels are needed.
      metadataOnly: true,
      query: { labelSelector: 'owner=helm,name=rainbond' },
    }),
    items(`${space}/pods`),
    items(`${space}/persistentvolumeclaims`),
    items('/api/v1/persistentvolumes'),
    items('/apis/apiextensions.k8s.io/v1/customresourcedefinitions', { metadataOnly: true }),
    items(`${rbac}/clusterroles`),
    items(`${rbac}/clusterrolebindings`),
    items(`${hooks}/validatingwebhookconfigurations`),
    items(`${hooks}/mutatingwebhookconfigurations`),
    items('/api/v1/nodes'),
    api.find<V1ConfigMap>('/api/v1/namespaces/kube-system/configmaps/coredns', { deadlineMs }),
    items('/apis/apiregistration.k8s.io/v1/apiservices'),
    items('/apis/storage.k8s.io/v1/storageclasses'),
    items('/api/v1/pods'),
  ]);
  const [apiServices, classes, allPods] = rest;
  const names = (from: Item[]) => from.map(({ metadata }) => metadata.name).toSorted();
  const own = ({ metadata: { annotations = {} } }: Item) =>
    annotations['meta.helm.sh/release-name'] === 'rainbond' &&
    annotations['meta.helm.sh/release-namespace'] === 'rbd-system';
  const otherApisix = allPods.some(
    ({ metadata, spec }) =>
      metadata.namespace !== 'rbd-system' && spec?.containers?.some(({ image = '' }) => image.includes('apisix')),
  );
  const ofApisix = (name: string) => name.endsWith('.apisix.apache.org');
  const deleted = ({ metadata: { name, labels = {} } }: Item) =>
    name.endsWith('.rainbond.io') || (ofApisix(name) && createdCrdLabel in labels && !otherApisix);
  const ofChart = ({ metadata: { name } }: Item) => ofApisix(name) || name === 'servicemonitors.monitoring.coreos.com';
  /**
   * The operator's binding has no Helm metadata. Other software uses the same name with subjects in other namespaces.
   */
  const localPath = bindings.filter(
    ({ metadata, subjects = [] }) =>
      metadata.name === 'local-path-provisioner-bind' && subjects.some((each) => each.namespace === 'rbd-system'),
  );
  const kept = (claim: Item) =>
    volumes.find(({ metadata }) => metadata.name === claim.spec?.volumeName)?.spec?.persistentVolumeReclaimPolicy ===
    'Retain';
  const revisions = records.map(({ metadata }) => Number(metadata.labels?.version ?? 0));
  return {
    release: revisions.length > 0 ? String(Math.max(...revisions)) : '',
    namespace: namespace !== null,
    pods: pods.length,
    claims: claims.map((claim) => ({
      name: claim.metadata.name,
      bytes: quantityToNumber(claim.spec?.resources?.requests?.storage) || null,
      storageClass: claim.spec?.storageClassName ?? '',
      kept: kept(claim),
    })),
    crds: names(crds.filter(deleted)),
    keptCrds: names(crds.filter((crd) => ofChart(crd) && !deleted(crd))),
    webhooks: names([
      ...[...validating, ...mutating].filter(({ webhooks = [] }) =>
        webhooks.some(({ clientConfig }) => clientConfig?.service?.namespace === 'rbd-system'),
      ),
      ...apiServices.filter(({ spec }) => spec?.service?.namespace === 'rbd-system'),
    ]),
    clusterRoles: [
      ...names([...[...roles, ...bindings].filter(own), ...localPath]),
      // The role is deleted with its binding.
      ...(localPath.length > 0 ? ['local-path-provisioner-role'] : []),
    ],
    storageClasses: names(classes.filter(isRainbondsClass)),
    marks: nodes.flatMap(({ metadata: { name, annotations = {}, labels = {} } }) =>
      [...Object.keys(annotations), ...Object.keys(labels)]
        .filter((key) => key.startsWith('rainbond.io/'))
        .map((key) => `${name} ${key}`),
    ),
    dns: [...(coredns?.data?.Corefile ?? '').matchAll(/# slipway: (\S+) ->/g)].map(([, name = '']) => name),
  };
}
