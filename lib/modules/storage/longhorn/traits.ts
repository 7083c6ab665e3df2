import type { Traits } from '../../module';
import { images, manifest } from './release';
import { neededGib } from './room';

const traits: Traits<'storage', 'longhorn'> = {
  // By an NFS server of Longhorn's own in front of each volume that several nodes mount.
  storageClass: ({ storageClass }) => ({ name: storageClass, shared: true }),
  copies: ({ replicas }) => replicas,
  freesPods: true,
  diskGib: ({ replicas }, claimedGib, hosts) => neededGib((claimedGib * Math.min(replicas, hosts)) / hosts),
  packages: () => ['volume-clients'],
  images: () => images,
  files: () => [manifest],
  // Its setting guaranteed-instance-manager-cpu, by default.
  cpuPercent: 12,
};
export default traits;
