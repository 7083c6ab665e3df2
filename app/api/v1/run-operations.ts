import { z } from 'zod';
import * as runs from '@/app/plans/[planId]/runs/[number]/actions';
import * as answers from './answers';
import { type Operation, operation } from './operation';
import * as readings from './readings';

export const runOperations: Operation[] = [
  operation(
    'GET /runs',
    'listRuns',
    'Lists runs of one plan or of all, the newest first.',
    readings.readRuns,
    z.array(answers.runSummary),
  ),
  operation(
    'GET /runs/{runId}',
    'getRun',
    'Reads the state of a run; it has ended when `finishedAt` is set.',
    readings.readRun,
    answers.run,
  ),
  operation(
    'GET /runs/{runId}/lines',
    'listLogLines',
    'Reads log lines of a run after a number.',
    readings.readLines,
    z.array(answers.logLine),
  ),
  operation('POST /runs/{runId}/cancel', 'cancelRun', 'Cancels a run.', runs.cancelRun, answers.nothing),
  operation(
    'POST /runs/{runId}/retry',
    'retryRun',
    'Retries all that failed in a run.',
    runs.retryFailed,
    answers.nothing,
  ),
  operation(
    'POST /runs/{runId}/steps/{stepId}/retry',
    'retryStep',
    'Retries one step of a run.',
    runs.retryStep,
    answers.nothing,
  ),
  operation(
    'POST /runs/{runId}/steps/{stepId}/skip',
    'skipStep',
    'Continues a restore without a failed step that is `skippable`.',
    runs.skipStep,
    answers.nothing,
  ),
];
