import { stringify } from 'yaml';
import { rainbondOf } from '@/lib/modules/of-plan';
import { hasSingleApi } from '@/lib/plan/availability/requirements/replicas';
import { storageClassOf } from '@/lib/plan/kubernetes/storage-class';
import { gatewayConnectSeconds } from '@/lib/plan/rainbond/gateway';
import { operatorReplicas } from '@/lib/plan/rainbond/rainbond-failover';
import { quote } from '@/lib/text/quote';
import { sha256 } from '../../sha256';
import { operatorAffinity } from '../platform/failover';
import type { RainbondTarget } from '../target';
import { type ComponentFields, componentFields } from './component-fields';
import { helmFolder } from './helm-program';

type Edits = {
  /** The application domain. If empty, the operator generates one. */
  domainSuffix: string;
  /** Run one rbd-hub replica. Replicas share a volume, which other hosts would wait for indefinitely. */
  oneRegistry: boolean;
  /** Run one rbd-api replica. Replicas don't share live logs or the state of chunked uploads. */
  oneApi?: boolean;
  fields?: ComponentFields;
  /** The operator's replica count, which the charts hard-code as 1. */
  operators?: number;
  apisix?: boolean;
};

const sedJson = (value: unknown): string => JSON.stringify(value).replace(/[\\&/]/g, '\\$&');

/** Builds a sed replacement that appends fields below the matched line. Capture group 1 is the line's indentation. */
const andBelow = (fields: object): string =>
  Object.entries(fields).reduce((text, [key, value]) => `${text}\\n\\1${key}: ${sedJson(value)}`, '&');

/** A sed address for a component's lines, up to its replica count. */
const linesOf = (name: string): string => `/^ *name: ${name} *$/,/^ *replicas:/`;

/** Lists that every 6.x chart already has, for containerd's socket. */
const chartLists: Record<string, string[] | undefined> = { 'rbd-chaos': ['volumes', 'volumeMounts'] };

const componentEdits = (name: string, fields: object): string[] =>
  Object.entries(fields).flatMap(([key, value]) =>
    chartLists[name]?.includes(key) && Array.isArray(value)
      ? value.map((item) => `${linesOf(name)}s/^( *)${key}:.*/&\\n\\1- ${sedJson(item)}/`)
      : `${linesOf(name)}s/^( *)replicas:.*/${andBelow({ [key]: value })}/`,
  );

/** The operator is the chart's only Deployment. */
const operatorEdits = (replicas: number): string[] => [
  '/^kind: Deployment *$/,/^---/{',
  `s/^(  replicas:) 1 *$/\\1 ${replicas}/`,
  `s/^( *)serviceAccountName:.*/${andBelow({ affinity: operatorAffinity })}/`,
  '}',
];

const nginxConfig = {
  http_configuration_snippet: `proxy_connect_timeout ${gatewayConnectSeconds}s; grpc_connect_timeout ${gatewayConnectSeconds}s;`,
  // A request on a pooled connection to a dead pod waits for the read timeout, so connections aren't reused.
  http_server_location_configuration_snippet: 'set $upstream_connection close;',
  http: { upstream: { keepalive_requests: 1 } },
  // TCP routes go through a Service and may reach the dead pod several times in a row.
  stream_configuration_snippet: 'proxy_connect_timeout 500ms;',
};
/** APISIX's published default keys, reversed. The controller encrypts with the second, and trying the first aborts a TLS handshake in 3.9. */
const keyring = ['edd1c9f0985e76a2', 'qeddd145sfvddff3'];

/**
 * Formats block-style YAML for sed, indented by capture group 1. In flow style, APISIX parses numbers as strings and
 * every request fails.
 */
const asBlock = (fields: object): string =>
  stringify(fields, { lineWidth: 0, defaultStringType: 'QUOTE_DOUBLE', defaultKeyType: 'PLAIN' })
    .trimEnd()
    .split('\n')
    .map((line) => `\\1${line.replace(/[\\&/]/g, '\\$&')}`)
    .join('\\n');

const gatewayEdits = [
  '/^ *name: apisix-gw-config\\.yaml *$/,/^---/{',
  `s/^( {4})apisix: *$/${asBlock({ nginx_config: nginxConfig, apisix: { data_encryption: { keyring } } })}/`,
  '}',
];

/**
 * A sed script for the manifest changes that chart values can't express:
 * - The application domain, hard-coded as "". The operator and Rainbond console store it at first startup.
 * - APISIX's admin API, exposed on each gateway with the documented key. Only its local controller needs it.
 * - APISIX's timeouts and key ring.
 * - Extra component fields (component-fields.ts) and replica counts.
 */
export function manifestEdits({
  domainSuffix,
  oneRegistry,
  oneApi,
  fields = {},
  operators = 1,
  apisix,
}: Edits): string {
  const single = [...(oneRegistry ? ['rbd-hub'] : []), ...(oneApi ? ['rbd-api'] : [])];
  const domain = domainSuffix === '' ? [] : [`s/^( *suffixHTTPHost:) ""$/\\1 "${domainSuffix}"/`];
  const components = Object.entries(fields).flatMap(([name, own]) => componentEdits(name, own));
  return [
    ...domain,
    ...single.map((name) => `${linesOf(name)}s/^( *replicas:).*/\\1 1/`),
    '/^ *allow_admin:/,/^ *admin_listen:/{/^ *- "?0\\.0\\.0\\.0\\/0"?$/d}',
    ...(apisix ? gatewayEdits : []),
    ...components,
    ...(operators > 1 ? operatorEdits(operators) : []),
  ].join('\n');
}

/**
 * Builds Helm's `--post-renderer` program, which filters the manifests.
 * @returns `ready`: bash that writes it to `path` next to Helm, because tmpfs is often mounted noexec
 */
export function postRenderer(target: RainbondTarget): {
  path: string;
  ready: string;
  sha256: string;
} {
  const { plan, rainbond, domainSuffix } = target;
  const path = `${helmFolder}/post-renderer`;
  const storage = storageClassOf(plan);
  // With local-path, all pods that use a volume run on the same host.
  const oneRegistry = 'sharedVolumes' in rainbond && rainbond.sharedVolumes && storage !== null && !storage.shared;
  const edits = {
    domainSuffix,
    oneRegistry,
    oneApi: hasSingleApi(plan),
    fields: componentFields(target),
    operators: operatorReplicas(target.plan),
    apisix: rainbondOf(plan).apisix,
  };
  const program = `#!/bin/sh\nexec sed -E ${quote(manifestEdits(edits))}\n`;
  return {
    path,
    ready: `cat > ${path} <<'PROGRAM'\n${program}PROGRAM\nchmod 0755 ${path}`,
    sha256: sha256(program).slice(0, 16),
  };
}
