import { installVersionOf } from '@/lib/plan/images/rainbond-images';
import { hostsWithRole, type Plan, type Rainbond } from '@/lib/plan/schema';
import type { RainbondTraits } from '../../module';
import { commonChartKeys, entryPorts, withChart } from '../common';

/** Rainbond's own images, which use the release tag. The last is the Rainbond console. */
export const releaseImages = ['rainbond-operator', 'rbd-api', 'rbd-worker', 'rbd-chaos', 'rbd-mq', 'rainbond'];

/**
 * Third-party images in chart 6.x (`templates/rbdcomponent_helm.yaml`, unchanged from 6.3.2 to 6.9.3), mirrored in
 * Rainbond's repository. `alpine` isn't in the chart: the operator uses it to add goodrain.me to each node's hosts file
 * and to create local-path volumes (`controllers/handler/hub.go` and `local_path.go`, this tag since 6.7.2).
 */
const others = {
  always: [
    'alpine:3',
    'apisix:3.9.1-debian-fix',
    'apisix-ingress-controller:v1.8.3',
    'local-path-provisioner:v0.0.30',
    'minio:RELEASE.2023-10-24T04-42-36Z',
    'rbd-monitor:v2.20.0',
  ],
  registry: 'registry:2.6.2',
  database: 'rbd-db:8.0.19',
};

/**
 * Claim names and default sizes from the operator's `controllers/handler`. The percentages leave more than half of the
 * storage for applications.
 */
const claims = {
  hub: { component: 'rbd-hub', name: 'rbd-hub', shared: true, gib: 200, percent: 30, leastGib: 10 },
  minio: { component: 'minio', name: 'minio-data-minio-0', shared: false, gib: 100, percent: 8, leastGib: 5 },
  monitor: { component: 'rbd-monitor', name: 'data-rbd-monitor-0', shared: false, gib: 100, percent: 4, leastGib: 2 },
  app_ui: { component: 'rbd-app-ui', name: 'rbd-app-ui-data', shared: true, gib: 5, percent: 3, leastGib: 2 },
  db: { component: 'rbd-db', name: 'rbd-db-rbd-db-0', shared: false, gib: 5, percent: 0, leastGib: 5 },
};
const claim = (key: keyof typeof claims) => ({ ...claims[key], variable: `${key.toUpperCase()}_DATA_STORAGE_REQUEST` });

/**
 * Counts the containers that tolerate every taint (see the operator's `apigateway.go`, `chaos.go` and `db.go`). A
 * gateway pod has two: APISIX and its controller.
 */
const tolerantContainers = (plan: Plan): number =>
  hostsWithRole(plan, 'gateway').length * 2 +
  hostsWithRole(plan, 'build').length +
  (plan.database.kind === 'built-in' ? 1 : 0);

const traits: RainbondTraits<Extract<Rainbond, { kind: '6.x' }>> = {
  chart: { name: 'rainbond', repository: 'https://chart.rainbond.com' },
  chartKeys: {
    ...commonChartKeys,
    '': 'Cluster Component operator serviceAccount',
    Cluster: `${commonChartKeys.Cluster} containerdRuntimePath`,
    Component: 'rbd_app_ui',
    'Component.rbd_app_ui': 'enable env',
    operator: 'name env',
    serviceAccount: 'name',
  },
  releases: [
    ...withChart('6.9.3', '6.9.8', '6.9.7', '6.9.6', '6.9.5', '6.9.4', '6.9.3'),
    ...withChart('6.9.2', '6.9.2'),
    ...withChart('6.9.1', '6.9.1'),
    ...withChart('6.9.0', '6.9.0'),
    ...withChart('6.8.1', '6.8.1'),
    ...withChart('6.8.0', '6.8.0'),
    ...withChart('6.7.3', '6.7.4', '6.7.3'),
  ],
  version: { pattern: /^6\.\d{1,3}\.\d{1,3}$/, example: '6.9.3' },
  // The upstream Helm guide requires 1.24 or later. Tested on 1.36.3.
  kubernetes: { oldest: 24, newest: 36 },
  chartImages: {
    from: '6.7.2',
    to: '6.9.3',
    notInChart: ['alpine'],
    of: ({ registry, database }, rainbond) => {
      const tag = installVersionOf(rainbond);
      return [
        ...releaseImages.filter((name) => rainbond.console || name !== 'rainbond').map((name) => `${name}:${tag}`),
        ...others.always,
        ...(registry.kind === 'built-in' ? [others.registry] : []),
        ...(database.kind === 'built-in' ? [others.database] : []),
      ];
    },
  },
  // Source: `createProbeMeshInitContainer` in Rainbond's `worker/appm/conversion/plugin.go`.
  deployImages: ['rbd-init-probe'],
  once: ({ database }) => ({
    operator: 'stateless',
    mq: 'stateless',
    api: 'stateless',
    monitor: 'stateful-set',
    minio: 'stateful-set',
    ...(database.kind === 'built-in' && { db: 'stateful-set' }),
  }),
  // Gateways, builders and the built-in database tolerate every taint. rbd-mq isn't replicated, because its pods don't
  // share a queue. Neither is rbd-api, whose pods don't share live logs or the state of chunked uploads.
  failover: {
    replicated: ['rbd-worker', 'rbd-hub', 'rbd-app-ui'],
    onVolume: ['rbd-hub', 'rbd-app-ui'],
    single: ['rbd-api', 'rbd-mq', 'minio', 'rbd-monitor', 'local-path-provisioner'],
  },
  // Source: Rainbond's APISIX configuration.
  gatewayPorts: [
    ...entryPorts,
    // Health check port of rbd-api.
    { port: 8889, from: 'hosts' },
    // Metrics port that rbd-monitor scrapes.
    { port: 8099, from: 'hosts', pods: true },
    // The ingress controller's health, APISIX's control and admin APIs, and the controller's built-in etcd.
    ...[7080, 9009, 9180, 12379].map((port) => ({ port, from: 'localhost' as const })),
  ],
  // Build jobs run in this namespace too. rbd-init-probe, in applications' pods, connects only to other components of the application.
  privateNamespace: {
    name: 'rbd-system',
    // Rainbond's plugins call the console, the monitor and MinIO. Rainbond already makes that namespace a cluster administrator.
    clients: ['rbd-plugins'],
    services: ['rbd-api-api', 'rbd-api-api-inner', 'rbd-api-websocket', 'rbd-app-ui', 'rbd-mq', 'minio-service'],
  },
  apisix: true,
  ingressClass: 'apisix',
  replicas: ({ replicas }) => replicas,
  withReplicas: (chosen, gateways) => (chosen.replicas >= gateways ? null : { ...chosen, replicas: gateways }),
  volumes: 'host',
  claims: ({ rainbond, registry, database }) => [
    ...(registry.kind === 'built-in' ? [claim('hub')] : []),
    claim('minio'),
    claim('monitor'),
    ...('console' in rainbond && rainbond.console ? [claim('app_ui')] : []),
    ...(database.kind === 'built-in' ? [claim('db')] : []),
  ],
  containers: (plan, { replicas, console, consoleReplicas }) => {
    const once = ['rbd-api', 'rbd-mq', 'rbd-monitor', 'minio', 'local-path-provisioner'].length;
    const replicated = ['rbd-worker'].length + (plan.registry.kind === 'built-in' ? 1 : 0);
    return once + replicated * replicas + tolerantContainers(plan) + (console ? consoleReplicas : 0);
  },
  tolerantContainers,
  provesRegistry: true,
  knownRegistryLogin: true,
  // Source: the operator's `controllers/handler/apigateway.go`.
  gatewayDeployment: true,
  gatewaysInTurn: '6.9.6',
  upgrades: true,
  buildCache: true,
};
export default traits;
