import { hostsWithRole } from '@/lib/plan/schema';
import { addressOfFirst } from '../../addresses';
import type { Traits } from '../../module';

/** As the makers publish them: 8.4 is supported until 2032. */
export const mysqlImage = 'docker.io/library/mysql:8.4';
export const proxyImage = 'docker.io/library/haproxy:3.2';

/** Two of three go on without the third; two alone could not tell who is cut off. */
export const groupSize = 3;
export const databaseNamespace = 'slipway-database';
/** Hosts with it carry a member. */
export const memberLabel = 'slipway.io/mysql';

/** What a step reads from the cluster: where the databases answer. */
export const addressOutput = 'database-address';
export const rainbondAccount = {
  user: 'rainbond',
  secret: 'mysql-rainbond',
  console: 'console',
  region: 'region',
} as const;

const traits: Traits<'database', 'mysql-group'> = {
  roles: [{ role: 'mysql', hosts: groupSize }],
  group: { name: 'MySQL', namespace: databaseNamespace, app: 'mysql', nodeLabel: memberLabel },
  forRainbond: () => ({ ...rainbondAccount, host: `@{output:${addressOutput}}`, port: 3306 }),
  images: () => [mysqlImage, proxyImage],
  // A member with what stands beside it, and the proxy of each node.
  requests: (plan) => {
    const members = hostsWithRole(plan, 'mysql').length;
    return { cpu: members * 130 + plan.hosts.length * 10, memory: members * 1072 + plan.hosts.length * 32 };
  },
  node: ({ port }, servers) => ({
    address: addressOfFirst(servers, `:${port}`),
    values: { count: servers.length },
    use: { label: 'uses', ports: String(port) },
  }),
};
export default traits;
