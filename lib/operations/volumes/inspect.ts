import type { V1PersistentVolume, V1PersistentVolumeClaim, V1Pod } from '@kubernetes/client-node';
import { askCluster } from '@/lib/cluster/open-reader';
import { type ClaimSettings, claimSettings } from '@/lib/recovery/claim-settings';
import { isDisposableClaim, rainbondNamespace, safetyCopyLabel, snapshotStorageOf } from '@/lib/runbook/backup-scope';
import { type SavedVolume, savedVolumeSchema } from '@/lib/runbook/transfer';
import { problemOf } from '../problem-of';
import { restoreStateAnnotation, type SafetyCopy } from './load-state';
import { withRestoreStateFromRuns } from './recorded-loads';
import { isProvisionerExport } from './shared-folders';
import { type Claim, nameOf } from './steps';
import { claimConsistencyGroups } from './together';

type LeftOut = Claim & { why: 'disposable' | 'block' | 'export' | 'excluded' };
/** A claim that a backup can save, even if it is excluded. */
export type ConfiguredClaim = Claim &
  Pick<ClaimSettings, 'method' | 'pauseSeconds'> & { component: string; snapshots: boolean };
export type ClusterVolumes = {
  volumes: SavedVolume[];
  leftOut: LeftOut[];
  kept: SafetyCopy[];
  configured: ConfiguredClaim[];
  together: string[][];
};

type Objects = { claims: V1PersistentVolumeClaim[]; volumes: V1PersistentVolume[]; pods: V1Pod[] };

/** Reads the cluster's claims and classifies them for a backup, or returns the read error. */
export async function inspectVolumes(planId: string): Promise<ClusterVolumes | { problem: string }> {
  try {
    const found = await askCluster(planId, async (api) => {
      const [claims, volumes, pods] = await Promise.all([
        api.list<V1PersistentVolumeClaim>('/api/v1/persistentvolumeclaims'),
        api.list<V1PersistentVolume>('/api/v1/persistentvolumes'),
        api.list<V1Pod>('/api/v1/pods'),
      ]);
      return { claims, volumes, pods };
    });
    if (!found) return { problem: 'kubeconfig' };
    const sorted = classifyVolumes(found);
    return { ...sorted, kept: await withRestoreStateFromRuns(planId, sorted.kept) };
  } catch (error) {
    return { problem: problemOf(error) };
  }
}

export function classifyVolumes({ claims, volumes, pods }: Objects): ClusterVolumes {
  const used = new Map(pods.flatMap((pod) => claimsInUse(pod).map((name) => [name, pod])));
  const byName = new Map(volumes.map((volume) => [volume.metadata?.name, volume]));
  const saved: V1PersistentVolumeClaim[] = [];
  const found: ClusterVolumes = { volumes: [], leftOut: [], kept: [], configured: [], together: [] };
  for (const object of claims) {
    const { namespace = '', name = '', labels, annotations, creationTimestamp } = object.metadata ?? {};
    const claim = { namespace, claim: name };
    const original = labels?.[safetyCopyLabel] && annotations?.[safetyCopyLabel];
    const complete = annotations?.['slipway.io/copy-complete'] === 'true';
    const mark = annotations?.[restoreStateAnnotation];
    const load = mark === 'finished' || mark === 'unfinished' ? mark : 'unknown';
    // Anyone who can edit the claim can set the annotation, and the name goes into scripts.
    if (original && savedVolumeSchema.shape.claim.safeParse(original).success)
      found.kept.push({
        namespace,
        claim: original,
        copy: name,
        at: +new Date(creationTimestamp ?? 0),
        complete,
        load,
      });
    // An unbound claim has no data.
    if (object.status?.phase !== 'Bound') continue;
    const live = used.has(nameOf(claim));
    const volume = byName.get(object.spec?.volumeName);
    const why = whyLeftOut(object, live, volume);
    if (!why) saved.push(object);
    const node = volume && nodeOf(volume);
    const provisioned = volume?.metadata?.annotations?.['pv.kubernetes.io/provisioned-by'];
    const { method, pauseSeconds } = claimSettings(object);
    const snapshots = snapshotStorageOf(volume ?? {}) !== null;
    if (!why || why === 'excluded')
      found.configured.push({
        ...claim,
        method,
        pauseSeconds,
        snapshots,
        component: workloadOf(used.get(nameOf(claim))),
      });
    if (why) found.leftOut.push({ ...claim, why });
    else
      found.volumes.push({
        ...claim,
        use: live ? 'live' : 'idle',
        ...(node && { node }),
        ...(!provisioned && { static: true }),
      });
  }
  // The registry comes last, so that it has every image that the databases and objects name.
  const order = (each: Claim) => `${Number(each.namespace === rainbondNamespace)} ${nameOf(each)}`;
  for (const list of [found.volumes, found.leftOut, found.configured])
    list.sort((a, b) => (order(a) < order(b) ? -1 : 1));
  return { ...found, together: claimConsistencyGroups(saved, pods) };
}

/** Rainbond names a workload after the English names of its application and component. */
function workloadOf({ metadata }: V1Pod = {}): string {
  const [owner] = metadata?.ownerReferences ?? [];
  return owner?.kind === 'ReplicaSet' ? owner.name.replace(/-\w+$/, '') : (owner?.name ?? metadata?.name ?? '');
}

function whyLeftOut(
  claim: V1PersistentVolumeClaim,
  inUse: boolean,
  volume: V1PersistentVolume = {},
): LeftOut['why'] | null {
  // A deleted claim stays Terminating for as long as a pod uses it, which can be months.
  if (isDisposableClaim(claim) || (claim.metadata?.deletionTimestamp && !inUse)) return 'disposable';
  if (claim.spec?.volumeMode === 'Block') return 'block';
  if (isProvisionerExport(volume)) return 'export';
  return claimSettings(claim).method === 'exclude' ? 'excluded' : null;
}

function claimsInUse({ metadata, spec, status }: V1Pod): string[] {
  if (status?.phase === 'Succeeded' || status?.phase === 'Failed' || metadata?.labels?.['slipway.io/volume-pod'])
    return [];
  return (spec?.volumes ?? []).flatMap(({ persistentVolumeClaim: used }) =>
    used ? [`${metadata?.namespace}/${used.claimName}`] : [],
  );
}

export function nodeOf({ spec }: V1PersistentVolume): string | undefined {
  const names = (spec?.nodeAffinity?.required?.nodeSelectorTerms ?? [])
    .flatMap(({ matchExpressions = [], matchFields = [] }) => [...matchExpressions, ...matchFields])
    .filter(({ key, operator }) => operator === 'In' && ['kubernetes.io/hostname', 'metadata.name'].includes(key))
    .flatMap(({ values = [] }) => values);
  return names.length === 1 ? names[0] : undefined;
}
