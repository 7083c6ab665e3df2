import type { StatusEvaluator } from '@/lib/cluster/now/capability-status';
import { statusFromService } from '@/lib/cluster/now/of-service';

const status: StatusEvaluator = ({ readings: { registry } }) => statusFromService('registry', registry);
export default status;
