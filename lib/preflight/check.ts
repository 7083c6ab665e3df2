import type { UnavailableArtifacts } from '@/lib/artifacts/resolve/unavailable';
import type { ClusterPart, ClusterParts } from '@/lib/kubernetes/cluster-parts';
import type { ServiceKind } from '@/lib/modules/module';
import type { FactsByHost, HostFacts } from '@/lib/plan/facts';
import type { Evaluation, Finding, FindingFix } from '@/lib/plan/finding';
import type { BundleReadResult } from '@/lib/plan/images/bundle-reading';
import type { Plan, PlanHost, PlanSection } from '@/lib/plan/schema';
import type { CheckGroup } from './check-groups';

export type { CheckGroup } from './check-groups';

/** Inputs to a check, in addition to its script's output. */
export type CheckContext = {
  plan: Plan;
  /** Facts gathered in this preflight; a host that could not be reached is absent. */
  facts: FactsByHost;
  /** Null if the plan has no bundle or the bundle directory is unreadable. */
  bundle: BundleReadResult | null;
  /** Whether there is a cluster to query. Defaults to whether the plan uses an existing cluster. */
  cluster?: boolean;
  /** ID of the stored plan, which installs write to markers on hosts. Absent or '' for a plan from a file. */
  planId?: string;
  /** Internal addresses of the hosts on which this Slipway instance has started installing this plan. */
  installedOn?: readonly string[];
};

/** Placeholder values for a check's messages. Numbers use the units that the messages name. */
export type CheckValues = Record<string, string | number>;

/** Why a check has no result. Texts: `notRun.<reason>` in messages/<language>/preflight.json. */
export const notRunReasons = [
  /** The host lacks a required program, named in `values.tool`. */
  'tool-missing',
  /** The check timed out after `values.seconds`. */
  'deadline',
  /** The host is unreachable. `values.code` is the HostError code. */
  'unreachable',
  /** The connection was lost during the check: the host hung or rebooted, or sshd stopped. */
  'lost',
  /** The prerequisite check in `values.check` hasn't passed. */
  'depends',
  /** A user stopped the preflight. */
  'stopped',
  /**
   * The host doesn't support the check. `values.what` gives the reason, such as `one-host` for a check that needs
   * two hosts.
   */
  'unsupported',
  /** The output, quoted in `values.found`, can't be parsed. */
  'unreadable',
  /** The plan lacks the setting named in `values.what`, such as `credential` or `address`. */
  'incomplete',
  /** The kubeconfig's user lacks permission: values.found is the API server's message. */
  'forbidden',
] as const;
export type NotRunReason = (typeof notRunReasons)[number];

/**
 * A check's result for one host. A check that couldn't run is `not-run`, never `passed`. `values` fill the `found` and
 * `needed` messages, even when the check passes.
 */
export type Outcome =
  | { state: 'passed'; values: CheckValues }
  | {
      state: 'finding';
      severity: Finding['severity'];
      risk?: true;
      values: CheckValues;
      evidence?: string;
      /** All unavailable artifacts. `values` describes only one of them (`failureValues`). */
      unavailable?: UnavailableArtifacts;
    }
  | { state: 'not-run'; reason: NotRunReason; values: CheckValues };

/** The output and exit status of a check's script on one host. */
export type Reading = { stdout: string; stderr: string; exitCode: number; tookMs: number };

type Common = {
  /**
   * The check ID, such as `swap.off` (see docs/reference/preflight.md). It selects these messages in
   * messages/<language>/checks-<group>.json:
   * - `name`: a neutral label ("Swap")
   * - `title`: the problem ("Swap is on")
   * - `why`: the consequence, in one sentence
   * - `found` and `needed`: the actual and required values
   * - `fix`: a one-line description of the fix, if there is one
   */
  id: string;
  group: CheckGroup;
  /** The plan editor section with the relevant settings. */
  section: PlanSection;
  /** Reference for the threshold, such as `kubelet failSwapOn=true`. Not translated. */
  source: string;
  /** Whether the check applies, given the host's roles and the plan's options. */
  appliesTo: (context: CheckContext, host: PlanHost) => boolean;
  /** A short bash command to run the check manually on the host. */
  byHand: (context: CheckContext, host: PlanHost) => string;
  /** IDs of equivalent rules in `lib/plan/rules`, so that duplicate findings appear only once. */
  replaces?: readonly string[];
  /** Programs that the script requires. If any is missing, the check is skipped with `tool-missing`. */
  tools?: readonly string[];
  fix?: CheckFix;
  /** Proposes a plan change that resolves the check's findings, based on the results from all hosts. */
  planFix?: (results: CheckValues[]) => FindingFix | null;
};

/**
 * A safe, idempotent fix, compiled to a runbook step (fix/compile-fix.ts). The step runs `verify`, changes the files,
 * runs the script, and runs `verify` again.
 */
type CheckFix = {
  /** Bash to run as root after the file changes. Null if no fix is safe for these values; '' if only files change. */
  script: (context: CheckContext, host: PlanHost, values: CheckValues) => string | null;
  /**
   * Files to change, each with a bash filter from the old content (stdin, empty for a missing file) to the new
   * (stdout). The filter also produces the preview diff. The old file is saved as `<path>.slipway`.
   */
  files?: (context: CheckContext, host: PlanHost, values: CheckValues) => FixedFile[];
  /** A read-only bash script that exits 0 if the problem is fixed. */
  verify: (context: CheckContext, host: PlanHost, values: CheckValues) => string;
};
export type FixedFile = { path: string; filter: string };

/** Checks a single host. All scripts for a host are sent in one round trip. */
export type HostCheck = Common & {
  kind: 'host';
  /** A read-only bash script that runs as root. Up to 64 KiB of its output is passed to `judge`. */
  script: (context: CheckContext, host: PlanHost) => string;
  judge: (reading: Reading, context: CheckContext, host: PlanHost) => Outcome;
  /** Extracts additional host facts, which are stored and used to compile runbooks. */
  facts?: (reading: Reading, context: CheckContext, host: PlanHost) => Partial<HostFacts>;
  /** Script timeout. Default: 10. */
  deadlineSeconds?: number;
};

/** Compares readings across hosts, for example machine IDs or time zones. */
export type CompareCheck = Common & {
  kind: 'compare';
  script: (context: CheckContext, host: PlanHost) => string;
  /** Returns an outcome for every host in `readings`, keyed by host name. Hosts without script output are omitted. */
  judge: (readings: ReadonlyMap<string, Reading>, context: CheckContext) => ReadonlyMap<string, Outcome>;
  deadlineSeconds?: number;
};

/** A check evaluated by a probe (probes/), which involves several hosts or a service. */
export type ProbeCheck = Common & {
  kind: 'probe';
  /** The service whose row shows the results, one for each host that uses it. */
  service?: ServiceKind;
};

/**
 * A check that queries the Kubernetes API instead of logging in to hosts. Scope `cluster` has one result, in a separate
 * row (api-row.ts) that is passed as `host`. Scope `node` has one result per applicable host.
 */
export type ApiCheck = Common & {
  kind: 'api';
  scope: 'cluster' | 'node';
  /** Required resources. The check is not run if any can't be read. */
  reads: readonly ClusterPart[];
  judge: (parts: ClusterParts, context: CheckContext, host: PlanHost) => Outcome;
};

export type Check = HostCheck | CompareCheck | ProbeCheck | ApiCheck;

export const passed = (values: CheckValues = {}): Outcome => ({ state: 'passed', values });
/** Severity of a finding: 'block' always blocks; 'risk' blocks until it is accepted with a reason. */
export type Grade = Finding['severity'] | 'risk';
export const finding = (grade: Grade, values: CheckValues = {}, evidence?: string): Outcome => ({
  state: 'finding',
  ...(grade === 'risk' ? { severity: 'block', risk: true } : { severity: grade }),
  values,
  ...(evidence ? { evidence } : {}),
});
export const gradeOf = ({ severity, risk }: Pick<Finding, 'severity' | 'risk'>): Grade => (risk ? 'risk' : severity);
/** Converts a plan rule's verdict to an outcome, adding the measured values. */
export function outcomeOf({ severity, risk, values }: Evaluation, measured: CheckValues = {}, evidence = ''): Outcome {
  const all = { ...measured, ...values };
  return severity ? finding(gradeOf({ severity, risk }), all, evidence) : passed(all);
}
export const notRun = (reason: NotRunReason, values: CheckValues = {}): Outcome => ({
  state: 'not-run',
  reason,
  values,
});
/** The outcome for script output that can't be parsed. */
export const unreadable = (reading: Reading): Outcome =>
  notRun('unreadable', {
    found: (reading.stderr || reading.stdout || `exit ${reading.exitCode}`).trim().slice(0, 200),
  });
