import type { KnownHosts } from '@/lib/hosts/known-hosts';
import { credentialUses } from '@/lib/plan/credentials/credential-kinds';
import { planToYaml } from '@/lib/plan/document/plan-yaml';
import { documentOf, type ResolvedPlan } from '@/lib/plan/document/version-4';
import { findingsOf } from '@/lib/plan/findings';
import { namedCredentials, withCredentialNames } from '@/lib/plan/import/named-credentials';
import { missingProtections } from '@/lib/plan/missing-protections';
import type { Plan } from '@/lib/plan/schema';
import { type CommandContext, type ExitCode, exitCodes, type OptionValues } from '../command';
import { withSourcePositions } from '../findings';
import type { Secrets } from '../preflight/secrets-file';
import type { PlanHead, Review, RunSummary, StoredPlan } from './answers';
import { type Api, ApplyError } from './api-client';
import { checkHosts, reviewAfterPreflight } from './check-hosts';
import { followRun } from './follow-run';
import { newCredentials, storeCredentials } from './new-credentials';
import type { ApplyResult } from './result';
import { changeLines, planDiff, protectionLines, reviewFindingLines } from './review-lines';
import { type Credential, resolveDesiredPlan } from './wanted-plan';

type Preview = Pick<Review, 'findings' | 'changes' | 'fixes' | 'refused'>;

type Files = ResolvedPlan & { secrets: Secrets; knownHosts: KnownHosts };

/** Compares, saves, checks, installs and follows the run, recording each step in `result`. @throws ApplyError */
export async function applyPlan(
  context: CommandContext,
  api: Api,
  { plan: file, defaulted, secrets, knownHosts }: Files,
  options: OptionValues,
  result: ApplyResult,
): Promise<ExitCode> {
  const { translate, print } = context;
  const show = (lines: string[]) => lines.length > 0 && print(lines.join('\n'));
  const confirm = async (question: string) => {
    if (options.yes || (await context.confirm(translate(question, { name: file.name })))) return;
    throw new ApplyError(translate('cli.apply.declined'));
  };

  const stored = await storedPlan(context, api, file.name, options['plan-id']);
  const credentials = await api.get<Credential[]>('/credentials');
  const toStore = newCredentials(context, file, secrets, credentials, stored?.id);
  const pending = toStore.filter(({ replaces }) => !replaces);
  let plan = resolveDesiredPlan(translate, file, [...credentials, ...pending], stored?.plan);
  const diff =
    stored && planDiff(withCredentialNames(stored.plan, credentials), withCredentialNames(plan, credentials));
  const state = !diff ? 'new' : diff.length + pending.length > 0 ? 'changed' : 'unchanged';
  const values = { name: plan.name, revision: stored?.revision ?? 0, hosts: plan.hosts.length };
  show([translate(`cli.apply.plan.${state}`, values), ...(diff ?? [])]);
  show(
    toStore.map(({ name, replaces }) =>
      translate(replaces ? 'cli.apply.credentialReplace' : 'cli.apply.credentialNew', { name }),
    ),
  );
  result.plan = { id: stored?.id ?? null, name: plan.name, revision: stored?.revision ?? null, state };
  result.missingProtections = (stored?.installed ? [] : missingProtections(plan)).map((each) => ({
    ...each,
    text: translate(`cli.apply.later.${each.later}`, { effect: translate(`cli.apply.without.${each.name}`) }),
  }));

  const preview = stored
    ? await api.send<Preview>('POST', `/plans/${stored.id}/review`, { plan: documentOf({ plan, defaulted }) })
    : previewOfNew(context, plan);
  // Slipway reports the new credentials as missing until they are stored.
  const awaited = credentialUses(plan).filter(({ id }) => pending.some((each) => each.id === id));
  preview.findings = preview.findings.filter(({ path }) => !awaited.some((use) => use.path === path));
  result.changes = preview.changes;
  result.findings = preview.findings;
  show(changeLines(translate, preview));
  show(protectionLines(translate, result.missingProtections));
  const blocks = preview.findings.some(({ severity }) => severity === 'block');
  // Don't save an unsupported change: it would stay in the plan and block upgrades. Other blocking findings don't
  // prevent saving, because they may disappear once the host facts are refreshed.
  const refused = preview.refused !== null || (blocks && preview.changes.some((each) => each.class !== 'in-place'));
  if (options['dry-run'] || refused) {
    show(reviewFindingLines(translate, preview.findings));
    if (refused) result.errors.push({ text: preview.refused ?? translate('cli.apply.refused') });
    print(translate(refused ? 'cli.apply.refused' : 'cli.apply.dryRun'));
    return blocks || refused ? exitCodes.blocked : exitCodes.done;
  }

  if (stored) await refuseWhileBusy(context, api, stored.id);
  if (state !== 'unchanged' || toStore.length > 0) await confirm('cli.apply.askSave');
  plan = resolveDesiredPlan(
    translate,
    file,
    [...credentials, ...(await storeCredentials(context, api, toStore))],
    stored?.plan,
  );
  const { id, revision } = state === 'unchanged' && stored ? stored : await save(api, plan, stored);
  result.plan = { ...result.plan, id, revision };
  const page = `${api.url}/plans/${id}`;
  if (state !== 'unchanged') print(translate('cli.apply.saved', { revision, url: page }));

  const trust = async () =>
    options['accept-new-host-keys'] === true ||
    (!options.yes && (await context.confirm(translate('cli.apply.askKeys'))) === true);
  await checkHosts(context, api, plan, knownHosts, trust);
  const review = await reviewAfterPreflight(context, api, id);
  if (review.revision !== revision) throw new ApplyError(translate('cli.apply.editedMeanwhile', { url: page }));
  result.findings = review.findings;
  show(reviewFindingLines(translate, review.findings));
  if (!review.ready) throw new ApplyError(review.refused ?? translate('cli.apply.blocked', { url: `${page}/review` }));

  await confirm('cli.apply.askInstall');
  const { runId, number } = await api.send<{ runId: string; number: number }>('POST', `/plans/${id}/install`, {
    revision,
    runbookSha256: review.runbookSha256,
  });
  const url = `${page}/runs/${number}`;
  result.run = { id: runId, number, url, state: 'running', failedSteps: [] };
  print(translate('cli.apply.started', { number, url }));
  const run = await followRun(context, api, runId, options.verbose === true);
  result.run = { ...result.run, state: run.state, failedSteps: run.failedSteps };
  for (const step of run.failedSteps) print(`${step.id}  [${step.code}]\n${step.message.replace(/^/gm, '    ')}`);
  print(translate('cli.apply.ended', { number, state: run.state, url }));
  if (run.state === 'succeeded') {
    result.kubeconfigUrl = `${api.url}/api/runs/${runId}/kubeconfig`;
    print(translate('cli.apply.kubeconfig', { url: result.kubeconfigUrl }));
  }
  return run.state === 'succeeded' ? exitCodes.done : exitCodes.blocked;
}

async function storedPlan(
  { translate }: CommandContext,
  api: Api,
  name: string,
  planId: OptionValues[string],
): Promise<StoredPlan | undefined> {
  const named = async () => (await api.get<PlanHead[]>('/plans')).filter((each) => each.name === name);
  const ids = typeof planId === 'string' ? [planId] : (await named()).map(({ id }) => id);
  if (ids.length > 1) throw new ApplyError(translate('cli.apply.severalPlans', { name, ids: ids.join(', ') }));
  return ids[0] === undefined ? undefined : api.get<StoredPlan>(`/plans/${encodeURIComponent(ids[0])}`);
}

/** A new plan isn't on the server yet, so validate it locally, as `plan check` does. */
function previewOfNew(context: CommandContext, plan: Plan): Preview {
  const found = findingsOf({ plan, facts: {}, bundle: null, now: Date.now() });
  const findings = withSourcePositions(context, found, () => ({ line: 1, column: 1 }));
  return {
    changes: [],
    refused: null,
    findings: findings.map(({ id, severity, risk = false, hosts, path = '', title, detail }) => ({
      id,
      severity,
      risk,
      hosts,
      path,
      title,
      detail,
    })),
  };
}

async function refuseWhileBusy({ translate }: CommandContext, api: Api, planId: string): Promise<void> {
  const active = (await api.get<RunSummary[]>(`/runs?planId=${planId}`)).find(({ finishedAt }) => finishedAt === null);
  if (!active) return;
  const { number } = active;
  throw new ApplyError(translate('cli.apply.busy', { number, url: `${api.url}/plans/${planId}/runs/${number}` }));
}

async function save(api: Api, plan: Plan, stored?: StoredPlan): Promise<{ id: string; revision: number }> {
  if (stored) {
    const body = { baseRevision: stored.revision, plan };
    const { revision } = await api.send<{ revision: number }>('PUT', `/plans/${stored.id}`, body);
    return { id: stored.id, revision };
  }
  const { planId } = await api.send<{ planId: string }>('POST', '/plans/import', {
    ...{ text: planToYaml(plan), filename: 'plan.yaml', name: plan.name },
    choices: namedCredentials(plan).map(({ value }) => ({ use: 'existing', credentialId: value })),
  });
  return { id: planId, revision: 1 };
}
