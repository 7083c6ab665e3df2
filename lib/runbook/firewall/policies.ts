import type { NetworkSteps } from '@/lib/modules/module';
import { type PrivateNamespace, privateNamespacesOf, privatePolicyName } from '@/lib/plan/network/port-access';
import { scriptFile } from '@/lib/text/script-file';
import type { Context } from '../context';
import { probes } from '../kubernetes/verify';
import { after } from '../milestones';
import type { Step } from '../runbook';
import { file, recheckWithRetry, stampPath, step, stepId, verifyFilesScript } from '../step';

const template = '/var/lib/slipway/network-policies.yaml';
const enforcerPath = '/var/lib/slipway/network-policy-enforcer.yaml';
const testPath = '/run/slipway/network-policies/test.yaml';
const stamp = stampPath('network-policies');

/** NetworkPolicies are additive, so this also fixes upstream policies that omit clients or hosts. */
function policyOf(name: string, clients: string[], podCidr: string): string {
  const namespaces = [name, ...clients].map(
    (each) => `{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: ${each}}}}`,
  );
  return `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: ${privatePolicyName}, namespace: ${name}}
spec:
  podSelector: {}
  policyTypes: [Ingress]
  ingress:
  - from: [${namespaces.join(', ')}]
  # The hosts and pods on their network. The host firewall keeps other machines from routing to pods.
  - from: [{ipBlock: {cidr: 0.0.0.0/0, except: [${podCidr}]}}, NODE-ADDRESSES]
`;
}

/**
 * A namespace also allows ingress from the private namespaces that it connects to. Connections opened before the
 * firewall starts or just after a flush can't be labelled, so their replies count as new connections. Without this
 * rule, Rainbond's connections to MySQL would hang.
 */
const admittedTo = ({ name, clients = [] }: PrivateNamespace, all: PrivateNamespace[]): string[] => [
  ...clients,
  ...all.filter((server) => server.clients?.includes(name)).map((server) => server.name),
];

const testManifest = (image: string, podCidr: string): string =>
  [
    probes('slipway-verify-public', image),
    probes('slipway-verify-private', image),
    policyOf('slipway-verify-private', [], podCidr),
  ].join('---\n');

/**
 * Applies the policies before the enforcer starts. On a running cluster, upstream policies alone would break
 * connections.
 */
export function networkPolicies(
  { plan, first, hosts }: Context,
  { enforcer, probeImage }: ReturnType<NetworkSteps>,
  installed: boolean,
): Step {
  const { podCidr, clusterDomain } = plan.kubernetes;
  const namespaces = privateNamespacesOf(plan);
  const names = namespaces.map(({ name }) => name);
  const files = [
    file(
      template,
      '0644',
      namespaces.map((each) => policyOf(each.name, admittedTo(each, namespaces), podCidr)).join('---\n'),
    ),
    file(enforcerPath, '0644', enforcer.manifest),
    file(testPath, '0600', testManifest(probeImage, podCidr)),
  ];
  const functions = scriptFile('lib/runbook/firewall/policies.sh', {
    template,
    enforcer: enforcerPath,
    name: enforcer.name,
  });
  const policies = `for namespace in ${names.join(' ')}; do
  phase=$(kubectl get namespace "$namespace" --ignore-not-found -o 'jsonpath={.status.phase}')
  [ "$phase" != Terminating ] || kubectl wait --for=delete "namespace/$namespace" --timeout=240s
  [ "$phase" = Active ] || kubectl create namespace "$namespace" --dry-run=client -o yaml | kubectl apply --server-side -f -
done
policies ${template} | apply -
`;
  return step({
    action: 'network-policies',
    host: first.name,
    phase: 'verify',
    // A running cluster gets policies only once its network is known to work. A new one runs both tests at once.
    needs: [...after('cluster-ready', 'firewall-ready'), ...(installed ? [stepId('verify-network', first)] : [])],
    reaches: ['network-ready'],
    files,
    observe: `${verifyFilesScript(files)}
${functions}
command -v kubectl >/dev/null && applied 2>/dev/null && enforced >/dev/null 2>&1 || exit 1
[ "$(test_key)" = "$(cat ${stamp} 2>/dev/null)" ] || exit 1`,
    act: `${functions}
${scriptFile('lib/runbook/firewall/policies-test.sh', { test_pods: testPath, count: hosts.length, domain: clusterDomain })}
install -D -m 0600 /dev/null ${stamp}
${names.length > 0 ? policies : ''}apply ${enforcerPath}
replace_crashed
wait_for 180 'the NetworkPolicy enforcer, which needs the kernel module nft_queue' enforced
test_policies
test_key > ${stamp}`,
    verify: `${functions}
${recheckWithRetry('enforced')}
echo '${enforcer.name} runs on every node'`,
    deadlineSeconds: { act: 900 },
    estimateSeconds: 15,
  });
}
