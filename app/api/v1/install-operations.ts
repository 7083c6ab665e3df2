import { z } from 'zod';
import * as accepting from '@/app/plans/[planId]/review/accept-actions';
import { searchArtifacts } from '@/app/plans/[planId]/review/artifact-actions';
import { prepareUpdate } from '@/app/plans/[planId]/review/update-actions';
import * as answers from './answers';
import { type Operation, operation } from './operation';
import * as readings from './readings';
import * as handlers from './run-handlers';

export const installOperations: Operation[] = [
  operation(
    'POST /plans/{planId}/artifacts',
    'searchArtifacts',
    'Searches the sources for the files of an online install. `begin: true` starts; ask again with `false` until `state` is found.',
    searchArtifacts,
    z.object({ state: z.enum(['asking', 'found', 'failed']) }).loose(),
  ),
  operation(
    'GET /plans/{planId}/review',
    'reviewPlan',
    'Reads what an install of the newest revision would run, and everything that blocks it.',
    readings.readReview,
    answers.review,
  ),
  operation(
    'POST /plans/{planId}/review',
    'previewPlan',
    'Compares an edited plan with the installed cluster, and lists its findings. Saves nothing.',
    readings.previewPlan,
    answers.review.pick({ findings: true, refused: true, changes: true, fixes: true }),
  ),
  operation(
    'POST /plans/{planId}/findings/accept',
    'acceptFindings',
    'Accepts warnings and risks of the review, with a reason.',
    accepting.acceptFindings,
    answers.newRevision,
  ),
  operation(
    'POST /plans/{planId}/findings/withdraw',
    'withdrawFindings',
    'Withdraws what acceptFindings accepted.',
    accepting.withdrawFindings,
    answers.newRevision,
  ),
  operation(
    'POST /plans/{planId}/update',
    'prepareUpdate',
    'Sets the plan fields that the review’s finding `plan.update` names. The next install applies the fixes.',
    prepareUpdate,
    answers.newRevision,
  ),
  operation(
    'POST /plans/{planId}/install',
    'startInstall',
    'Starts the install that reviewPlan described, named by its revision and runbookSha256.',
    handlers.startInstall,
    answers.startedRun,
  ),
];
