import type { V1PersistentVolumeClaim, V1PodTemplateSpec, V1VolumeNodeAffinity } from '@kubernetes/client-node';
import {
  isDisposableClaim,
  isSystemNamespace,
  pendingLabel,
  rainbondNamespace,
  restoreAwaitedLabel,
} from '@/lib/runbook/backup-scope';
import type { ObjectStage, RestoredStorage } from '@/lib/runbook/transfer';
import { isProcessedOneTimeRequest } from './one-time';

type Texts = Record<string, string>;

/** A Kubernetes object, with the fields of any kind that matter here. */
export type SavedObject = {
  apiVersion: string;
  kind: string;
  metadata: {
    name: string;
    namespace?: string;
    labels?: Texts;
    annotations?: Texts;
    deletionTimestamp?: string;
    ownerReferences?: { kind: string; controller?: boolean }[];
  };
  type?: string;
  provisioner?: string;
  parameters?: Texts;
  data?: Texts;
  spec?: {
    group?: string;
    selector?: unknown;
    clusterIP?: string;
    storageClassName?: string;
    accessModes?: string[];
    resources?: { requests: { storage: string } };
    hostPath?: { path: string };
    local?: { path: string };
    nodeAffinity?: V1VolumeNodeAffinity;
    nfs?: { server: string };
    csi?: { driver: string };
    template?: V1PodTemplateSpec;
    volumeClaimTemplates?: V1PersistentVolumeClaim[];
    volumeName?: string;
    claimRef?: { namespace: string; name: string };
    imageHub?: { password?: string };
    [more: string]: unknown;
  };
  status?: { readyReplicas?: number; numberReady?: number; [more: string]: unknown };
  webhooks?: { clientConfig: { service?: { namespace: string } } }[];
};

export const groupOf = ({ apiVersion }: SavedObject) =>
  apiVersion.includes('/') ? (apiVersion.split('/')[0] ?? '') : '';
const isStorageGroup = (group = '') => /(longhorn\.io|rook\.io|ceph\.io|snapshot\.storage\.k8s\.io)$/.test(group);
export const isTeamNamespace = (namespace: string) => namespace !== rainbondNamespace && !isSystemNamespace(namespace);
export const isStatic = ({ kind, metadata }: SavedObject) =>
  kind === 'PersistentVolume' && !metadata.annotations?.['pv.kubernetes.io/provisioned-by'];

const definitions = [
  ...['CustomResourceDefinition', 'ClusterRole', 'ClusterRoleBinding', 'PriorityClass', 'IngressClass', 'RuntimeClass'],
  ...['StorageClass', 'PersistentVolume', 'PersistentVolumeClaim'],
];
/** Restore order: pod dependencies, then workloads, then admission webhooks and policies. */
const early = [...definitions, 'ServiceAccount', 'Secret', 'ConfigMap', 'Role', 'RoleBinding', 'Service'];
const isAdmission = (kind: string) => /WebhookConfiguration$|AdmissionPolicy(Binding)?$/.test(kind);
const rank = ({ kind }: SavedObject) =>
  early.includes(kind) ? early.indexOf(kind) : early.length + Number(isAdmission(kind));

/**
 * Returns the objects that a restore stage creates, without fields specific to the old cluster.
 *
 * @param classes maps old StorageClass names to new ones
 */
export function objectsOfStage(
  all: SavedObject[],
  stage: ObjectStage,
  classes: Texts = {},
  storage?: RestoredStorage,
): object[] {
  if (stage === 'registry-login') return registryLogin(all);
  const known = knownOf(all, classes, storage);
  return all
    .filter(
      (object) => stageOf(object, known) === stage && !(stage === 'extensions' && isProcessedOneTimeRequest(object)),
    )
    .sort((a, b) => rank(a) - rank(b))
    .map((object) => cleaned(object, known));
}

/** Names the custom resources that are left out because their operators would run them again. */
export function oneTimeRequests(all: SavedObject[]): string[] {
  const known = knownOf(all, {});
  return all
    .filter((object) => stageOf(object, known) === 'extensions' && isProcessedOneTimeRequest(object))
    .map((object) => `${object.kind} ${object.metadata.namespace ? placeOf(object) : object.metadata.name}`);
}

/**
 * Returns a test for objects that a restore omits because they were being deleted. A Terminating claim or volume still
 * serves its pods, so it is restored, unless its namespace was being deleted too.
 */
export function deletedAmong(all: SavedObject[]): (object: SavedObject) => boolean {
  const namespaces = all.flatMap(({ kind, metadata }) =>
    kind === 'Namespace' && metadata.deletionTimestamp ? [metadata.name] : [],
  );
  return ({ kind, metadata: { namespace = '', deletionTimestamp } }) =>
    namespaces.includes(namespace) ||
    (Boolean(deletionTimestamp) && kind !== 'PersistentVolumeClaim' && kind !== 'PersistentVolume');
}

const knownOf = (all: SavedObject[], classes: Texts, storage?: RestoredStorage) => ({
  customGroups: new Set(all.flatMap(({ kind, spec }) => (kind === 'CustomResourceDefinition' ? [spec?.group] : []))),
  staticVolumes: new Map<string, string>(
    storage ? Object.entries(storage.volumes) : all.filter(isStatic).map(({ metadata }) => [metadata.name, '']),
  ),
  selecting: new Set(all.flatMap((each) => (each.kind === 'Service' && each.spec?.selector ? [placeOf(each)] : []))),
  isDeleted: deletedAmong(all),
  claims: storage?.claims ?? {},
  classes,
});
type Known = ReturnType<typeof knownOf>;

const placeOf = ({ metadata }: SavedObject) => `${metadata.namespace}/${metadata.name}`;

function stageOf(object: SavedObject, known: Known): ObjectStage | null {
  const { kind, metadata } = object;
  const { name, namespace, ownerReferences = [] } = metadata;
  const custom = known.customGroups.has(groupOf(object));
  if (known.isDeleted(object) || isStorageGroup(groupOf(object))) return null;
  if (kind === 'PersistentVolumeClaim') return isDisposableClaim(object) ? null : 'definitions';
  // Controllers recreate the objects that they own. But generated passwords must match the restored data.
  const owned = ownerReferences.some(({ controller }) => controller);
  if (owned && !(namespace && isTeamNamespace(namespace) && ['Secret', 'ConfigMap'].includes(kind))) return null;
  if (namespace === undefined) return clusterStage(object, custom, known);
  if (namespace === rainbondNamespace) return platformStage(object);
  if (!isTeamNamespace(namespace) || name === 'kube-root-ca.crt' || placeOf(object) === 'default/kubernetes')
    return null;
  if (kind === 'Endpoints' && known.selecting.has(placeOf(object))) return null;
  return custom ? 'extensions' : 'applications';
}

function clusterStage(object: SavedObject, custom: boolean, { classes, staticVolumes }: Known): ObjectStage | null {
  const { kind, metadata, spec, webhooks = [] } = object;
  if (kind === 'Namespace') return isTeamNamespace(metadata.name) ? 'namespaces' : null;
  if (/^(system[:-]|kubeadm:|slipway-)/.test(metadata.name)) return null;
  if (kind === 'PersistentVolume' && !staticVolumes.has(metadata.name)) return null;
  if (kind === 'StorageClass' && Object.hasOwn(classes, metadata.name)) return null;
  if (kind === 'CustomResourceDefinition' && isStorageGroup(spec?.group)) return null;
  if (definitions.includes(kind)) return 'definitions';
  // A webhook whose Service isn't restored would reject every request.
  const served = webhooks.every(({ clientConfig: { service } }) => !service || isTeamNamespace(service.namespace));
  return custom || (isAdmission(kind) && served) ? 'extensions' : null;
}

/** The install creates Rainbond's own objects. User-added objects, such as teams' Git keys, are restored if missing. */
function platformStage(object: SavedObject): ObjectStage | null {
  const { kind, metadata, type } = object;
  // This ConfigMap references the cluster's row in the restored database, so it replaces the installed one.
  if (kind === 'ConfigMap' && metadata.name === 'slipway-rainbond-region') return 'applications';
  if (metadata.name.startsWith('slipway-') || type === 'helm.sh/release.v1') return null;
  // Skip the old site's mirror list. It can be immutable, which would prevent rbd-chaos from replacing it.
  if (metadata.name === 'rbd-dynamic-mirrors') return null;
  if (kind === 'Secret' || kind === 'ConfigMap') return 'definitions';
  return groupOf(object) === 'apisix.apache.org' ? 'extensions' : null;
}

/** Restores the built-in registry's old password, because the teams' image pull secrets contain it. */
function registryLogin(all: SavedObject[]): object[] {
  const secret = all.find((each) => each.kind === 'Secret' && placeOf(each) === `${rainbondNamespace}/slipway-hub`);
  const used = all.find(({ kind }) => kind === 'RainbondCluster')?.spec?.imageHub?.password;
  const password = used ? Buffer.from(used).toString('base64') : secret?.data?.password;
  const metadata = { name: 'slipway-hub', namespace: rainbondNamespace };
  return password ? [{ apiVersion: 'v1', kind: 'Secret', metadata, data: { password } }] : [];
}

const ofOldCluster =
  /^(pv\.kubernetes\.io\/|volume\.(beta\.)?kubernetes\.io\/(storage-provisioner|selected-node|storage-resizer)|deployment\.kubernetes\.io\/revision|kubernetes\.io\/service-account\.uid|storageclass\.kubernetes\.io\/is-default-class)/;

/** Removes annotations that tie an object to its old cluster or volume. */
export const portableAnnotations = (annotations: Texts = {}): Texts =>
  Object.fromEntries(Object.entries(annotations).filter(([key]) => !ofOldCluster.test(key)));

function cleaned(saved: SavedObject, known: Known): object {
  const { status, metadata, ...object } = saved;
  const { name, namespace, annotations } = metadata;
  // A workload that an earlier restore stopped waiting for may still have the label.
  const { [restoreAwaitedLabel]: _, ...labels } = metadata.labels ?? {};
  const pending = object.kind === 'PersistentVolumeClaim' && known.claims[placeOf(saved)]?.pending;
  const workload = ['Deployment', 'StatefulSet', 'DaemonSet'].includes(object.kind) && object.apiVersion === 'apps/v1';
  const running = workload && (status?.readyReplicas || status?.numberReady);
  return {
    ...object,
    metadata: {
      ...{ name, namespace },
      labels: {
        ...labels,
        ...(running && { [restoreAwaitedLabel]: 'true' }),
        ...(pending && { [pendingLabel]: 'true' }),
      },
      annotations: portableAnnotations(annotations),
    },
    // The new cluster signs a new token.
    ...(object.type === 'kubernetes.io/service-account-token' && { data: undefined }),
    ...(object.spec && object.apiVersion === 'v1' && { spec: coreSpec(saved, known) }),
    ...(workload &&
      object.spec?.volumeClaimTemplates && {
        spec: {
          ...object.spec,
          volumeClaimTemplates: object.spec.volumeClaimTemplates.map((template) => ({
            ...template,
            spec: { ...template.spec, storageClassName: newClassOf(template.spec?.storageClassName, known) },
          })),
        },
      }),
  };
}

const newClassOf = (name: string | undefined, { classes }: Known) =>
  name && Object.hasOwn(classes, name) ? classes[name] : name;

function coreSpec(object: SavedObject, known: Known): object {
  const { kind, metadata, spec = {} } = object;
  const { clusterIP, claimRef, volumeName = '' } = spec;
  if (kind === 'Service' && clusterIP !== 'None') return { ...spec, clusterIP: undefined, clusterIPs: undefined };
  if (kind === 'PersistentVolume') {
    const node = known.staticVolumes.get(metadata.name);
    const matchExpressions = [{ key: 'kubernetes.io/hostname', operator: 'In', values: [node] }];
    return {
      ...spec,
      claimRef: claimRef && { namespace: claimRef.namespace, name: claimRef.name },
      ...(node && { nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions }] } } }),
    };
  }
  if (kind !== 'PersistentVolumeClaim' || known.staticVolumes.has(volumeName)) return spec;
  return {
    ...spec,
    storageClassName: newClassOf(spec.storageClassName, known),
    ...known.claims[placeOf(object)]?.spec,
    ...{ volumeName: undefined, dataSource: undefined, dataSourceRef: undefined },
    // Provisioners reject a claim with a selector.
    ...(volumeName && { selector: undefined }),
  };
}
