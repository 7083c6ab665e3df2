import { podReady } from '../../cluster-state';
import { createdAt, type DiagnosisContext, isOperator, nameOf, type Symptom } from '../diagnosis-context';
import { operatorName, timeOf } from '../objects';

/**
 * Grace period for the operator pod, in milliseconds. Helm creates the Deployment and RainbondCluster together, and the
 * pod follows within a second.
 */
export const operatorAbsentMs = 15_000;
/**
 * Grace period for the operator's first conditions, in milliseconds. The operator normally sets them within seconds,
 * after contacting both databases and the registry. A longer delay means that one of these addresses drops packets.
 */
export const operatorUnresponsiveMs = 25_000;

/** Detects an operator that has no pod or sets no conditions. Pod failures are left to the other detectors. */
export function detectOperatorSymptoms(look: DiagnosisContext): Symptom[] {
  const { cluster, pods } = look.objects;
  if (!cluster || cluster.metadata?.deletionTimestamp) return [];
  const own = pods.filter((pod) => isOperator(pod) && !pod.metadata?.deletionTimestamp);
  const sign = (variant: string, since: number, evidence: string): Symptom => ({
    kind: 'operator',
    variant,
    subject: `rainbondcluster ${cluster.metadata?.namespace}/${nameOf(cluster)}`,
    component: operatorName,
    since,
    values: {
      regionHost: cluster.spec?.regionDatabase?.host ?? '',
      consoleHost: cluster.spec?.uiDatabase?.host ?? '',
    },
    evidence: look.clean(evidence),
    same: '',
  });
  if (own.length === 0) {
    const last = createdAt(cluster);
    if (look.now - last < operatorAbsentMs) return [];
    return [sign('absent', last, `pods -n ${cluster.metadata?.namespace} -l control-plane=${operatorName}: 0`)];
  }
  if ((cluster.status?.conditions ?? []).length > 0) return [];
  const ready = own.find(podReady);
  const at = timeOf(ready?.status?.conditions?.find(({ type }) => type === 'Ready')?.lastTransitionTime);
  // The operator may be older than the RainbondCluster.
  const since = Math.max(at, createdAt(cluster));
  if (!ready || look.now - since < operatorUnresponsiveMs) return [];
  return [sign('silent', since, `${nameOf(ready)}: Ready; RainbondCluster status.conditions: []`)];
}
