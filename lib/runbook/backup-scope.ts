/** Defines what a platform backup restores and what the install recreates. */

export const rainbondNamespace = 'rbd-system';

export const isSystemNamespace = (name: string): boolean =>
  /^(kube-(system|public|node-lease|flannel)|longhorn-system|rook-ceph|local-path-storage|slipway-(database|storage|verify(-closed|-private|-public)?|proof|drill))$/.test(
    name,
  );

/** Labels the safety copy of the data that a volume restore replaces. */
export const safetyCopyLabel = 'slipway.io/kept-copy';
/** Labels restored workloads that were running, until they run again. */
export const restoreAwaitedLabel = 'slipway.io/restore-awaited';
/** Labels a claim that is empty or incomplete until a restore has loaded it. */
export const pendingLabel = 'slipway.io/restore-pending';

type Volume = { spec?: { csi?: { driver: string; volumeAttributes?: Record<string, string> } } };

/** Null if a backup can't take a snapshot of this PersistentVolume. */
export function snapshotStorageOf({ spec }: Volume): 'longhorn' | 'cephfs' | null {
  const { driver, volumeAttributes } = spec?.csi ?? {};
  if (driver === 'driver.longhorn.io') return 'longhorn';
  return driver?.endsWith('cephfs.csi.ceph.com') && volumeAttributes?.clusterID === 'rook-ceph' ? 'cephfs' : null;
}

type Claim = {
  metadata?: {
    name?: string;
    namespace?: string;
    labels?: Record<string, string>;
    ownerReferences?: { kind: string }[];
  };
};

/** Claims that aren't worth restoring: metrics, caches, scratch space, and the files of a database that is dumped instead. */
export function isDisposableClaim({ metadata = {} }: Claim): boolean {
  const { name = '', namespace = '', labels = {}, ownerReferences = [] } = metadata;
  if (safetyCopyLabel in labels) return true;
  if (namespace === rainbondNamespace) return /rbd-(db|etcd|monitor)|cache/.test(name);
  return isSystemNamespace(namespace) || ownerReferences.some(({ kind }) => kind === 'Pod');
}
