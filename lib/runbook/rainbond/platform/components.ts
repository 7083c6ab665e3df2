import { lineOf } from '@/lib/modules/of-plan';
import { scriptFile } from '@/lib/text/script-file';
import type { Step } from '../../runbook';
import { recheckWithRetry, stepId, waitFor } from '../../step';
import { unusedComponentsOf } from '../chart/values';
import { clusterStep } from '../cluster-step';
import { provisionerPullSecretScript } from '../images/provisioner-login';
import { namespace } from '../names';
import type { RainbondTarget } from '../target';
import { componentsReady } from './components-ready';

/** Components that every chart version requires. */
export function componentsOf({ rainbond }: RainbondTarget): string[] {
  return ['rbd-gateway', 'rbd-api', 'rbd-worker', 'rbd-chaos', 'rbd-mq', ...(rainbond.console ? ['rbd-app-ui'] : [])];
}

/**
 * Sets RainbondCluster's application domain. Helm sets it initially (post-renderer.ts) but doesn't detect later
 * changes.
 */
export function rainbondDomainSuffixStep(target: RainbondTarget): Step | null {
  if (target.domainSuffix === '') return null;
  const set = `suffix_set() {
  local suffix
  suffix=$(kubectl -n ${namespace} get rainbondclusters.rainbond.io rainbondcluster -o 'jsonpath={.spec.suffixHTTPHost}') || return 1
  [ "$suffix" = ${target.domainSuffix} ] || { echo "RainbondCluster has suffixHTTPHost '$suffix'"; return 1; }
}`;
  return clusterStep(target, {
    action: 'rainbond-suffix',
    phase: 'rainbond',
    needs: [stepId('rainbond-helm', { name: target.runner.host })],
    observe: `${set}
suffix_set >/dev/null 2>&1 || exit 1`,
    act: `kubectl -n ${namespace} patch rainbondclusters.rainbond.io rainbondcluster --type merge -p '{"spec":{"suffixHTTPHost":"${target.domainSuffix}"}}'`,
    verify: `${set}
suffix_set || exit 1
echo 'The application domain is ${target.domainSuffix}'`,
    deadlineSeconds: { act: 120 },
    estimateSeconds: 1,
  });
}

const gateways = scriptFile('lib/runbook/rainbond/gateway/gateways.sh');

/** Waits until all components are Ready. The cluster watch reports problems in the meantime. */
export function rainbondComponents(target: RainbondTarget): Step {
  const { host } = target.runner;
  const { registry } = target.plan;
  const signsIn = registry.kind === 'external' && registry.credential !== '';
  const spreads =
    lineOf(target.rainbond.kind).gatewayDeployment && target.nodes.filter(({ gateway }) => gateway).length > 1;
  const components = componentsReady(componentsOf(target), unusedComponentsOf(target));
  const [ready, check] = spreads
    ? [`${components}\n${gateways}\nall_ready() { components_ready && gateways_ready; }`, 'all_ready']
    : [components, 'components_ready'];
  // Repairs run during the wait, because the components may never become Ready without them.
  const poll = spreads ? 'separate_and_check' : check;
  const separate = spreads ? `${poll}() { separate_gateways; ${check}; }\n` : '';
  const login = signsIn
    ? `${provisionerPullSecretScript}\nready_with_login() { provisioner_signs_in; ${poll}; }\n`
    : '';
  const seconds = 1800;
  return clusterStep(target, {
    action: 'rainbond-components',
    phase: 'rainbond',
    needs: [stepId(target.domainSuffix === '' ? 'rainbond-helm' : 'rainbond-suffix', { name: host })],
    observe: `${ready}
${check} >/dev/null 2>&1 || exit 1`,
    act: `${ready}
${waitFor}
conditions() { kubectl -n ${namespace} get rainbondclusters.rainbond.io rainbondcluster -o 'go-template={{with .status}}{{range .conditions}}{{if ne .status "True"}}{{.type}}: {{.status}}{{with .message}} ({{.}}){{end}}{{"\\n"}}{{end}}{{end}}{{end}}'; }
pods() { kubectl -n ${namespace} get pods --no-headers | awk '$3 != "Running" && $3 != "Completed"'; }
${separate}${login}if ! wait_for ${seconds} 'Rainbond' ${signsIn ? 'ready_with_login' : poll}; then
  { echo 'RainbondCluster conditions that are not True:'; conditions; echo 'Pods that are not running:'; pods; } >&2 || true
  exit 1
fi
components`,
    verify: `${ready}
${recheckWithRetry(check, 600)}
echo 'Every component is Ready'`,
    deadlineSeconds: { act: seconds + 60, verify: 660 },
    estimateSeconds: 210,
  });
}
