import { after } from '../../milestones';
import type { Step } from '../../runbook';
import { clusterStep } from '../cluster-step';
import { namespace } from '../names';
import type { RainbondTarget } from '../target';

/**
 * Creates the namespace early, because Secrets must exist before the chart. Doesn't wait for storage or the database.
 */
export function rainbondNamespace(target: RainbondTarget): Step {
  const exists = `there() {
  local phase
  phase=$(kubectl get namespace ${namespace} --ignore-not-found -o 'jsonpath={.status.phase}') || return 2
  [ "$phase" = Active ] || { echo "namespace ${namespace} is \${phase:-missing}"; return 1; }
}`;
  return clusterStep(target, {
    action: 'rainbond-namespace',
    phase: 'rainbond',
    needs: after('cluster-ready'),
    observe: `${exists}
command -v kubectl >/dev/null || exit 1
there >/dev/null 2>&1 || exit 1`,
    act: `${exists}
if [ "$(kubectl get namespace ${namespace} --ignore-not-found -o 'jsonpath={.status.phase}')" = Terminating ]; then
  echo 'Waiting until the namespace of the previous Rainbond installation is deleted'
  kubectl wait --for=delete namespace/${namespace} --timeout=240s
fi
kubectl create namespace ${namespace} --dry-run=client -o yaml | kubectl apply --server-side -f -`,
    verify: `${exists}
there`,
    deadlineSeconds: { act: 300 },
    estimateSeconds: 1,
  });
}
