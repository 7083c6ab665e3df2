import type { Traits } from '../../module';
import { cephLabel, cephNamespace, daemonCounts, requestsOf } from './daemons';
import { images, manifests } from './release';

const traits: Traits<'storage', 'ceph'> = {
  // Three copies by default.
  roles: [{ role: 'ceph', hosts: 3 }],
  group: {
    name: 'Ceph',
    namespace: cephNamespace,
    app: 'rook-ceph-osd',
    nodeLabel: cephLabel,
    copied: ({ storage }) => storage.kind === 'ceph' && storage.copies > 1,
  },
  storageClass: ({ storageClass }) => ({ name: storageClass, shared: true }),
  node: ({ storageClass, copies }, servers) => ({
    address: servers.length > 0 ? storageClass : '',
    values: { copies },
    use: { label: 'mount', ports: '6789' },
  }),
  images: () => images,
  files: () => manifests,
  requests(plan) {
    const counts = daemonCounts(plan);
    const daemons = Object.keys(counts) as (keyof typeof counts)[];
    const sum = (what: 'cpu' | 'memory') =>
      daemons.reduce((total, daemon) => total + counts[daemon] * requestsOf[daemon][what], 0);
    return { cpu: sum('cpu'), memory: sum('memory') };
  },
};
export default traits;
