import { capabilityStatus, type StatusEvaluator, unknownStatus } from '@/lib/cluster/now/capability-status';
import { current } from '@/lib/cluster/reading';

/**
 * The primary is ready while it accepts commits, and the replica while it replicates from a ready primary. So a single
 * ready pod is the primary.
 */
const status: StatusEvaluator = ({ readings: { objects } }) => {
  const seen = current(objects);
  if (!seen) return unknownStatus('database', [objects]);
  const { ready, of, readyOn } = seen.mysql;
  if (of === 0) return capabilityStatus('database', [objects], 'down', 'componentMissing', { name: 'MySQL' });
  const state = ready === 0 ? 'down' : ready === 1 ? 'degraded' : 'up';
  return {
    ...capabilityStatus('database', [objects], state, 'component', { name: 'MySQL', ready, of: 2 }),
    members: readyOn && [{ of: 2, readyOn }],
  };
};
export default status;
