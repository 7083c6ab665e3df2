import { rainbondOf } from '@/lib/modules/of-plan';
import { consoleTlsOf } from '@/lib/plan/rainbond/console-tls';
import { gatewayConnectSeconds } from '@/lib/plan/rainbond/gateway';
import { clusterKeyword, webhookNetworksOf } from '@/lib/plan/rainbond/webhooks';
import { scriptFile } from '@/lib/text/script-file';
import type { Step } from '../../runbook';
import { file, recheckWithRetry, waitFor } from '../../step';
import { clusterStep } from '../cluster-step';
import { namespace } from '../names';
import type { RainbondTarget } from '../target';
import { webhookClientsOf } from './console-clients';

export const webhookRoute = 'slipway-webhooks';
const action = 'rainbond-webhooks';
const route = `-n ${namespace} apisixroutes.apisix.apache.org/${webhookRoute}`;

/** Webhook path prefixes for Git servers, image registries and CI jobs. Each is followed by a component ID. */
const prefixes = ['/console/webhooks/', '/console/image/webhooks/', '/console/custom/deploy/'];

/**
 * The gateway matches the normalized path, but forwards the original one unless proxy-rewrite is enabled. HTTP isn't redirected: the
 * console shows `http://` URLs, and webhook senders don't follow redirects.
 */
function manifest(target: RainbondTarget): string {
  const rule = (name: string, hosts = '') => `  - name: ${name}
    match:${hosts}
      paths: ${JSON.stringify(prefixes.map((prefix) => `${prefix}*`))}
      methods: [POST]
      exprs: [{subject: {scope: Path}, op: RegexMatch, value: '^(${prefixes.join('|')})[0-9a-f]{32}/?\\z'}]
    backends: [{serviceName: rbd-app-ui, servicePort: 7070}]
    timeout: {connect: ${gatewayConnectSeconds}s, send: 60s, read: 60s}
    plugins:
    - {name: ip-restriction, enable: true, config: {whitelist: ${JSON.stringify(webhookClientsOf(target))}}}
    - {name: proxy-rewrite, enable: true, config: {use_real_request_uri_unsafe: false}}
`;
  // Routes with a host name take precedence, so the console's domain needs its own rule.
  const domain = consoleTlsOf(target.plan)?.domain;
  return `apiVersion: apisix.apache.org/v2
kind: ApisixRoute
metadata: {name: ${webhookRoute}, namespace: ${namespace}}
spec:
  ingressClassName: apisix
  http:
${rule('entry')}${domain ? rule('domain', `\n      hosts: ["${domain}"]`) : ''}`;
}

const gone = `left=$(kubectl get ${route} --ignore-not-found -o name) || exit 2
[ -z "$left" ] || exit 1`;

/**
 * Exposes the Rainbond console's webhook paths to the plan's webhook networks, or removes the route if there are none.
 */
export function rainbondWebhooks(target: RainbondTarget, needs: string[]): Step | null {
  const { plan, nodes, runner } = target;
  if (!rainbondOf(plan).apisix) return null;
  const networks = webhookNetworksOf(plan);
  const common = { action, phase: 'proof', needs, estimateSeconds: 1 };
  if (networks.length === 0)
    return clusterStep(target, {
      ...common,
      observe: gone,
      act: `kubectl delete ${route} --ignore-not-found`,
      verify: `${gone}\necho 'The plan has no webhook networks'`,
    });
  const wanted = file(`/run/slipway/${action}/route.yaml`, '0600', manifest(target));
  const input = `@{sha256:${wanted.path}}`;
  const gateways = nodes.filter(({ gateway }) => gateway);
  const own = gateways.find(({ name }) => name === runner.host);
  const address = (own ?? gateways[0])?.internalIP ?? target.entryAddress;
  const inCluster = networks.includes(clusterKeyword);
  const functions = scriptFile('lib/runbook/rainbond/console/webhooks.sh', {
    allowed_at: inCluster ? address : own ? '127.0.0.1' : '',
    denied_at: inCluster ? '' : address,
  });
  return clusterStep(target, {
    ...common,
    files: [wanted],
    observe: `${functions}
[ "$(kubectl get ${route} --ignore-not-found -o 'jsonpath={.metadata.annotations.slipway\\.io/input}')" = ${input} ] || exit 1
webhooks_served >/dev/null || exit 1`,
    act: `${functions}
${waitFor}
kubectl apply --server-side --force-conflicts -f ${wanted.path}
kubectl annotate --overwrite ${route} slipway.io/input=${input} >/dev/null
wait_for 120 'the webhook route' webhooks_served`,
    verify: `${functions}\n${recheckWithRetry('webhooks_served')}`,
    deadlineSeconds: { act: 300 },
  });
}
