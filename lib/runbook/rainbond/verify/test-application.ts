import { lineOf } from '@/lib/modules/of-plan';
import { applicationClassOf } from '@/lib/plan/rainbond/application-volumes';
import { setsUpConsole } from '@/lib/plan/rainbond/console-setup';
import { gatewayConnectSeconds } from '@/lib/plan/rainbond/gateway';
import { quote } from '@/lib/text/quote';
import { scriptFile } from '@/lib/text/script-file';
import type { Step } from '../../runbook';
import { file, lastWarning, waitFor } from '../../step';
import { clusterStep } from '../cluster-step';
import { testApplicationNamespace } from '../names';
import { type RainbondTarget, verificationAddressOf } from '../target';
import { deployApplication } from './deploy-application';
import { httpRequestScript } from './entry-proof';
import { proved } from './proved';

export const testResponseBody = 'slipway-proof-application-answers';
const action = 'rainbond-test-application';
const folder = `/run/slipway/${action}`;

/**
 * A minimal server as a plain Deployment, Service and Ingress, which depends only on Rainbond's gateway. It refuses
 * connections between requests, so callers can't expect consecutive successes.
 * @param placement extra lines for the pod spec
 */
export function testManifests({ rainbond }: Pick<RainbondTarget, 'rainbond'>, replicas = 1, placement = ''): string {
  // A gateway without IngressClass support selects Ingresses by their Service's labels.
  const { ingressClass, apisix } = lineOf(rainbond.kind);
  const className = ingressClass ? `  ingressClassName: ${ingressClass}\n` : '';
  // A failover drill may run on a cluster whose gateways don't have the short default timeout yet.
  const timeout = apisix
    ? `  annotations: {k8s.apisix.apache.org/upstream-connect-timeout: ${gatewayConnectSeconds}s}\n`
    : '';
  const labels = '{app: slipway-proof, creator: Rainbond}';
  return `apiVersion: v1
kind: Namespace
metadata:
  name: ${testApplicationNamespace}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: slipway-proof
  namespace: ${testApplicationNamespace}
  labels: ${labels}
spec:
  replicas: ${replicas}
  selector: {matchLabels: {app: slipway-proof}}
  template:
    metadata: {labels: ${labels}}
    spec:
${placement}      terminationGracePeriodSeconds: 0
      automountServiceAccountToken: false
      containers:
      - name: web
        image: "@IMAGE@"
        imagePullPolicy: IfNotPresent
        command: [/bin/sh, -c, 'while :; do printf "HTTP/1.1 200 OK\\r\\nContent-Type: text/plain\\r\\nContent-Length: ${testResponseBody.length + 1}\\r\\nConnection: close\\r\\n\\r\\n${testResponseBody}\\n" | nc -l -p 8080; done']
        ports: [{containerPort: 8080}]
---
apiVersion: v1
kind: Service
metadata:
  name: slipway-proof
  namespace: ${testApplicationNamespace}
  labels: {app: slipway-proof, creator: Rainbond, name: slipway-proof, name_with_port: slipway-proof-80}
spec:
  selector: {app: slipway-proof}
  ports: [{name: http, port: 80, targetPort: 8080}]
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: slipway-proof
  namespace: ${testApplicationNamespace}
  labels: ${labels}
${timeout}spec:
${className}  rules:
  - host: slipway-proof.@SUFFIX@
    http:
      paths:
      - path: /
        pathType: Prefix
        backend: {service: {name: slipway-proof, port: {number: 80}}}
`;
}

/**
 * Deploys a test application, requests it by host name on port 80 of the endpoint, and removes it. Uses the Rainbond
 * console if Slipway has a login, and plain Kubernetes objects otherwise. Records the tested nodes and installation so
 * that the next run can skip the test.
 */
export function rainbondTestApplication(target: RainbondTarget, needs: string[]): Step {
  const path = `${folder}/manifests.yaml`;
  const throughConsole = setsUpConsole(target.plan) ? deployApplication(target, action) : null;
  const more = throughConsole ? ['console', 'stateful', quote(applicationClassOf(target.plan))] : [];
  const key = proved(target, 'slipway-rainbond-proved', ...more);
  const deploy = throughConsole
    ? `${lastWarning}
${throughConsole.script}
if can_deploy; then
  remove true
  deploy_through_console
  keep_proof
  exit 0
fi
`
    : '';
  return clusterStep(target, {
    action,
    phase: 'proof',
    needs,
    files: [file(path, '0600', testManifests(target)), ...(throughConsole?.files ?? [])],
    observe: `${key}
wanted=$(proof_key 2>/dev/null) || exit 1
[ "$(proved_for 2>/dev/null)" = "$wanted" ] || exit 1`,
    act: `${key}
${httpRequestScript}
${waitFor}
remove() { kubectl delete namespace ${testApplicationNamespace} --ignore-not-found --wait="$1" >/dev/null; }
${deploy}${scriptFile('lib/runbook/rainbond/verify/test-application.act.sh', { manifests: path, expected_answer: testResponseBody, entry_address: target.entryAddress, proof_address: verificationAddressOf(target), fallback_image: target.probeImage })}`,
    verify: `${key}
[ "$(proved_for)" = "$(proof_key)" ] || { echo 'This installation has not been verified with a test application' >&2; exit 1; }
phase=$(kubectl get namespace ${testApplicationNamespace} --ignore-not-found -o 'jsonpath={.status.phase}')
[ -z "$phase" ] || { echo "Namespace ${testApplicationNamespace} still exists ($phase)" >&2; exit 1; }
echo 'The test application responded at the entry address and was removed'`,
    deadlineSeconds: { act: throughConsole ? 1500 : 500 },
    estimateSeconds: throughConsole ? 30 : 15,
  });
}
