import { type StatusEvaluator, unknownStatus } from '@/lib/cluster/now/capability-status';
import { componentOf, ofComponent } from '@/lib/cluster/now/of-service';
import { current } from '@/lib/cluster/reading';

const status: StatusEvaluator = ({ readings: { rainbond } }) => {
  const state = current(rainbond);
  return state
    ? ofComponent('database', rainbond, componentOf(state, 'rbd-db'), 'rbd-db')
    : unknownStatus('database', [rainbond]);
};
export default status;
