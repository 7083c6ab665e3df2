import { z } from 'zod';
import { byOperation, classify, harmless, inPlace } from '@/lib/plan/changes/policy';
import type { PortAccess } from '@/lib/plan/network/port-access';

/** Upstream repository of Rainbond's images. */
export const rainbondImageRepository = 'registry.cn-hangzhou.aliyuncs.com/goodrain';

/**
 * Source of Rainbond's Helm chart. An existing cluster with `online` artifacts has no bundle, so it always uses a
 * repository.
 */
export const chartOriginSchema = z.discriminatedUnion('kind', [
  /** `charts/<name>-<version>.tgz` in the bundle. */
  z.object({ kind: z.literal('bundle') }),
  z.object({
    kind: z.literal('repository'),
    /**
     * Repository URL: `http://` or `https://` (the folder that contains `index.yaml`), or `oci://` (without the chart
     * name). If empty, the upstream repository is used.
     */
    url: z.string().default(''),
    /** User name, if the repository requires authentication. */
    user: z.string().default(''),
    /** ID of the stored password. */
    credential: z.string().default(''),
    /**
     * PEM certificate of the CA that signed the repository's certificate. Leave empty if the host already trusts that
     * CA.
     */
    ca: z.string().default(''),
  }),
]);
export type ChartOrigin = z.infer<typeof chartOriginSchema>;

/** Fields shared by all Rainbond release series. */
export const rainbondCommon = {
  /** Source of Rainbond's Helm chart. An existing cluster with `online` artifacts always uses a repository. */
  chart: chartOriginSchema.default({ kind: 'bundle' }),
  /** Registry and namespace of Rainbond's own images, such as `registry.corp.example/rainbond`. */
  imageRepository: z.string().default(rainbondImageRepository),
  /** Tag of Rainbond's own images. If empty, the tag is derived from `version`, such as `v6.9.3-release`. */
  installVersion: z.string().default(''),
  /** Whether to run Rainbond's console in the cluster. */
  console: z.boolean().default(true),
  /** Number of Rainbond console replicas. */
  consoleReplicas: z.number().int().min(1).max(9).default(2),
  /**
   * Number of replicas of the worker, the image hub and, in 5.17, the API (chart value `Cluster.replicas`). Limited to
   * the number of gateways.
   */
  replicas: z.number().int().min(1).max(9).default(2),
  /**
   * Wildcard domain for applications, without the leading asterisk. If empty, the chart's default is used, which
   * requires public DNS.
   */
  domainSuffix: z.string().default(''),
  /**
   * Allows Rainbond to send usage events, errors and logs to its vendor. With `legacy`, `reportsToMakers` applies.
   */
  vendorReports: z.boolean().optional(),
  /**
   * Used by older plans. Like `vendorReports`, but affects only the Rainbond operator. If unset, reports are enabled
   * only for an existing cluster with `online` artifacts.
   */
  reportsToMakers: z.boolean().optional(),
  /** YAML to merge into the chart values. It is applied last. */
  values: z.string().default(''),
};

classify(chartOriginSchema.options[1].shape, { url: harmless, user: harmless, credential: harmless, ca: harmless });
classify(rainbondCommon, {
  chart: harmless,
  installVersion: byOperation('upgrade-rainbond'),
  imageRepository: inPlace('rainbond'),
  console: inPlace('rainbond'),
  consoleReplicas: inPlace('rainbond'),
  replicas: inPlace('rainbond'),
  domainSuffix: inPlace('rainbond'),
  vendorReports: inPlace('rainbond'),
  reportsToMakers: inPlace('rainbond'),
  values: inPlace('rainbond'),
});

/**
 * `chart` is the newest chart at the time of the release; later releases also work with it. Upstream doesn't publish a
 * chart for each release, and selects newer images with `installVersion`.
 */
export type RainbondRelease = { release: string; chart: string };

export const withChart = (chart: string, ...releases: string[]): RainbondRelease[] =>
  releases.map((release) => ({ release, chart }));

/** Application endpoint ports: HTTP, HTTPS, the WebSocket API, the Rainbond console and the region API. */
export const entryPorts: readonly PortAccess[] = [
  ...[80, 443].map((port) => ({ port, from: 'anyone' as const })),
  ...[6060, 7070, 8443].map((port) => ({ port, from: 'admins' as const })),
];

/** Chart value keys shared by all release series. */
export const commonChartKeys = {
  Cluster:
    'gatewayIngressIPs nodesForGateway nodesForChaos imageHub regionDatabase uiDatabase rainbondImageRepository installVersion imagePullPolicy replicas',
  'Cluster.imageHub': 'enable domain namespace username password',
  'Cluster.regionDatabase': 'enable host port name username password',
  'Cluster.uiDatabase': 'enable host port name username password',
};
