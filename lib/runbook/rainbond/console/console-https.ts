import { isExternalBalancer } from '@/lib/modules/entry/of-plan';
import { setsUpConsole } from '@/lib/plan/rainbond/console-setup';
import { consoleTlsOf } from '@/lib/plan/rainbond/console-tls';
import { gatewayConnectSeconds } from '@/lib/plan/rainbond/gateway';
import { scriptFile } from '@/lib/text/script-file';
import type { SecretSpec, Step } from '../../runbook';
import { file, recheckWithRetry, waitFor } from '../../step';
import { clusterStep } from '../cluster-step';
import { namespace } from '../names';
import type { RainbondTarget } from '../target';
import { consoleClientsOf } from './console-clients';

const name = 'slipway-console';
export const consoleRoute = name;
const secrets = { certificate: 'console-certificate', key: 'console-key' } as const;

export function consoleHttpsSecrets({ plan }: RainbondTarget): SecretSpec[] {
  const { credential } = consoleTlsOf(plan) ?? {};
  if (credential === undefined) return [];
  return (['certificate', 'key'] as const).map((part) => ({
    id: secrets[part],
    scope: 'credential',
    credential,
    part,
  }));
}

/** Paths of terminals, logs, downloads and plugins, whose responses may pause for minutes. */
const streams = 'websocket|[/_]sse|/mcp/|logs?(/|$)|proxy|plugins|download|export|backup';

/**
 * Port 443 is public, so each rule restricts client addresses. The gateway retries on another pod after a connect
 * timeout, and for GET also after a read timeout. Streams, uploads and other writes can't be retried, so their idle
 * timeout is 30 minutes.
 */
function manifests(domain: string, admitted: string[]): string {
  const forward = (idleSeconds: number) => `backends: [{serviceName: rbd-app-ui, servicePort: 7070}]
    websocket: true
    timeout: {connect: ${gatewayConnectSeconds}s, send: ${idleSeconds}s, read: ${idleSeconds}s}
    plugins:
    - {name: ip-restriction, enable: true, config: {whitelist: ${JSON.stringify(admitted)}}}
    - {name: redirect, enable: true, config: {http_to_https: true}}`;
  return `apiVersion: v1
kind: Secret
metadata: {name: ${name}, namespace: ${namespace}}
type: kubernetes.io/tls
data:
  tls.crt: "@{secret:${secrets.certificate}|base64}"
  tls.key: "@{secret:${secrets.key}|base64}"
---
apiVersion: apisix.apache.org/v2
kind: ApisixTls
metadata: {name: ${name}, namespace: ${namespace}}
spec:
  ingressClassName: apisix
  hosts: ["${domain}"]
  secret: {name: ${name}, namespace: ${namespace}}
---
apiVersion: apisix.apache.org/v2
kind: ApisixRoute
metadata: {name: ${name}, namespace: ${namespace}}
spec:
  ingressClassName: apisix
  http:
  - name: console
    match: {hosts: ["${domain}"], paths: ["/*"]}
    ${forward(1800)}
  - name: pages
    priority: 1
    match:
      hosts: ["${domain}"]
      paths: ["/*"]
      methods: [GET, HEAD]
      exprs: [{subject: {scope: Path}, op: RegexNotMatch, value: "${streams}"}]
    ${forward(60)}
`;
}

/**
 * Removes the HTTPS route. The Secret is created first and deleted last, so its absence means that cleanup is complete.
 */
function withoutHttps(target: RainbondTarget, needs: string[]): Step {
  const gone = `left=$(kubectl -n ${namespace} get secret ${name} --ignore-not-found -o name) || exit 2
[ -z "$left" ] || exit 1`;
  return clusterStep(target, {
    action: 'rainbond-console-https',
    phase: 'proof',
    needs,
    observe: gone,
    act: `kubectl -n ${namespace} delete --ignore-not-found apisixroutes.apisix.apache.org/${name} apisixtlses.apisix.apache.org/${name}
kubectl -n ${namespace} delete secret ${name}`,
    verify: `${gone}
echo "The plan has no domain for the Rainbond console: it is served on port 7070 only"`,
    estimateSeconds: 1,
  });
}

/** Serves the Rainbond console at the plan's domain on port 443, or removes the route if no domain is set. */
export function rainbondConsoleHttps(target: RainbondTarget, needs: string[]): Step | null {
  const { plan, rainbond, nodes, runner, entryAddress } = target;
  const tls = consoleTlsOf(plan);
  if (!tls) return setsUpConsole(plan) || 'consoleTls' in rainbond ? withoutHttps(target, needs) : null;
  const action = 'rainbond-console-https';
  const manifest = file(`/run/slipway/${action}/route.yaml`, '0600', manifests(tls.domain, consoleClientsOf(target)));
  const certificate = file(`/run/slipway/${action}/certificate.pem`, '0600', `@{secret:${secrets.certificate}}`);
  const gateways = nodes.filter(({ gateway }) => gateway);
  const own = gateways.find((node) => node.name === runner.host);
  // A load balancer may hide this host's address, or deny it access.
  const direct = isExternalBalancer(plan.entry.application) ? (own ?? gateways[0]) : undefined;
  const functions = scriptFile('lib/runbook/rainbond/console/console-https.sh', {
    domain: tls.domain,
    entry: `${direct?.internalIP ?? entryAddress}:443`,
    admitted_at: own ? '127.0.0.1:443' : '',
  });
  const input = `@{sha256:${manifest.path}}`;
  return clusterStep(target, {
    action,
    phase: 'proof',
    needs,
    files: [manifest, certificate],
    observe: `${functions}
[ "$(kubectl -n ${namespace} get secret ${name} --ignore-not-found -o 'jsonpath={.metadata.annotations.slipway\\.io/input}')" = ${input} ] || exit 1
served_over_https >/dev/null || exit 1`,
    act: `${functions}
${waitFor}
case $(openssl x509 -noout -checkhost ${tls.domain} -in ${certificate.path} || true) in
  *'does match'*) ;;
  *) echo "The plan's certificate isn't valid for ${tls.domain}. Choose another certificate or domain in the plan" >&2; exit 1 ;;
esac
kubectl apply --server-side --force-conflicts -f ${manifest.path}
# The gateway's controller compares resource versions as text, and ignores the first update after they gain a digit.
kubectl -n ${namespace} annotate --overwrite secret ${name} slipway.io/applied="$(date +%s)" >/dev/null
wait_for 120 "the Rainbond console over HTTPS" served_over_https
kubectl -n ${namespace} annotate --overwrite secret ${name} slipway.io/input=${input} >/dev/null`,
    verify: `${functions}
${recheckWithRetry('served_over_https')}`,
    deadlineSeconds: { act: 300 },
    estimateSeconds: 4,
  });
}
