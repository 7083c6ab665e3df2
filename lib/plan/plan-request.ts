import { z } from 'zod';
import { withoutDomains } from './edits/domains';
import { newPlan, planTemplates } from './new-plan';
import { planAnswersSchema, withAnswers } from './plan-answers';
import { addRainbond } from './rainbond/add-rainbond';
import type { Plan } from './schema';

/** A request for a new plan, from the dialog or the API. */
export const planRequestSchema = z.object({
  name: z.string(),
  template: z.enum(planTemplates),
  rainbond: z.boolean().optional().meta({ description: 'Adds Rainbond to a template without it, such as `empty`' }),
  exampleRacks: z
    .boolean()
    .optional()
    .meta({ description: 'With `false`, omits the racks A, B and C that some templates have' }),
  answers: planAnswersSchema.optional(),
});
export type PlanRequest = z.infer<typeof planRequestSchema>;

export function requestedPlan({ name, template, rainbond, exampleRacks = true, answers }: PlanRequest): Plan {
  let plan = newPlan(name, template);
  if (!exampleRacks) plan = withoutDomains(plan);
  if (rainbond) plan = addRainbond(plan);
  return answers ? withAnswers(plan, answers) : plan;
}
