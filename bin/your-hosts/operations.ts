import type { Run, RunSummary } from '@/cli/apply/answers';
import { followRun } from '@/cli/apply/follow-run';
import { saveProgress } from './progress';
import { planPath, type Session } from './session';

export class RunFailure extends Error {
  constructor(
    message: string,
    readonly steps: Run['failedSteps'],
  ) {
    super(message);
  }
}

/** Waits for a scheduled backup, or for a run that outlived an interrupted attempt. */
export async function waitUntilIdle(session: Session): Promise<void> {
  const { api, progress } = session;
  for (const { id, finishedAt } of await api.get<RunSummary[]>(`/runs?planId=${progress.planId}`))
    if (finishedAt === null) await followRun(session, api, id, false);
}

/** Starts an operation, unless an earlier attempt's run is still running or has succeeded. */
export async function startOperation(
  session: Session,
  operation: string,
  form: Record<string, string> = {},
): Promise<void> {
  const { api, progress, plan } = session;
  if (progress.runId && !(await hasFailed(session))) return;
  await waitUntilIdle(session);
  const path = `${planPath(session)}/operations/${operation}`;
  const preview = await api.send<{ form: object; runbookSha256: string }>('POST', `${path}/preview`, { form });
  const request = { form: preview.form, runbookSha256: preview.runbookSha256, name: plan.name };
  const { runId, number } = await api.send<{ runId: string; number: number }>('POST', path, request);
  progress.runId = runId;
  saveProgress(session);
  session.print(runUrl(session, number));
}

export async function hasFailed({ api, progress }: Session): Promise<boolean> {
  const { state, finishedAt } = await api.get<Run>(`/runs/${progress.runId}`);
  return finishedAt !== null && state !== 'succeeded';
}

/** Follows the stage's run to its end. @throws RunFailure, also if the run continued without a failed step */
export async function finishOperation(session: Session): Promise<void> {
  const { api, progress, options, translate } = session;
  const { state, number, failedSteps } = await followRun(
    session,
    api,
    String(progress.runId),
    options.verbose === true,
  );
  if (state === 'succeeded' && failedSteps.length === 0) return;
  const lines = failedSteps.map(({ id, code, message }) => `${id}  [${code}]\n${message.replace(/^/gm, '    ')}`);
  const ended = translate('cli.apply.ended', { number, state, url: runUrl(session, number) });
  throw new RunFailure([...lines, ended].join('\n'), failedSteps);
}

const runUrl = (session: Session, number: number) => `${session.api.url}${planPath(session)}/runs/${number}`;
