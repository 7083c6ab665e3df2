import type { Change } from './changes/changes';
import type { KnownCredential } from './credentials/credential-problem';
import type { FactsByHost, HostFacts } from './facts';
import type { Finding, FindingFix, FindingValues, Judgement } from './finding';
import type { BundleReading } from './images/bundle-reading';
import type { Plan, PlanHost, PlanSection } from './schema';

export type RuleContext = {
  plan: Plan;
  facts: FactsByHost;
  /** Null while the folder has not been read (the editor before the server answered). */
  bundle: BundleReading | null;
  /** The console's credentials; absent or null where they are unknown (on the command line, and without the permission to read them). */
  credentials?: readonly KnownCredential[] | null;
  /** Milliseconds since the epoch. Without it nothing is said about dates. */
  now?: number;
  /** The plan as it is installed; absent or null without a cluster, and for a plan from a file. */
  installed?: Plan | null | undefined;
  /** The same for the other plans of this Slipway. */
  others?: readonly Plan[];
  /** The `installFixes` that the cluster has; absent or null until an install has succeeded. */
  installedFixes?: readonly string[] | null | undefined;
  /** From `installed` to `plan`. `findingsOf` computes it once for all rules. */
  changes?: readonly Change[];
};

export type Rule = { id: string; check: (context: RuleContext) => Finding[] };

/** What a rule says beside its id: everything has a default but the severity. */
export type Found = {
  severity: Finding['severity'];
  /** With severity `block`: it may be accepted with a reason. */
  risk?: true;
  hosts?: string[];
  path?: string;
  values?: FindingValues;
  /** When another section than the rule's own can fix it. */
  section?: PlanSection;
  /** Null where this plan leaves no mechanical way out. */
  fix?: FindingFix | null;
};

/** A rule that owns one section of the editor; `check` only says what it found. */
export function rule(id: string, section: PlanSection, check: (context: RuleContext) => Found[]): Rule {
  return {
    id,
    check: (context) =>
      check(context).map((found) => ({
        id,
        severity: found.severity,
        ...(found.risk ? { risk: found.risk } : {}),
        section: found.section ?? section,
        hosts: found.hosts ?? [],
        ...(found.path === undefined ? {} : { path: found.path }),
        values: found.values ?? {},
        ...(found.fix ? { fix: found.fix } : {}),
      })),
  };
}

/** A rule that judges the facts of each host by itself. */
export const hostRule = (
  id: string,
  judge: (facts: HostFacts, host: PlanHost, context: RuleContext) => (Judgement & Pick<Found, 'fix'>)[],
): Rule =>
  rule(id, 'hosts', (context) =>
    context.plan.hosts.flatMap((host, index): Found[] => {
      const facts = context.facts[host.name];
      return (facts ? judge(facts, host, context) : []).flatMap(({ severity, risk, values, fix }) =>
        severity === null
          ? []
          : [
              {
                severity,
                risk,
                fix,
                hosts: [host.name],
                path: `hosts.${index}.address`,
                values: { host: host.name, ...values },
              },
            ],
      );
    }),
  );
