import { adminNetworksOf, admits, clusterAddressesOf } from '@/lib/plan/network/admin-networks';
import { setsUpConsole } from '@/lib/plan/rainbond/console-setup';
import { consoleTlsOf } from '@/lib/plan/rainbond/console-tls';
import { scriptFile } from '@/lib/text/script-file';
import type { SecretSpec, Step } from '../runbook';
import { file, stillHolds, waitFor } from '../step';
import { clusterStep } from './cluster-step';
import { namespace } from './names';
import { proofAddressOf, type RainbondTarget } from './target';

const name = 'slipway-console';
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

/** 443 is public, so the route itself admits the admin networks only. Terminals may be idle for 30 minutes. */
function manifests(domain: string, admitted: string[]): string {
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
    backends: [{serviceName: rbd-app-ui, servicePort: 7070}]
    websocket: true
    timeout: {connect: 10s, send: 1800s, read: 1800s}
    plugins:
    - {name: ip-restriction, enable: true, config: {whitelist: ${JSON.stringify(admitted)}}}
    - {name: redirect, enable: true, config: {http_to_https: true}}
`;
}

/** The Secret is made first and deleted last, so it shows whether anything is left. */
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

/** Serves the console at the plan's domain on port 443, or removes that route once the plan has none. */
export function rainbondConsoleHttps(target: RainbondTarget, needs: string[]): Step | null {
  const { plan, facts, rainbond, nodes, runner } = target;
  const tls = consoleTlsOf(plan);
  if (!tls) return setsUpConsole(plan) || 'consoleTls' in rainbond ? withoutHttps(target, needs) : null;
  const networks = adminNetworksOf(plan, facts) ?? [];
  const action = 'rainbond-console-https';
  const manifest = file(
    `/run/slipway/${action}/route.yaml`,
    '0600',
    manifests(tls.domain, [...networks, ...clusterAddressesOf(plan, facts)]),
  );
  const certificate = file(`/run/slipway/${action}/certificate.pem`, '0600', `@{secret:${secrets.certificate}}`);
  // On a gateway, loopback is a client that no admin network has.
  const outside = nodes.some((node) => node.gateway && node.name === runner.host) && !admits(networks, '127.0.0.1');
  const functions = scriptFile('lib/runbook/rainbond/console-https.sh', {
    domain: tls.domain,
    entry: `${proofAddressOf(target)}:443`,
    refused_at: outside ? '127.0.0.1:443' : '',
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
wait_for 120 "the Rainbond console over HTTPS" served_over_https
kubectl -n ${namespace} annotate --overwrite secret ${name} slipway.io/input=${input} >/dev/null`,
    verify: `${functions}
${stillHolds('served_over_https')}`,
    deadlineSeconds: { act: 300 },
    estimateSeconds: 4,
  });
}
