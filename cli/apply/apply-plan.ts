import { planToYaml } from '@/lib/plan/document/plan-yaml';
import { findingsOf } from '@/lib/plan/findings';
import { namedCredentials, namingCredentials } from '@/lib/plan/import/named-credentials';
import type { Plan } from '@/lib/plan/schema';
import { type CommandContext, type ExitCode, exitCodes, type OptionValues } from '../command';
import { placed } from '../findings';
import type { PlanHead, Review, RunSummary, StoredPlan } from './answers';
import { type Api, ApplyError } from './api-client';
import { checkHosts, reviewAfterPreflight } from './check-hosts';
import { followRun } from './follow-run';
import { changeLines, planDiff, reviewFindingLines } from './review-lines';
import { type Credential, wantedPlan } from './wanted-plan';

type Preview = Pick<Review, 'findings' | 'changes' | 'fixes' | 'refused'>;

/** Compare, save, check, install, follow. @throws ApplyError */
export async function applyPlan(
  context: CommandContext,
  api: Api,
  file: Plan,
  options: OptionValues,
): Promise<ExitCode> {
  const { translate, print } = context;
  const show = (lines: string[]) => lines.length > 0 && print(lines.join('\n'));
  const confirm = async (question: string) => {
    if (options.yes || (await context.confirm(translate(question, { name: file.name })))) return;
    throw new ApplyError(translate('cli.apply.declined'));
  };

  const stored = await storedPlan(context, api, file.name, options['plan-id']);
  const credentials = await api.get<Credential[]>('/credentials');
  const plan = wantedPlan(translate, file, credentials, stored?.plan);
  const diff = stored && planDiff(namingCredentials(stored.plan, credentials), namingCredentials(plan, credentials));
  const state = !diff ? 'new' : diff.length > 0 ? 'changed' : 'unchanged';
  const values = { name: plan.name, revision: stored?.revision ?? 0, hosts: plan.hosts.length };
  show([translate(`cli.apply.plan.${state}`, values), ...(diff ?? [])]);

  const preview = stored
    ? await api.send<Preview>('POST', `/plans/${stored.id}/review`, { plan })
    : previewOfNew(context, plan);
  show(changeLines(translate, preview));
  const blocks = preview.findings.some(({ severity }) => severity === 'block');
  // Other blocking findings may disappear with fresh facts. A refused change would stay in the plan and block upgrades.
  const refused = preview.refused !== null || (blocks && preview.changes.some((each) => each.class !== 'in-place'));
  if (options['dry-run'] || refused) {
    show(reviewFindingLines(translate, preview.findings));
    print(translate(refused ? 'cli.apply.refused' : 'cli.apply.dryRun'));
    return blocks || refused ? exitCodes.blocked : exitCodes.done;
  }

  if (stored) await refuseWhileBusy(context, api, stored.id);
  if (state !== 'unchanged') await confirm('cli.apply.askSave');
  const { id, revision } = state === 'unchanged' && stored ? stored : await save(api, plan, stored);
  const page = `${api.url}/plans/${id}`;
  if (state !== 'unchanged') print(translate('cli.apply.saved', { revision, url: page }));

  const trust = async () =>
    options['accept-new-host-keys'] === true ||
    (!options.yes && (await context.confirm(translate('cli.apply.askKeys'))) === true);
  await checkHosts(context, api, plan, trust);
  const review = await reviewAfterPreflight(context, api, id);
  if (review.revision !== revision) throw new ApplyError(translate('cli.apply.editedMeanwhile', { url: page }));
  show(reviewFindingLines(translate, review.findings));
  if (!review.ready) throw new ApplyError(review.refused ?? translate('cli.apply.blocked', { url: `${page}/review` }));

  await confirm('cli.apply.askInstall');
  const { runId, number } = await api.send<{ runId: string; number: number }>('POST', `/plans/${id}/install`, {
    revision,
    runbookSha256: review.runbookSha256,
  });
  const url = `${page}/runs/${number}`;
  print(translate('cli.apply.started', { number, url }));
  const run = await followRun(context, api, runId, options.verbose === true);
  for (const step of run.failedSteps) print(`${step.id}  [${step.code}]\n${step.message.replace(/^/gm, '    ')}`);
  print(translate('cli.apply.ended', { number, state: run.state, url }));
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

/** Slipway knows nothing about a new plan yet, so this is what `plan check` finds. */
function previewOfNew(context: CommandContext, plan: Plan): Preview {
  const found = findingsOf({ plan, facts: {}, bundle: null, now: Date.now() });
  const findings = placed(context, found, () => ({ line: 1, column: 1 }));
  return { changes: [], refused: null, findings: findings.map((each) => ({ ...each, risk: each.risk === true })) };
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
