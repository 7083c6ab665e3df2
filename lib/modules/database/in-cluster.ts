import type { Plan, PlanHost } from '@/lib/plan/schema';

export type MysqlImages = { mysql: string; proxy: string; pullPolicy: 'IfNotPresent' | 'Never' };

/** Upstream's images: 8.4 is supported until 2032. */
export const publicImages: MysqlImages = {
  mysql: 'docker.io/library/mysql:8.4',
  proxy: 'docker.io/library/haproxy:3.2',
  pullPolicy: 'IfNotPresent',
};

export const databaseNamespace = 'slipway-database';
/** The Service that leads to the primary. */
export const serviceName = 'mysql';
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

/** Where a host says whether its MySQL is the one that writes. */
export const rolePort = 3380;

/** Whether Slipway runs the plan's MySQL, as pods on hosts of the plan. */
export const hasOwnMysql = ({ database }: Pick<Plan, 'database'>): boolean =>
  database.kind === 'mysql-group' || database.kind === 'mysql-pair';

const proxies = (plan: Plan): number => plan.hosts.length * (plan.adminNetworks ? 2 : 1);

const isServer = ({ roles }: PlanHost): boolean => roles.some((role) => role.startsWith('mysql'));

/** What a group and a pair have in common. */
export const ownMysqlTraits = (servers: (plan: Plan) => number) => ({
  forRainbond: () => ({ ...rainbondAccount, host: `@{output:${addressOutput}}`, port: 3306 }),
  // On every host: one that lost the role still has its copy.
  hostData: () => ({ kind: 'database' as const, paths: ['/var/lib/slipway/mysql'] }),
  images: () => [publicImages.mysql, publicImages.proxy],
  privateNamespace: { name: databaseNamespace, clients: ['rbd-system'], services: ['mysql'] },
  // Its image is built on Oracle Linux 9.
  needsX86v2: isServer,
  hostRequests: (_plan: Plan, host: PlanHost) =>
    isServer(host) ? { cpu: 140, memory: 1104 } : { cpu: 10, memory: 32 },
  // A server with what stands beside it, and the proxy and relay of each node.
  requests: (plan: Plan) => ({
    cpu: servers(plan) * 130 + proxies(plan) * 10,
    memory: servers(plan) * 1072 + proxies(plan) * 32,
  }),
});
