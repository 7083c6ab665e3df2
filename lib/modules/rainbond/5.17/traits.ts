import { installVersionOf } from '@/lib/plan/images/rainbond-images';
import { hostsWithRole, type Rainbond } from '@/lib/plan/schema';
import type { RainbondTraits } from '../../module';
import { commonChartKeys, entryPorts, withChart } from '../common';

/** Rainbond's own images, which use the release tag. */
const own = [
  ...['rainbond-operator', 'rbd-api', 'rbd-chaos', 'rbd-eventlog', 'rbd-gateway', 'rbd-monitor', 'rbd-mq', 'rbd-node'],
  ...['rbd-resource-proxy', 'rbd-webcli', 'rbd-worker'],
];

/**
 * Third-party images in chart `rainbond-cluster` (`templates/rbdcomponent_helm.yaml`, unchanged from 5.17.0 to 5.17.3).
 */
const others = ['kubernetes-dashboard:v2.6.1', 'metrics-scraper:v1.0.4', 'metrics-server:v0.4.1'];

const traits: RainbondTraits<Extract<Rainbond, { kind: '5.17' }>> = {
  chart: { name: 'rainbond-cluster', repository: 'https://openchart.goodrain.com/goodrain/rainbond' },
  chartKeys: {
    ...commonChartKeys,
    '': 'Cluster Component operator serviceAccount rbac useK3sContainerd nfs-client-provisioner',
    Cluster: `${commonChartKeys.Cluster} enableHA enableEnvCheck etcd RWX RWO`,
    'Cluster.etcd': 'enable endpoints secretName',
    'Cluster.RWX': 'enable type config',
    'Cluster.RWO': 'enable storageClassName',
    operator: 'name env image logLevel',
  },
  releases: [
    ...withChart('5.17.3', '5.17.3'),
    ...withChart('5.17.1', '5.17.2', '5.17.1'),
    ...withChart('5.17.0', '5.17.0'),
  ],
  version: { pattern: /^5\.17\.\d{1,3}$/, example: '5.17.3' },
  // The Kubernetes versions that the chart supports.
  kubernetes: { oldest: 19, newest: 27 },
  chartImages: {
    from: '5.17.0',
    to: '5.17.3',
    // The operator uses two untagged images regardless of the chart: the MySQL exporter (`controllers/handler/db.go`)
    // and the built-in NFS server (`controllers/plugin/nfs/nfs.go`).
    of: (plan, rainbond, sharedClass) => {
      const { registry, database, etcd } = plan;
      const tag = installVersionOf(rainbond);
      const bringsEtcd =
        etcd.kind === 'built-in' || (etcd.kind === 'kubernetes' && hostsWithRole(plan, 'etcd').length === 0);
      return [
        ...own.map((name) => `${name}:${tag}`),
        ...(rainbond.console ? [`rainbond:${tag}-allinone`] : []),
        ...others,
        ...(registry.kind === 'built-in' ? ['registry:2.6.2'] : []),
        ...(database.kind === 'built-in' ? ['rbd-db:8.0.19', 'mysqld-exporter:latest'] : []),
        ...(bringsEtcd ? ['etcd:v3.3.18'] : []),
        ...(sharedClass ? [] : ['nfs-provisioner:latest']),
      ];
    },
  },
  // The init container and the sidecar of components with dependencies (rainbond `worker/appm/conversion/plugin.go`).
  deployImages: ['rbd-init-probe', 'rbd-mesh-data-panel'],
  once: ({ rainbond }) => ({
    operator: 'stateless',
    eventlog: 'stateful-set',
    monitor: 'stateful-set',
    resourceProxy: 'volume',
    ...(!('enableHA' in rainbond && rainbond.enableHA) && { mq: 'stateless' }),
  }),
  // Source: the Rainbond documentation.
  gatewayPorts: [
    ...entryPorts,
    // Health check and metrics port.
    { port: 10254, from: 'admins', pods: true },
    // The operator publishes rbd-api's health check on 8889.
    ...[8889, 18080, 18081].map((port) => ({ port, from: 'hosts' as const })),
  ],
  // rbd-node's API, gRPC and StatsD listeners (rainbond `cmd/node/option/conf.go`).
  agentPorts: [
    ...[6100, 6101, 9125].map((port) => ({ port, protocol: 'tcp' as const })),
    { port: 9125, protocol: 'udp' },
  ],
  applicationPorts: { from: 10_000, to: 65_535 },
  gatewayHealth: 'http://localhost:10254/healthz',
  etcd: true,
  docker: true,
  singleConsole: true,
  replicas: ({ enableHA }) => (enableHA ? 2 : 1),
  withReplicas: (chosen) => (chosen.enableHA ? null : { ...chosen, enableHA: true }),
  volumes: 'nfs',
  databaseOnBuildHost: true,
};
export default traits;
