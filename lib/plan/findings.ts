import { onExistingCluster } from '@/lib/modules/of-plan';
import { withAcceptedSeverity } from '@/lib/plan/accepting';
import { type Change, changesOf } from '@/lib/plan/changes/changes';
import type { Finding } from '@/lib/plan/finding';
import { applyFix } from '@/lib/plan/fixes/apply-fix';
import type { RuleContext } from '@/lib/plan/rule';
import { planRules } from '@/lib/plan/rules/registry';
import { type Plan, planSections } from '@/lib/plan/schema';

const severities: Finding['severity'][] = ['block', 'warn', 'info'];

/**
 * Runs all rules and downgrades accepted risks to warnings. The order is deterministic: by severity, then editor step.
 */
export function findingsOf(input: Omit<RuleContext, 'changes'>): Finding[] {
  const context = { ...input, changes: input.installed ? changesOf(input.installed, input.plan) : [] };
  const said = planRules.filter(({ id }) => isAskedOf(context.plan, id)).flatMap((rule) => rule.check(context));
  return sorted(said.map((finding) => withAcceptedSeverity(context.plan, withoutRefusedFix(context, finding))));
}

/** Removes a suggested fix if it would change an immutable field of the installed cluster. */
function withoutRefusedFix({ plan, installed, changes = [] }: RuleContext, finding: Finding): Finding {
  const fixed = installed && applyFix(plan, finding);
  if (!fixed) return finding;
  const refused = (all: readonly Change[]) => all.filter(({ verdict }) => verdict.class === 'fixed').length;
  const { fix: _fix, ...rest } = finding;
  return refused(changesOf(installed, fixed)) > refused(changes) ? rest : finding;
}

/** Stable sort by severity, then editor step. Findings that must be fixed come before risks that can be accepted. */
export function sorted(findings: Finding[]): Finding[] {
  return findings
    .map((finding, order) => ({ finding, order }))
    .sort((a, b) => rank(a.finding) - rank(b.finding) || a.order - b.order)
    .map(({ finding }) => finding);
}

/** Findings that prevent an install. The server rechecks them before it queues a run. */
export function blocking(findings: Finding[]): Finding[] {
  return findings.filter(({ severity }) => severity === 'block');
}

function rank({ severity, risk, section }: Finding): number {
  const grade = severity === 'block' && !risk ? -1 : severities.indexOf(severity);
  return grade * planSections.length + planSections.indexOf(section);
}

/**
 * Rules about what Slipway would install or configure. An existing cluster has its own etcd, ranges, runtime and kubelet, which
 * the plan doesn't describe and can't change.
 */
const ofMadeClusters: ReadonlySet<string> = new Set([
  'plan.bundle.containerd',
  'plan.cidr.overlap',
  'plan.cidr.private',
  'plan.cidr.size',
  'plan.cidr.valid',
  'plan.etcd.max',
  'plan.etcd.odd',
  'plan.etcd.stacked',
  'plan.host.cgroup',
  'plan.host.kernel',
  'plan.host.leftover',
  'plan.hosts.min',
  'plan.hosts.requests',
  'plan.overrides.containerd',
  'plan.overrides.kubeadm',
  'plan.roles.every-host',
]);

/** Whether the rule applies to this kind of cluster. */
function isAskedOf(plan: Plan, rule: string): boolean {
  return !onExistingCluster(plan) || !ofMadeClusters.has(rule);
}

export const newClusterRuleIds: readonly string[] = [...ofMadeClusters];
