import { deploymentMirrors, hubMirrors, mirrorUrl } from '@/lib/plan/rainbond/build-registries';
import { buildProxyOf, bypassEntries, gitIgnoresProxy, internetAccessOf } from '@/lib/plan/rainbond/internet-access';
import type { Plan } from '@/lib/plan/schema';
import type { Document } from '../../overridden-file';
import { sha256 } from '../../sha256';
import type { ComponentFields } from '../chart/component-fields';
import { builtInRegistry } from '../images/registry';
import { namespace } from '../names';
import type { RainbondTarget } from '../target';

export const proxySecretName = 'slipway-build-proxy';
// The reference is optional because removing the proxy deletes its Secret before the chart is upgraded.
const valueFrom = { secretKeyRef: { name: proxySecretName, key: 'url', optional: true } };

/**
 * Services that must bypass the proxy. Rainbond uses their short names (`config/configs`), and its gRPC clients also
 * honour the proxy variables.
 */
const services = [
  ...['rbd-api-api', 'rbd-api-api-inner', 'rbd-api-websocket', 'rbd-chaos', 'rbd-hub', 'rbd-monitor', 'rbd-mq'],
  ...['rbd-worker', 'minio-service'],
];

/** Returns the proxy environment variables for rbd-chaos and build pods, or none without a proxy. */
export function proxyVariables(plan: Plan): (Document & { name: string })[] {
  const proxy = buildProxyOf(plan);
  if (!proxy) return [];
  const { kubernetes, registry } = plan;
  const bypass = [
    ...['localhost', '127.0.0.1', '10.0.0.0/8', '172.16.0.0/12', '192.168.0.0/16'],
    // The kubelet expands the variable. The plan may lack the network ranges of an existing cluster.
    ...[kubernetes.podCidr, kubernetes.serviceCidr, '$(KUBERNETES_SERVICE_HOST)'],
    ...[...services, `.${namespace}`, '.svc', `.${kubernetes.clusterDomain}`, builtInRegistry],
    ...(registry.kind === 'external' ? [registry.address.replace(/:\d+$/, '')] : []),
    ...bypassEntries(proxy),
  ];
  return [
    { name: 'HTTP_PROXY', valueFrom },
    { name: 'HTTPS_PROXY', valueFrom },
    { name: 'NO_PROXY', value: [...new Set(bypass)].join() },
  ];
}

/** rbd-chaos downloads a list of public Docker Hub mirrors, and connects to them without a proxy (`builder/mirror`). */
function discoveryVariables(plan: Plan): Document[] {
  const own = deploymentMirrors(plan).map(mirrorUrl).join();
  // If the download fails, rbd-chaos uses the list in its ConfigMap. The list is read only once, so the digest triggers
  // a restart when it changes.
  if (own) return [{ name: 'MIRROR_SOURCE_URLS', value: `http://127.0.0.1:9/${sha256(own).slice(0, 16)}` }];
  return internetAccessOf(plan)?.kind === 'direct' ? [] : [{ name: 'DYNAMIC_REGISTRY_MIRRORS', value: 'false' }];
}

/** rbd-chaos pulls with its own client, which reads none of containerd's settings. */
export function builderVariables({ plan }: RainbondTarget): ComponentFields {
  if (!internetAccessOf(plan)) return {};
  // BuildKit receives these mirrors even on clusters without admission policies.
  const mirrors = hubMirrors(plan).map(mirrorUrl).join();
  const env = [
    ...proxyVariables(plan),
    ...(gitIgnoresProxy(plan) ? [{ name: 'GITHUB_PROXY', valueFrom }] : []),
    ...discoveryVariables(plan),
    ...(mirrors ? [{ name: 'REGISTRY_MIRRORS', value: mirrors }] : []),
  ];
  return env.length > 0 ? { 'rbd-chaos': { env } } : {};
}
