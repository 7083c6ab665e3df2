import { etcdMembers } from '@/lib/plan/kubernetes/etcd-layout';
import { hostsWithRole, type Plan, type PlanHost } from '@/lib/plan/schema';
import type { CapabilityStatus, ClusterView } from '../view';
import { openCluster, type ProblemAction } from './problem';

type Repair =
  | 'confirm-host-off'
  | 'defragment-etcd'
  | 'end-maintenance'
  | 'expand-volume'
  | 'recover-mysql'
  | 'remove-host'
  | 'remove-leftover-replicas'
  | 'renew-certificates'
  | 'restart-hosts'
  | 'restore-etcd'
  | 'switch-mysql'
  | 'switch-nfs'
  | 'upgrade-kubernetes'
  | 'upgrade-rainbond';
type Form = Record<string, string>;

/**
 * Returns the URL of an operation's page, or null if the operation is unavailable. Callers inject this function,
 * because operations depend on the health model.
 */
export type OperationLink = (cluster: { planId: string; plan: Plan }, operation: Repair, form?: Form) => string | null;

export type Cluster = { planId: string; plan: Plan; operationLink: OperationLink };

/** Returns an action that opens the operation, or null if the operation is unavailable for this cluster. */
export function operationAction(
  cluster: Cluster,
  name: ProblemAction['name'],
  operation: Repair,
  form?: Form,
): ProblemAction | null {
  const href = cluster.operationLink(cluster, operation, form);
  return href === null ? null : { name, href };
}

export const installAgain = ({ planId }: Cluster): ProblemAction => ({
  name: 'install',
  href: `/plans/${planId}/review`,
});

export const freeSpace: ProblemAction = { name: 'free-space', href: '/manual/operate/disk-space' };

/** Repair operations, keyed by a capability's detail key. */
const repairs: Record<string, (Repair & ProblemAction['name']) | undefined> = {
  etcdLost: 'restore-etcd',
  etcdFull: 'defragment-etcd',
  mysqlNoMajority: 'recover-mysql',
  nfsDown: 'switch-nfs',
};

/** The action that repairs a capability that is down. */
export function repairActionFor(cluster: Cluster, view: ClusterView, { id, detail }: CapabilityStatus): ProblemAction {
  if (detail.key === 'componentMissing' || detail.key === 'classMissing') return installAgain(cluster);
  if (detail.key === 'volumesNeedSpace') return freeSpace;
  if (detail.key === 'volumesFaulted')
    return { name: 'recover-volume', href: '/manual/operate/disk-space#faulted-volumes' };
  const operation = repairs[detail.key] ?? (id === 'database' ? 'switch-mysql' : undefined);
  const possible = operation && canRun(operation, cluster.plan, view);
  // Don't prefill the form: Slipway can't distinguish a network partition from a power failure, so only the user may
  // declare a host lost.
  return (possible && operationAction(cluster, operation, operation)) || openCluster(cluster.planId);
}

/** Whether the repair can run on the hosts that are left. */
function canRun(operation: Repair, plan: Plan, { unreached, nodes }: ClusterView): boolean {
  const reached = ({ name }: PlanHost) => !unreached.some(({ host }) => host === name);
  if (operation === 'restore-etcd') return etcdMembers(plan).some(reached);
  if (operation !== 'switch-mysql' && operation !== 'switch-nfs') return true;
  const [primary] = hostsWithRole(plan, operation === 'switch-mysql' ? 'mysql-primary' : 'nfs-primary');
  const [standby] = hostsWithRole(plan, operation === 'switch-mysql' ? 'mysql-replica' : 'nfs-secondary');
  if (!primary || !standby) return false;
  if (reached(primary) && reached(standby)) return true;
  // A MySQL switchover can also make the primary continue without its replica.
  if (!reached(standby) && !(operation === 'switch-mysql' && reached(primary))) return false;
  const lost = reached(standby) ? primary : standby;
  // A host that is unreachable from Slipway may still be accepting writes from the cluster.
  return !nodes.some(({ name, ready }) => name === lost.name && ready !== 'unknown');
}
