import { type Judge, say, unknown } from '@/lib/cluster/now/say';
import { current } from '@/lib/cluster/reading';

/** In Ceph's own words. */
const status: Judge = ({ readings: { ceph } }) => {
  const id = 'storage-io';
  const seen = current(ceph);
  if (!seen) return unknown(id, [ceph]);
  const state = seen.state === 'limited' ? 'degraded' : seen.state;
  return say(id, [ceph], state, 'cephSays', { found: seen.found });
};
export default status;
