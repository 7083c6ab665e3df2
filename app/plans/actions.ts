'use server';

import { revalidatePath } from 'next/cache';
import { z } from 'zod';
import { credentialFailure } from '@/app/settings/credential-failure';
import { action } from '@/lib/auth/action';
import { ActionFailure } from '@/lib/auth/action-failure';
import { audit } from '@/lib/auth/audit';
import { allowed } from '@/lib/auth/permissions';
import { destinationsOf } from '@/lib/plan/credentials/credential-destinations';
import { textLimits } from '@/lib/plan/document/read-yaml';
import { columnKinds } from '@/lib/plan/import/columns';
import { importAny } from '@/lib/plan/import/import-any';
import { withCredentials } from '@/lib/plan/import/secret-list';
import { importedWithRainbond } from '@/lib/plan/import/with-rainbond';
import { planRequestSchema, requestedPlan } from '@/lib/plan/plan-request';
import { bindImportedCredentials } from '@/lib/store/credentials';
import { createPlan, deletePlan, getPlan, PlanStoreError } from '@/lib/store/plans';
import { deleteImportedCredentials, importChoiceSchema, storeImportedCredentials } from '@/lib/store/seal-imported';
import { checkDestinations } from './check-destinations';
import { checkPlan, checkPlanTexts } from './check-plan';
import { importSourceOf, importSourceSchema } from './import-source';

/** The top bar on every page shows plan names and their latest runs. */
const refreshBar = () => revalidatePath('/', 'layout');

export const createPlanFromTemplate = action(
  'plan:write',
  planRequestSchema,
  async (request, user): Promise<{ planId: string }> => {
    const { name, template, rainbond } = request;
    const document = requestedPlan(request);
    await checkPlan(user, document);
    const { planId } = await createPlan({ document, userId: user.id });
    await audit(user, 'plan.create', `plan:${planId}`, {
      name,
      template,
      ...(rainbond && { rainbond: document.rainbond.kind }),
    });
    refreshBar();
    return { planId };
  },
);

/**
 * Imports a plan from any supported format. The server parses the text again, so the client's preview determines only
 * the name, the column mapping, whether to add Rainbond, and the handling of each secret.
 */
export const importPlan = action(
  'plan:write',
  importSourceSchema.extend({
    filename: z.string().max(255),
    name: z.string().min(1).max(100),
    choices: z.array(importChoiceSchema).max(textLimits.items),
    columns: z.record(z.string().max(255), z.enum(columnKinds)).optional(),
    rainbond: z.boolean().optional().meta({
      description: 'Adds Rainbond and the roles and services that it needs. Slipway plans and ROI files are unchanged',
    }),
  }),
  async ({ filename, name, choices, columns, rainbond, ...source }, user) => {
    const { text, encoding, workbook } = await importSourceOf(source);
    const { format, imported } = importAny(text, filename, encoding, undefined, { columns, workbook });
    if (!imported) throw new ActionFailure('invalid-input', undefined, { text: 'import-unreadable' });
    if (choices.length !== imported.secrets.length) {
      throw new ActionFailure('invalid-input', undefined, { choices: 'import-choices' });
    }
    const seals = choices.some(({ use }) => use === 'make');
    if (seals && !allowed(user, 'credential:write')) throw new ActionFailure('forbidden');
    const plan = rainbond ? importedWithRainbond(imported.plan, format) : imported.plan;
    checkPlanTexts({ ...plan, name });
    const result = await storeImportedCredentials(imported.secrets, choices);
    if ('problem' in result) throw credentialFailure(result);
    try {
      const document = { ...withCredentials(plan, result.sealed), name };
      const destinations = destinationsOf(document);
      const made = result.made.map(({ id }) => id);
      await bindImportedCredentials(made, destinations);
      await checkDestinations(
        user,
        destinations.filter(({ credential }) => !made.includes(credential)),
      );
      const { planId } = await createPlan({ document, userId: user.id });
      for (const { id, name: credential, kind } of result.made) {
        await audit(user, 'credential.create', `credential:${id}`, { name: credential, kind });
      }
      await audit(user, 'plan.import', `plan:${planId}`, { name, format: String(format) });
      refreshBar();
      const { notCarriedOver, guesses } = imported;
      return { planId, notCarriedOver, guesses, ...(workbook && { sheet: workbook.sheet, sheets: workbook.sheets }) };
    } catch (error) {
      await deleteImportedCredentials(result);
      throw error;
    }
  },
);

export const duplicatePlan = action(
  'plan:write',
  z.object({ planId: z.string() }),
  async ({ planId }, user): Promise<{ planId: string }> => {
    const { document } = await found(planId);
    const copy = { ...document, name: `${document.name.slice(0, 58).toWellFormed()}-copy` };
    const created = await createPlan({ document: copy, userId: user.id });
    await audit(user, 'plan.duplicate', `plan:${created.planId}`, { from: planId });
    refreshBar();
    return { planId: created.planId };
  },
);

/** Deletes the plan with its revisions, secrets and runs. The user confirms by typing its name. */
export const removePlan = action(
  'plan:write',
  z.object({ planId: z.string(), typedName: z.string() }),
  async ({ planId, typedName }, user): Promise<null> => {
    const { name } = await found(planId);
    // Compare only the first 255 characters, because an older plan's name may exceed the request limit.
    if (typedName.slice(0, 255) !== name.slice(0, 255)) throw new ActionFailure('invalid-input');
    try {
      await deletePlan(planId);
    } catch (error) {
      if (error instanceof PlanStoreError)
        throw new ActionFailure(error.code === 'run-active' ? 'run-active' : 'plan-gone');
      throw error;
    }
    await audit(user, 'plan.delete', `plan:${planId}`, { name });
    refreshBar();
    return null;
  },
);

async function found(planId: string) {
  try {
    return await getPlan(planId);
  } catch (error) {
    if (error instanceof PlanStoreError) throw new ActionFailure('plan-gone');
    throw error;
  }
}
