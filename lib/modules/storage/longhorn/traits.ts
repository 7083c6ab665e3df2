import type { Plan, PlanHost } from '@/lib/plan/schema';
import type { Traits } from '../../module';
import { failoverPodCpu, managerCpu } from './manifests';
import { longhornRelease, longhornReleases, releaseOf } from './release';
import { dataFolder, neededGib, nodeMemoryMib, usableGib } from './room';

function requestsOn({ storage }: Plan, hosts: PlanHost[]) {
  const reserves = storage.kind === 'longhorn' && storage.productionSettings;
  const managers = reserves ? hosts.filter(({ roles }) => roles.includes('worker')).length : 0;
  // Each also runs the CSI plugin, the engine image, kube-proxy and usually an attacher.
  return { cpu: managers * (managerCpu + 4 * failoverPodCpu), memory: managers * nodeMemoryMib };
}

const traits: Traits<'storage', 'longhorn'> = {
  recommended: { productionSettings: true, release: longhornRelease },
  // Longhorn runs an NFS server for each ReadWriteMany volume.
  storageClass: ({ storageClass }) => ({ name: storageClass, shared: true }),
  copies: ({ replicas }) => replicas,
  replication: ({ replicas }) => replicas,
  freesPods: true,
  // Evicting pods frees no volume data. This matches `freePercent`, in which Longhorn counts ext4's 5 % for root as free.
  evictionFreePercent: 5,
  tested(chosen) {
    const { release, kubernetes } = releaseOf(chosen);
    return { name: 'Longhorn', image: 'longhorn-manager', release, kubernetes };
  },
  upgradedBy: 'upgrade-longhorn',
  releases: longhornReleases.map((release) => releaseOf({ release })),
  operations: { script: 'lib/modules/storage/longhorn/operations.sh', forgetsHosts: true },
  requests: (plan) => requestsOn(plan, plan.hosts),
  hostRequests: (plan, host) => requestsOn(plan, [host]),
  diskGib: (chosen, claimedGib, hosts) => neededGib(chosen, (claimedGib * Math.min(chosen.replicas, hosts)) / hosts),
  // Any disk may store a replica of every volume, so the smallest disk limits capacity.
  capacityGib(_chosen, workers) {
    const disks = workers.flatMap(({ filesystemAt }) => filesystemAt(dataFolder) ?? []);
    return disks.length > 0 ? Math.min(...disks.map(usableGib)) : 0;
  },
  // Longhorn's API, UI and share managers have no authentication.
  privateNamespace: { name: 'longhorn-system', services: ['longhorn-backend', 'longhorn-frontend'] },
  hostData: () => ({ kind: 'volumes', paths: [dataFolder], iscsiTargets: 'iqn.2019-10.io.longhorn:' }),
  stateInEtcd: {
    replicas: '/apis/longhorn.io/v1beta2/replicas',
    namespace: 'longhorn-system',
    daemonSet: 'longhorn-manager',
  },
  packages: () => ['volume-clients'],
  images: (chosen) => releaseOf(chosen).images,
  files: (chosen) => [releaseOf(chosen).manifest],
  // Default of Longhorn's guaranteed-instance-manager-cpu setting.
  cpuPercent: 12,
};
export default traits;
