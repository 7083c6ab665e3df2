import { hasUnmanagedConsole } from '../now/rainbond';
import type { ClusterView } from '../view';
import type { Cluster } from './actions';
import type { Findings, ProblemAction } from './problem';

/** Leaves a day to check a moved console, because taking it over rules out a rollback. */
const holdSeconds = 86_400;

export function unmanagedConsoleProblems({ plan, planId }: Cluster, view: ClusterView): Findings {
  const id = 'console-unmanaged';
  if (plan.rainbond.kind === 'none' || plan.rainbond.console) return { problems: [], undecided: [] };
  if (!view.rainbond) return { problems: [], undecided: [id, 'down/rainbond-console'] };
  if (!hasUnmanagedConsole(plan, view.rainbond)) return { problems: [], undecided: [] };
  const action: ProblemAction = { name: 'rainbond-settings', href: `/plans/${planId}?section=rainbond` };
  return {
    problems: [{ id, topic: id, kind: id, severity: 'warning', values: {}, action, holdSeconds }],
    undecided: [],
  };
}
