import type { V1Job } from '@kubernetes/client-node';
import { createdAt, type DiagnosisContext, jobOf, nameOf, type Symptom, statusesOf } from '../diagnosis-context';
import { timeOf } from '../objects';

/**
 * Detects failed Jobs created by the operator or by chart hooks. The 5.17 hooks check ports and NFS before
 * installation.
 */
export function detectJobSymptoms(look: DiagnosisContext): Symptom[] {
  return look.objects.jobs.flatMap((job) => hookSign(look, job) ?? []);
}

function hookSign(look: DiagnosisContext, job: V1Job): Symptom | null {
  const hook = job.metadata?.annotations?.['helm.sh/hook'] ?? '';
  const condition = job.status?.conditions?.find(
    ({ type, status }) => (type === 'Failed' || type === 'FailureTarget') && status === 'True',
  );
  const { failed = 0, succeeded = 0, active = 0 } = job.status ?? {};
  // Chart hooks aren't retried (backoffLimit 0), so the first failure is final even before the Job reports it.
  const lost =
    condition !== undefined || (failed > 0 && succeeded === 0 && active === 0 && job.spec?.backoffLimit === 0);
  if (!lost) return null;
  const since = timeOf(condition?.lastTransitionTime) || createdAt(job);
  // Helm creates chart objects only after pre-install hooks succeed, so this failure is from an earlier attempt.
  const cluster = look.objects.cluster;
  if (hook.startsWith('pre-install') && cluster && createdAt(cluster) > since) return null;
  const pod = look.objects.pods.filter((candidate) => jobOf(candidate) === nameOf(job)).at(-1);
  const end =
    pod &&
    statusesOf(pod)
      .map(({ state }) => state?.terminated)
      ?.find((state) => state && state.exitCode !== 0);
  const check = job.spec?.template.spec?.containers[0]?.args?.join(' ') ?? '';
  const said = look.clean((end?.message ?? '').trimEnd().split('\n').at(-1) ?? '');
  return {
    kind: 'hook',
    variant: hook ? 'hook' : 'job',
    subject: `job ${job.metadata?.namespace}/${nameOf(job)}`,
    component: pod ? look.componentOf(pod) : nameOf(job),
    since,
    values: {
      job: nameOf(job),
      pod: pod ? nameOf(pod) : '',
      hook,
      check: look.clean(check),
      exitCode: end?.exitCode ?? '',
      node: pod?.spec?.nodeName ?? '',
      said,
    },
    evidence: said || look.clean(`${condition?.reason ?? 'Failed'}: ${condition?.message ?? `job ${nameOf(job)}`}`),
    same: nameOf(job),
  };
}
