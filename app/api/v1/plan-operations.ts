import { z } from 'zod';
import * as plan from '@/app/plans/[planId]/actions';
import * as plans from '@/app/plans/actions';
import { ActionFailure } from '@/lib/auth/action-failure';
import { planSchema } from '@/lib/plan/schema';
import * as answers from './answers';
import { type Operation, operation } from './operation';
import * as readings from './readings';

export const planOperations: Operation[] = [
  operation(
    'GET /plans',
    'listPlans',
    'Lists all plans, the last changed first.',
    readings.readPlans,
    z.array(answers.planSummarySchema),
  ),
  operation(
    'POST /plans',
    'createPlan',
    'Makes a plan from a template. `answers` has its hosts, the login to them and free addresses, as far as they are known.',
    plans.createPlanFromTemplate,
    answers.planId,
  ),
  operation(
    'POST /plans/import',
    'importPlan',
    'Makes a plan of a file: a plan’s YAML, or another program’s. `choices` has one entry for each secret in it.',
    plans.importPlan,
    answers.importedPlan,
  ),
  operation(
    'GET /plans/{planId}',
    'getPlan',
    'Reads the newest revision of a plan.',
    readings.readPlan,
    answers.storedPlan,
  ),
  operation(
    'PUT /plans/{planId}',
    'savePlan',
    'Saves a plan as a new revision on top of `baseRevision`; refused when another one was saved since.',
    plan.savePlanDocument,
    answers.newRevision.partial().loose(),
    (outcome) => {
      if (outcome.kind === 'gone') return new ActionFailure('no-such-plan');
      if (outcome.kind === 'saved') return null;
      return new ActionFailure('plan-conflict', { found: outcome.revision, by: outcome.by });
    },
  ),
  operation(
    'DELETE /plans/{planId}',
    'deletePlan',
    'Deletes a plan with its runs and secrets, and keeps its snapshots. `typedName` is its name.',
    plans.removePlan,
    answers.nothing,
  ),
  operation(
    'POST /plans/{planId}/duplicate',
    'duplicatePlan',
    'Makes a copy of a plan.',
    plans.duplicatePlan,
    answers.planId,
  ),
  operation(
    'GET /plans/{planId}/revisions',
    'listRevisions',
    'Lists the revisions of a plan, the newest first.',
    plan.revisionsOfPlan,
    z.array(answers.revision),
  ),
  operation(
    'GET /plans/{planId}/revisions/{number}',
    'getRevision',
    'Reads a plan as it was.',
    plan.revisionOfPlan,
    planSchema,
  ),
];
