import { type StatusEvaluator, unmonitoredStatus } from '@/lib/cluster/now/capability-status';
import { statusFromService } from '@/lib/cluster/now/of-service';

const status: StatusEvaluator = ({ plan: { database }, readings }) =>
  database.kind === 'external' && database.credential === ''
    ? unmonitoredStatus('database', 'noCredential')
    : statusFromService('database', readings.database);
export default status;
