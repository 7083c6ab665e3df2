import type { Finding } from '@/lib/plan/finding';
import { findingsOf } from '@/lib/plan/findings';
import type { Plan } from '@/lib/plan/schema';
import type { CheckContext } from '@/lib/preflight/check';
import { withPreflight } from '@/lib/preflight/findings';
import type { Report } from '@/lib/preflight/result';

/** The command takes logins from its options, reports unreachable hosts itself, and has no earlier plan to compare. */
const inapplicable = /^plan\.(ssh|service\.credential|facts\.missing|change)/;

/** The plan with the hosts on which its cluster already listens. The command has no record of installs. */
function installedPart(plan: Plan, { results }: Report): Plan | null {
  const running = results.filter((each) => each.check === 'port.local.free' && 'values' in each && each.values.own);
  const hosts = plan.hosts.filter(({ name }) => running.some(({ host }) => host === name));
  return hosts.length > 0 ? { ...plan, hosts } : null;
}

/**
 * The findings that the review page adds to a report: the plan's rules on the gathered facts, unless a check replaces
 * them.
 * @param only selected checks exclude all rules; selected hosts exclude the findings about other hosts
 */
export function planFindings(
  { plan, facts, bundle }: CheckContext,
  report: Report,
  only: { checks?: string[]; hosts?: string[] } = {},
): Finding[] {
  if (only.checks) return [];
  const own = findingsOf({ plan, facts, bundle, now: Date.now(), installed: installedPart(plan, report) });
  return withPreflight(plan, own, report)
    .filter(({ id }) => id.startsWith('plan.') && !inapplicable.test(id))
    .filter(({ hosts }) => hosts.length === 0 || hosts.some((host) => only.hosts?.includes(host) ?? true));
}
