import { z } from 'zod';
import * as preflight from '@/app/plans/[planId]/preflight/actions';
import * as answers from './answers';
import { type Operation, operation } from './operation';
import * as readings from './readings';
import * as handlers from './run-handlers';

export const preflightOperations: Operation[] = [
  operation(
    'POST /plans/{planId}/preflight',
    'startPreflight',
    'Starts the checks of a plan’s hosts.',
    preflight.startPreflight,
    z.object({ reportId: z.string() }),
  ),
  operation(
    'GET /plans/{planId}/preflight',
    'getPreflight',
    'Reads the newest preflight, also while it runs: `report.state` says whether it has ended.',
    readings.readPreflight,
    answers.preflight,
  ),
  operation(
    'DELETE /plans/{planId}/preflight',
    'stopPreflight',
    'Stops the preflight.',
    preflight.stopPreflight,
    answers.nothing,
  ),
  operation(
    'POST /plans/{planId}/preflight/accept',
    'acceptCheck',
    'Accepts what a check found on some hosts, with a reason.',
    preflight.acceptFinding,
    answers.newRevision,
  ),
  operation(
    'POST /plans/{planId}/preflight/withdraw',
    'withdrawCheck',
    'Withdraws what acceptCheck accepted.',
    preflight.withdrawFinding,
    answers.newRevision,
  ),
  operation(
    'POST /plans/{planId}/fixes/preview',
    'previewFix',
    'Shows what would repair a finding of the preflight.',
    handlers.previewFix,
    z.object({ sha256: z.string(), script: z.string(), hosts: z.array(z.string()) }).loose(),
  ),
  operation(
    'POST /plans/{planId}/fixes',
    'startFix',
    'Runs the fix that previewFix showed.',
    handlers.startFix,
    answers.startedRun,
  ),
];
