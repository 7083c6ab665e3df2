import { traitsOf } from '@/lib/modules/of-plan';
import { localStorageClassName, redirectedClassOf } from '@/lib/plan/rainbond/application-volumes';
import type { Plan } from '@/lib/plan/schema';
import type { Manifest } from '@/lib/recovery/manifest';
import { deletedAmong, isStatic, type SavedObject } from '@/lib/recovery/objects';
import { isDisposableClaim, pendingLabel, rainbondNamespace } from '@/lib/runbook/backup-scope';
import { type ClaimSpec, type RestoredStorage, savedVolumeSchema } from '@/lib/runbook/transfer';
import { claimSpecFor, planStorageClassName } from '../volumes/claim-spec';
import { nodeOf } from '../volumes/inspect';
import { type SavedCopy, savedCopies } from '../volumes/saved-copy';
import { hasFixedFolders } from '../volumes/shared-folders';
import { type Claim, nameOf } from '../volumes/steps';
import { placeLocalVolumes } from './placement';

/** The input of a platform restore. `catalog` lists all backups at the target. */
export type Source = { backup: Manifest; catalog: Manifest[]; objects: SavedObject[]; rehearsal: boolean };

export type RestoredClaim = Claim & {
  saved: SavedObject;
  /**
   * The source of the claim's data:
   * - `load`: restored from `copy`.
   * - `missing`: the claim had data, but no backup contains it.
   * - `external`: stored outside the cluster.
   * - `old-folder`: its StorageClass assigns the old cluster's folder, which may be newer than the backup.
   * - `none`: the claim was unbound.
   */
  data: 'load' | 'missing' | 'external' | 'old-folder' | 'none';
  copy?: SavedCopy | undefined;
  /** Set if the claim gets a new volume. Other claims keep their PersistentVolume. */
  spec?: ClaimSpec;
  /** The path of a static hostPath or local volume. */
  folder?: string;
  /** The node that stores a node-local volume. */
  node?: string | undefined;
};

/** The plan's storage option that has this driver. */
const storageOfDriver = (driver = '') =>
  driver === 'driver.longhorn.io' ? 'longhorn' : driver.startsWith('rook-ceph.') ? 'ceph' : null;

/** StorageClasses of the old cluster that the plan's class replaces. In a rehearsal, any other one may lead to production's storage. */
export function replacedClasses(plan: Plan, { backup, objects, rehearsal }: Source): Record<string, string> {
  const orphaned = objects
    .filter(({ kind }) => kind === 'StorageClass')
    .filter(({ provisioner, metadata }) =>
      rehearsal
        ? metadata.name !== localStorageClassName
        : (storageOfDriver(provisioner) ?? plan.storage.kind) !== plan.storage.kind,
    );
  const names = [backup.storageClass, ...orphaned.map(({ metadata }) => metadata.name)].filter(Boolean);
  return Object.fromEntries(names.map((name) => [name, planStorageClassName(plan)]));
}

/** Decides for each saved claim where its volume and its data come from. */
export function restoredClaims(plan: Plan, source: Source): RestoredClaim[] {
  const { backup, catalog, objects, rehearsal } = source;
  const byKind = Map.groupBy(objects, ({ kind }) => kind);
  const find = (kind: string, name?: string) => byKind.get(kind)?.find(({ metadata }) => metadata.name === name);
  const isDeleted = deletedAmong(objects);
  const copies = savedCopies(backup, catalog);
  const classes = new Map(Object.entries(replacedClasses(plan, source)));
  const oldNfsServers = (traitsOf('storage', plan.storage.kind).outside ? [] : (byKind.get('PersistentVolume') ?? []))
    .filter((volume) => !isStatic(volume) && volume.spec?.storageClassName === backup.storageClass)
    .flatMap(({ spec }) => spec?.nfs?.server ?? []);
  const wasInCluster = ({ spec }: SavedObject) =>
    storageOfDriver(spec?.csi?.driver) || [...oldNfsServers, ...backup.api.addresses].includes(spec?.nfs?.server ?? '');

  const claims = (byKind.get('PersistentVolumeClaim') ?? []).flatMap((saved): RestoredClaim[] => {
    const { metadata, spec = {} } = saved;
    if (isDeleted(saved) || isDisposableClaim(saved)) return [];
    const names = savedVolumeSchema
      .pick({ namespace: true, claim: true })
      .parse({ namespace: metadata.namespace, claim: metadata.name });
    const copy = copies.get(nameOf(names));
    const hadData = spec.volumeName || metadata.labels?.[pendingLabel];
    const claim: RestoredClaim = { ...names, saved, copy, data: copy ? 'load' : hadData ? 'missing' : 'none' };
    const provisioned = (name: string) => [{ ...claim, spec: claimSpecFor(plan, spec, name, copy?.bytes ?? 0) }];
    const volume = find('PersistentVolume', spec.volumeName);
    const oldClass = spec.storageClassName ?? volume?.spec?.storageClassName ?? '';
    const manual = find('StorageClass', oldClass)?.provisioner === 'kubernetes.io/no-provisioner';
    if (volume && (manual || isStatic(volume))) {
      // A rehearsal must not mount production file shares, and a host folder may be such a mount.
      if (rehearsal || wasInCluster(volume)) return provisioned(planStorageClassName(plan));
      const folder = (volume.spec?.hostPath ?? volume.spec?.local)?.path;
      return [folder ? { ...claim, folder } : { ...names, saved, data: 'external' }];
    }
    const redirected =
      oldClass === localStorageClassName && isRedirected(plan, saved, find('Namespace', names.namespace));
    if (!oldClass && claim.data === 'none') return [claim];
    return provisioned(redirected || !oldClass ? planStorageClassName(plan) : (classes.get(oldClass) ?? oldClass)).map(
      (each) => (redirected ? withSharedAccess(plan, each) : each),
    );
  });
  const local = claims
    .filter(({ folder, spec, copy, saved }) => {
      const unchanged = copy?.volume.node && spec?.storageClassName === saved.spec?.storageClassName;
      return folder || spec?.storageClassName === localStorageClassName || unchanged;
    })
    .map((claim) => ({
      ...claim,
      oldNode:
        claim.copy?.volume.node ??
        nodeOf({ spec: { nodeAffinity: find('PersistentVolume', claim.saved.spec?.volumeName)?.spec?.nodeAffinity } }),
    }));
  const nodes = placeLocalVolumes(plan, local, objects);
  // The install creates Rainbond's claims and these two classes, so the saved parameters don't apply to them.
  const getsOldFolder = ({ namespace, data, spec }: RestoredClaim) =>
    spec &&
    data === 'load' &&
    namespace !== rainbondNamespace &&
    ![planStorageClassName(plan), localStorageClassName].includes(spec.storageClassName) &&
    hasFixedFolders(find('StorageClass', spec.storageClassName));
  return claims.map(
    (claim): RestoredClaim =>
      getsOldFolder(claim)
        ? { ...claim, data: 'old-folder', copy: undefined }
        : { ...claim, node: nodes.get(nameOf(claim)) },
  );
}

/** How the claims and PersistentVolumes are created. */
export function restoredStorage({ objects, rehearsal }: Source, claims: RestoredClaim[]): RestoredStorage {
  const byVolume = new Map(claims.map((claim) => [claim.saved.spec?.volumeName, claim]));
  const volumes = objects.flatMap((volume) => {
    if (volume.kind !== 'PersistentVolume') return [];
    const claim = byVolume.get(volume.metadata.name);
    const stays = claim ? !claim.spec : isStatic(volume) && !rehearsal && !storageOfDriver(volume.spec?.csi?.driver);
    return stays ? [[volume.metadata.name, claim?.node ?? '']] : [];
  });
  const entries = claims.map(({ data, spec, ...claim }) => [
    nameOf(claim),
    { pending: data === 'load' || data === 'missing' || data === 'old-folder', ...(spec && { spec }) },
  ]);
  return { claims: Object.fromEntries(entries), volumes: Object.fromEntries(volumes) };
}

/** Whether the new cluster puts a local-path claim on the plan's storage, as lib/runbook/rainbond/volumes/volume-policy.ts does. */
function isRedirected(plan: Plan, { metadata }: SavedObject, namespace?: SavedObject): boolean {
  if (metadata.namespace === rainbondNamespace) return 'sharedVolumes' in plan.rainbond && plan.rainbond.sharedVolumes;
  const [own = {}, team = {}] = [metadata.labels, namespace?.metadata.labels];
  if (!redirectedClassOf(plan) || [own, team].some((labels) => labels['slipway.io/local-volumes'] === 'true'))
    return false;
  return 'service_id' in own || team['app.kubernetes.io/managed-by'] === 'rainbond';
}

/** Enables shared access for a stateless component, because a network volume doesn't pin its replicas to one node. */
function withSharedAccess(plan: Plan, claim: RestoredClaim & { spec: ClaimSpec }): RestoredClaim {
  const stateless = /^manual\d+$/.test(claim.claim) || 'pluginID' in (claim.saved.metadata.labels ?? {});
  return stateless && redirectedClassOf(plan)?.shared
    ? { ...claim, spec: { ...claim.spec, accessModes: ['ReadWriteMany'] } }
    : claim;
}
