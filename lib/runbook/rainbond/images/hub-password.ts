import { lineOf } from '@/lib/modules/of-plan';
import type { Step } from '../../runbook';
import { stepId } from '../../step';
import { clusterStep } from '../cluster-step';
import { namespace } from '../names';
import type { RainbondTarget } from '../target';

export const hubSecret = { name: 'slipway-hub', key: 'password' };

export const needsHubPassword = ({ plan, rainbond }: Pick<RainbondTarget, 'plan' | 'rainbond'>): boolean =>
  lineOf(rainbond.kind).knownRegistryLogin === true && plan.registry.kind === 'built-in';

/** References the Secret so that the chart values contain no password. */
export const hubPasswordVariable = {
  name: 'RBD_HUB_PASSWORD',
  valueFrom: { secretKeyRef: { ...hubSecret, optional: true } },
};

/**
 * Generates the built-in registry's `admin` password in the cluster, without printing it. The operator reads it only
 * once, so an existing Rainbond keeps its password.
 */
export function rainbondHubPassword(target: RainbondTarget): Step | null {
  if (!needsHubPassword(target)) return null;
  const { name, key } = hubSecret;
  const there = `there() {
  local have
  have=$(kubectl -n ${namespace} get secret ${name} --ignore-not-found -o 'jsonpath={.data.${key}}') || return 2
  [ -n "$have" ] || { echo 'Secret ${namespace}/${name} has no ${key}'; return 1; }
}`;
  return clusterStep(target, {
    action: 'rainbond-hub-password',
    phase: 'rainbond',
    needs: [stepId('rainbond-namespace', { name: target.runner.host })],
    observe: `${there}
there >/dev/null 2>&1 || exit 1`,
    act: `# before the first install there is no such kind
password=$(kubectl -n ${namespace} get rainbondclusters.rainbond.io rainbondcluster --ignore-not-found -o 'jsonpath={.spec.imageHub.password}' 2>/dev/null) || password=''
[ -n "$password" ] || password=$(head -c 24 /dev/urandom | od -An -v -tx1 | tr -d ' \\n')
printf %s "$password" | kubectl -n ${namespace} create secret generic ${name} --from-file=${key}=/dev/stdin --dry-run=client -o yaml |
  kubectl apply --server-side --force-conflicts -f -`,
    verify: `${there}
there`,
    deadlineSeconds: { act: 120 },
    estimateSeconds: 1,
  });
}
