import { quoteAll } from '@/lib/text/quote';
import { type Attempt, locateVolume, type Snapshot, type Source } from './source';
import { cloneLabels, cloneNamespace } from './temporary';
import { VolumeFailure } from './volume-hosts';

/** A subvolume's snapshot is visible in every mount of it, so nothing is cloned. */
export async function cephfsSnapshot(attempt: Attempt, source: Source): Promise<Snapshot> {
  const { hosts, temporary } = attempt;
  const {
    fsName: filesystem,
    subvolumeName: subvolume,
    subvolumePath = '',
  } = source.volume.spec?.csi?.volumeAttributes ?? {};
  if (!filesystem || !subvolume) throw new VolumeFailure('The PersistentVolume names no CephFS subvolume');
  // The path is /volumes/GROUP/SUBVOLUME/UUID.
  const group = subvolumePath.split('/')[2] ?? 'csi';
  await temporary.ensureNamespace();
  const name = await temporary.name();
  // Record the snapshot before creating it, because an untracked snapshot would retain old data forever.
  await temporary.create({
    ...{ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name, namespace: cloneNamespace, labels: cloneLabels } },
    data: { filesystem, subvolume, group },
  });
  return {
    name,
    async take() {
      await hosts.cluster(
        `subvolume_snapshot create ${quoteAll([filesystem, subvolume, name, '--group_name', group])}`,
      );
    },
    async open() {
      const place = await locateVolume(attempt, source);
      const folder = `cephfs_snapshot ${name} ${place.folder}`;
      await hosts.node(place.host, folder);
      return { ...place, folder };
    },
  };
}
