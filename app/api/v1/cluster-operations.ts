import { z } from 'zod';
import { scheduleOperation, startOperation } from '@/app/plans/[planId]/operations/actions';
import { resumeSchedules } from '@/app/plans/schedule-actions';
import * as answers from './answers';
import { describedSchema, type Operation, operation } from './operation';
import * as readings from './readings';
import * as handlers from './run-handlers';

export const clusterOperations: Operation[] = [
  operation(
    'GET /plans/{planId}/cluster',
    'getCluster',
    'Asks the cluster that the plan’s install made. Takes up to 10 seconds.',
    readings.readCluster,
    answers.cluster,
  ),
  operation(
    'POST /plans/{planId}/operations/{operation}/preview',
    'previewOperation',
    'Describes what an operation would do. The schema `Form-OPERATION` has the fields of its form.',
    handlers.previewOperation,
    answers.preview.extend({
      risks: z
        .array(z.string())
        .meta({ description: 'What `accept: yes` in the form accepts. A refusal lists them in `values.risks`' }),
      form: z.record(z.string(), z.string()).meta({ description: 'The form with its defaults filled in' }),
      choices: z.record(z.string(), z.array(z.string())).meta({ description: 'Values that the page offers, by field' }),
      sections: z
        .array(z.object({ title: z.string(), lines: z.array(z.string()) }))
        .meta({ description: 'The review as the page shows it: what happens on which host, and what is lost' }),
    }),
  ),
  operation(
    'POST /plans/{planId}/operations/{operation}',
    'startOperation',
    'Starts what previewOperation named with the same form. `name` is the plan’s name, where the page asks for it.',
    startOperation,
    answers.startedRun,
  ),
  operation(
    'GET /plans/{planId}/schedules',
    'listSchedules',
    'Reads which operations the console starts by itself, and how each went the last time.',
    readings.readSchedules,
    describedSchema(
      'By operation: `schedule`, null while it is off, the `last` run, and `trouble` when it could not begin',
    ),
  ),
  operation(
    'PUT /plans/{planId}/schedules/{operation}',
    'scheduleOperation',
    'Has the console start an operation by itself when it is due, at an hour; null ends that.',
    scheduleOperation,
    answers.nothing,
  ),
  operation(
    'POST /schedules/resume',
    'resumeSchedules',
    'Resumes the schedules that a restore paused, of one plan or of all. With `backup:write`, it also makes a passive copy active.',
    resumeSchedules,
    z.object({ resumed: z.number().int() }),
  ),
];
