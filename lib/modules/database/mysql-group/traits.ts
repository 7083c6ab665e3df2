import { hostsWithRole } from '@/lib/plan/schema';
import type { Traits } from '../../module';
import { databaseNamespace, managedMysqlTraits, memberLabel, rolePort, serviceName } from '../in-cluster';

/** Three members tolerate one failure; two can't resolve a network partition. */
export const groupSize = 3;

const traits: Traits<'database', 'mysql-group'> = {
  roles: [{ role: 'mysql', hosts: groupSize, movedBy: 'remove-host' }],
  group: { name: 'MySQL', namespace: databaseNamespace, app: 'mysql', nodeLabel: memberLabel, fullCopies: true },
  ...managedMysqlTraits((plan) => hostsWithRole(plan, 'mysql').length),
  healthGate: 'lib/modules/database/mysql-group/health-gate.sh',
  beforeReboot: 'lib/modules/database/mysql-group/before-reboot.sh',
  maintenance: 'lib/modules/database/mysql-group/maintenance.sh',
  serverPorts: ({ port }) => ({ use: 'mysql', ports: [port, rolePort] }),
  node: ({ port }, servers) => ({
    // Use the Service name, because any member can be the primary.
    address: `${serviceName}.${databaseNamespace}`,
    values: { count: servers.length },
    use: { label: 'uses', ports: String(port) },
  }),
};
export default traits;
