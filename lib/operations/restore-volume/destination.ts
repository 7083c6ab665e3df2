import type { V1PersistentVolumeClaim } from '@kubernetes/client-node';
import { nodeReady } from '@/lib/kubernetes/cluster-state';
import type { Plan } from '@/lib/plan/schema';
import { isTeamNamespace, portableAnnotations } from '@/lib/recovery/objects';
import { isDisposableClaim, pendingLabel, safetyCopyLabel } from '@/lib/runbook/backup-scope';
import { sha256 } from '@/lib/runbook/sha256';
import { savedVolumeSchema } from '@/lib/runbook/transfer';
import { refusal } from '../prepared';
import { claimSpecFor, planStorageClassName } from '../volumes/claim-spec';
import { nodeOf } from '../volumes/inspect';
import { requiredSafetyCopy, type SafetyCopy } from '../volumes/load-state';
import type { SavedCopy } from '../volumes/saved-copy';
import { containsOtherVolumes, hasFixedFolders, reusesFolders } from '../volumes/shared-folders';
import { type Claim, nameOf } from '../volumes/steps';
import type { Destination } from './compile';
import { type ClusterStorage, findClaim, isPending, podsUsing } from './inspect';
import { exceededQuota } from './quota';

type Context = { plan: Plan; cluster: ClusterStorage; saved: SavedCopy };
type Refusal = ReturnType<typeof refusal>;
type Spec = NonNullable<V1PersistentVolumeClaim['spec']>;

const suffixed = (claim: string, suffix: string) => `${claim.slice(0, 200).replace(/[.-]+$/, '')}-${suffix}`;

function firstUnused(claim: string, suffix: string, used: (name: string) => unknown): string {
  let number = 1;
  while (used(suffixed(claim, `${suffix}-${number}`))) number++;
  return suffixed(claim, `${suffix}-${number}`);
}

/** Returns an unused name for a safety copy, because an earlier copy may contain data that exists nowhere else. */
export const safetyCopyName = ({ namespace, claim }: Claim, kept: Pick<SafetyCopy, 'namespace' | 'copy'>[]): string =>
  firstUnused(claim, 'before-restore', (name) =>
    kept.some((each) => each.namespace === namespace && each.copy === name),
  );

/** The claims that a volume may be restored into. One of Rainbond's own claims accepts only its own backup. */
export const writableClaims = ({ claims }: ClusterStorage, source: Claim): Claim[] =>
  claims
    .filter((each) => !isDisposableClaim(each) && each.spec?.volumeMode !== 'Block')
    .map(({ metadata }) => ({ namespace: metadata?.namespace ?? '', claim: metadata?.name ?? '' }))
    .filter((each) => isTeamNamespace(each.namespace) || nameOf(each) === nameOf(source));

/** @param name NAMESPACE/CLAIM */
export function existingClaim(
  context: Context,
  name: string,
  current: 'copy' | 'overwrite' | 'replace',
): Destination | Refusal {
  const { cluster } = context;
  const refuse = (code: string) => refusal(code, { volume: name });
  const claim = writableClaims(cluster, context.saved.volume).find((each) => nameOf(each) === name);
  const object = claim && findClaim(cluster, claim);
  if (!object) return refuse('no-claim');
  // A new safety copy would contain only partly restored data.
  if (requiredSafetyCopy(claim, cluster.kept)) return refuse('unfinished');
  const { spec = {}, status } = object;
  const bound = cluster.volumes.find(({ metadata }) => metadata?.name === spec.volumeName);
  if (bound && containsOtherVolumes(bound, cluster.volumes)) return refuse('contains-volumes');
  const pods = podsUsing(cluster, claim);
  const node = bound ? nodeOf(bound) : context.saved.volume.node;
  const volume = { ...claim, node: readyNode(cluster, node) };
  if (current === 'replace') return replacement(context, volume, spec, object);
  if (object.metadata?.deletionTimestamp) return refuse('terminating');
  const exclusive = pods.length > 0 && spec.accessModes?.includes('ReadWriteOncePod');
  if (exclusive) return refuse('single-pod');
  // Binding an unbound claim would start the pods that wait for it.
  const broken = status?.phase === 'Lost' || (bound ? node && !volume.node : pods.length > 0);
  if (broken) return refuse('unmountable');
  // Each node has its own folder at that path, and after the stop nothing shows which one the application used. A provisioner omits
  // the node only on a file system that all nodes share.
  const provisioned = bound?.metadata?.annotations?.['pv.kubernetes.io/provisioned-by'];
  if (bound?.spec?.hostPath && !provisioned && !node && cluster.nodes.length > 1) return refuse('no-node');
  if (current === 'overwrite') return { mode: 'overwrite', volume };
  if (status?.phase !== 'Bound' || isPending(object)) {
    const storageClass = cluster.classes.find(({ metadata }) => metadata?.name === spec.storageClassName);
    return refuse(hasFixedFolders(storageClass) ? 'old-folder' : 'nothing-to-copy');
  }
  const created = provision(context, { ...claim, claim: safetyCopyName(claim, cluster.kept) }, spec);
  return 'why' in created ? created : { mode: 'copy', volume, created };
}

/** @param typed CLAIM or NAMESPACE/CLAIM; '' for the original name, or a numbered one if that is in use */
export function newClaim(context: Context, typed: string, original: Spec): Destination | Refusal {
  const { cluster, saved } = context;
  const used = (claim: string) => findClaim(cluster, { ...saved.volume, claim });
  const usual = used(saved.volume.claim) ? firstUnused(saved.volume.claim, 'restored', used) : saved.volume.claim;
  const [claim = '', namespace = saved.volume.namespace, ...rest] = (typed || usual).split('/').reverse();
  if (rest.length > 0 || !savedVolumeSchema.shape.claim.safeParse(claim).success) return refusal('bad-name', { typed });
  const allowed = isTeamNamespace(namespace) || namespace === saved.volume.namespace;
  if (!allowed || !cluster.namespaces.some(({ metadata }) => metadata?.name === namespace))
    return refusal('no-namespace', { namespace });
  const volume = { namespace, claim, node: readyNode(cluster, saved.volume.node) };
  if (findClaim(cluster, volume)) return refusal('exists', { volume: nameOf(volume) });
  // Pods that wait for a deleted claim start as soon as it exists, so it must have its data by then.
  if (podsUsing(cluster, volume).length > 0) return replacement(context, volume, original);
  const created = provision(context, volume, original);
  return 'why' in created ? created : { mode: 'new', volume, created };
}

function replacement(
  context: Context,
  volume: Destination['volume'],
  spec: Spec,
  old?: V1PersistentVolumeClaim,
): Destination | Refusal {
  // Some provisioners name a volume's folder after its claim, so a second replacement needs another name.
  const staging = suffixed(volume.claim, `restoring-${sha256(spec.volumeName ?? '').slice(0, 6)}`);
  const created = provision(context, { ...volume, claim: staging }, spec);
  if ('why' in created) return created;
  const { [pendingLabel]: _, ...labels } = old?.metadata?.labels ?? {};
  const { annotations, ownerReferences } = old?.metadata ?? {};
  return {
    mode: 'replace',
    volume,
    created,
    metadata: { labels, annotations: portableAnnotations(annotations), ownerReferences },
  };
}

const readyNode = ({ nodes }: ClusterStorage, name?: string) =>
  nodes.find((node) => node.metadata?.name === name && nodeReady(node) === 'ready')?.metadata?.name;

/** A static volume's StorageClass can't provision volumes, and the class in an old backup may no longer exist. */
function provision({ plan, cluster, saved }: Context, claim: Claim, like: Spec) {
  // The restore empties the new volume, so it must have a folder of its own.
  const dynamic = cluster.classes.filter(
    (each) => each.provisioner !== 'kubernetes.io/no-provisioner' && !reusesFolders(each),
  );
  const preset = dynamic.find(
    ({ metadata }) => metadata?.annotations?.['storageclass.kubernetes.io/is-default-class'] === 'true',
  );
  const className = [like.storageClassName, planStorageClassName(plan), preset?.metadata?.name].find((name) =>
    dynamic.some(({ metadata }) => metadata?.name === name),
  );
  if (!className) return refusal('no-class', { volume: nameOf(claim) });
  const left = findClaim(cluster, claim);
  if (left) return refusal(left.metadata?.labels?.[safetyCopyLabel] ? 'leftover' : 'exists', { volume: nameOf(claim) });
  const spec = claimSpecFor(plan, like, className, saved.bytes);
  const quota = exceededQuota(cluster.quotas, claim.namespace, spec);
  return quota ? refusal('quota', quota) : { claim: claim.claim, spec };
}
