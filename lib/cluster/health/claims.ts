import type { ClusterView } from '../view';
import type { Findings, Problem } from './problem';

export const noTargetId = 'backup/no-target';

/** Reports claims that were deleted while in use. */
export function claimProblems({ claims }: ClusterView): Findings {
  const kind = 'claim-terminating';
  if (!claims) return { problems: [], undecided: [`${kind}/`, noTargetId] };
  const problems = claims.terminating.map(
    (values): Problem => ({
      id: `${kind}/${values.volume}`,
      topic: kind,
      kind,
      severity: 'critical',
      values,
      action: { name: 'keep-claim', href: '/manual/operate/restore-volume#terminating-claims' },
      // When a component is deleted, its claim may be deleted just before its pods.
      holdSeconds: 60,
    }),
  );
  return { problems, undecided: [] };
}

/** Slipway's records show a missing backup target, but that is a problem only if applications have volumes. */
export const applicableUpkeep = (upkeep: Problem[], { claims }: ClusterView): Problem[] =>
  upkeep.flatMap((problem) => {
    if (problem.id !== noTargetId) return [problem];
    return claims?.toBackUp ? [{ ...problem, values: { count: claims.toBackUp } }] : [];
  });
