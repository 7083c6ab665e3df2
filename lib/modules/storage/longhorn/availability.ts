import { schedulable } from '@/lib/plan/availability/holders';
import { require, requireDisk } from '@/lib/plan/availability/requirements/require';
import { longhornSeconds } from '@/lib/plan/availability/times';
import type { Availability } from '../../module';

/**
 * Replicas are on different hosts, but their placement is unknown. One replica suffices, because Kubernetes selects the
 * writer without a replica quorum.
 */
const availability: Availability<'storage', 'longhorn'> = (plan, { replicas }) => {
  const hosts = schedulable(plan);
  const enough = Math.max(1, hosts.length - Math.min(replicas, hosts.length) + 1);
  const values = { replicas };
  return {
    io: [
      require('storage.longhorn.replicas', 'longhorn-host', hosts, enough, {
        now: Math.max(enough, hosts.length),
        heals: { seconds: longhornSeconds.sharedVolume, only: ['kubernetes-api'], meanwhile: 'down' },
        placeUnknown: true,
        values,
      }),
    ],
    data: [
      requireDisk('storage.longhorn.data', 'longhorn-host', hosts, enough, {
        placeUnknown: hosts.length > replicas,
        values,
      }),
    ],
  };
};
export default availability;
