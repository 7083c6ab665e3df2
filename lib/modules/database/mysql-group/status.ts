import { capabilityStatus, type StatusEvaluator, unknownStatus } from '@/lib/cluster/now/capability-status';
import { current } from '@/lib/cluster/reading';
import { groupSize } from './traits';

/**
 * A member pod is ready while it belongs to the group, and leaves a group that loses quorum. After a forced recovery,
 * the group may have only one member.
 */
const status: StatusEvaluator = ({ readings: { objects } }) => {
  const seen = current(objects);
  if (!seen) return unknownStatus('database', [objects]);
  const { ready, of, readyOn } = seen.mysql;
  if (of === 0) return capabilityStatus('database', [objects], 'down', 'componentMissing', { name: 'MySQL' });
  // A removed host has no pod but still counts as a missing member.
  const whole = Math.max(of, groupSize);
  if (ready === 0) return capabilityStatus('database', [objects], 'down', 'mysqlNoMajority');
  const state = ready < whole ? 'degraded' : 'up';
  return {
    ...capabilityStatus('database', [objects], state, 'component', { name: 'MySQL', ready, of: whole }),
    members: readyOn && [{ of: whole, readyOn }],
  };
};
export default status;
