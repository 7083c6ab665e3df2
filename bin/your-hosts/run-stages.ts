import { type ExitCode, exitCodes } from '@/cli/command';
import { RunFailure } from './operations';
import { resultFile, saveProgress } from './progress';
import { nextStage, type Result, type StageName, stageNames } from './result';
import { errorText } from './retry';
import { checkOwnPlan, type Session } from './session';

export type Stages = Record<StageName, (session: Session) => Promise<void>>;

/** Runs the stages that haven't passed yet, up to the first failure or `--until`. */
export async function runStages(session: Session, stages: Stages): Promise<ExitCode> {
  const { progress, options, print, translate } = session;
  const hasPassed = (name: StageName) => progress.stages[name]?.state === 'passed';
  let failed = false;
  for (const name of stageNames) {
    if (!hasPassed(name)) await runStage(session, name, stages[name]);
    failed = !hasPassed(name);
    if (failed || name === options.until) break;
  }
  const stage = nextStage(progress);
  if (stage) print(translate('cli.yourHosts.resume', { stage }));
  print(translate('cli.yourHosts.result', { file: resultFile(session.folder) }));
  print(`${stageNames.filter(hasPassed).length} passed, ${Number(failed)} failed`);
  return failed ? exitCodes.blocked : exitCodes.done;
}

async function runStage(session: Session, name: StageName, stage: Stages[StageName]): Promise<void> {
  const { progress, signal, api, tell, translate } = session;
  await checkOwnPlan(session);
  session.print(`── ${name}`);
  const { attempts = 0, seconds = 0 } = progress.stages[name] ?? {};
  const record: Result['stages'][StageName] = { state: 'unfinished', attempts: attempts + 1, seconds, failedSteps: [] };
  progress.stages[name] = record;
  saveProgress(session);
  const began = Date.now();
  try {
    await stage(session);
    record.state = 'passed';
    progress.runId = undefined;
  } catch (error) {
    if (!signal.aborted) record.state = 'failed';
    // The rest of a step's ID names its host.
    if (error instanceof RunFailure)
      record.failedSteps = error.steps.map(({ id, code }) => ({ action: id.replace(/\/.*/, ''), code }));
    tell(signal.aborted ? translate('cli.apply.interrupted', { url: `${api.url}/runs` }) : errorText(session, error));
  }
  record.seconds += Math.round((Date.now() - began) / 1000);
  saveProgress(session);
}
