import { z } from 'zod';
import { ActionFailure } from '@/lib/auth/action-failure';
import { HostError } from '@/lib/hosts/error';
import { prepareFix } from '@/lib/operations/fix/prepare';
import { migrateConsole } from '@/lib/operations/migrate-console/operation';
import { OperationRefused } from '@/lib/operations/operation-refused';
import type { PreparedOperation } from '@/lib/operations/prepared';
import {
  operationRequestSchema,
  prepareOperationForUser,
  runbookOf,
  startInput,
  startOperation,
} from '@/lib/operations/start';
import { runbookSha256 } from '@/lib/runbook/sha256';
import { readOnlyAction } from './operation';
import { plainSection, plainText } from './plain-text';

/** Published endpoints for individual operations. Each wraps `operations/{operation}` with its own field names. */

const ofPlan = startInput.pick({ planId: true });
const shown = startInput.pick({ planId: true, runbookSha256: true });
const named = shown.extend({ name: z.string() });

/** The start request must include the hash returned here. */
function summaryOf(operation: string, prepared: PreparedOperation) {
  const { runbook, sha256 } = runbookOf(operation, prepared);
  // Include the form's host: a powered-off host has no steps, even if the operation targets it.
  const named = new Set([...runbook.steps.map(({ host }) => host), prepared.form.host]);
  const hosts = [...runbook.hosts, ...prepared.plan.hosts].map(({ name }) => name).filter((name) => named.has(name));
  return { runbookSha256: sha256, steps: runbook.steps.length, hosts: [...new Set(hosts)] };
}

const preview = async (...[asked, user]: Parameters<typeof prepareOperationForUser>) =>
  summaryOf(asked.operation, await prepareOperationForUser(asked, user));

export const previewOperation = readOnlyAction('run:start', operationRequestSchema, async (asked, user) => {
  const prepared = await prepareOperationForUser(asked, user);
  const render = await plainText(asked.operation);
  const { refused, why, form, choices = {} } = prepared;
  const sections = !refused || 'accept' in form ? ((await prepared.sections?.()) ?? []) : [];
  const listed = 'accept' in form && sections.find(({ title }) => title.text === 'section.risks');
  const risks = listed ? listed.lines.map(render) : [];
  // Include the risks in the error, so that an API client can review them before accepting them.
  if (refused && risks.length > 0) {
    const values = { ...refused.values, risks: risks.join('\n') };
    throw new OperationRefused(asked.operation, { refused: { ...refused, values }, why });
  }
  return {
    ...summaryOf(asked.operation, prepared),
    risks,
    form,
    choices: Object.fromEntries(Object.entries(choices).map(([field, all]) => [field, all.map(({ value }) => value)])),
    sections: sections.map((section) => plainSection(section, render)),
  };
});

export const startInstall = readOnlyAction(
  'run:start',
  shown.extend({ revision: z.number().int().min(1) }),
  (input, user) => startOperation({ ...input, operation: 'install', form: {}, name: '' }, user),
);

const removed = { hostFiles: z.boolean(), hostNames: z.boolean().default(true) };
const yesOrNo = (chosen: boolean) => (chosen ? 'yes' : 'no');
const uninstall = ({ hostFiles, hostNames }: { hostFiles: boolean; hostNames: boolean }) => ({
  operation: 'uninstall-rainbond' as const,
  form: { hosts: yesOrNo(hostFiles), names: yesOrNo(hostNames) },
});

export const previewUninstall = readOnlyAction(
  'run:start',
  ofPlan.extend({ ...removed, hostFiles: removed.hostFiles.default(false) }),
  (input, user) => preview({ planId: input.planId, ...uninstall(input) }, user),
);

export const startUninstall = readOnlyAction('run:start', named.extend(removed), (input, user) =>
  startOperation({ ...input, ...uninstall(input) }, user),
);

export const previewConsoleMove = readOnlyAction(
  'run:start',
  ofPlan.extend({ form: migrateConsole.form }),
  (input, user) => preview({ ...input, operation: 'migrate-console' }, user),
);

export const startConsoleMove = readOnlyAction(
  'run:start',
  named.extend({ form: migrateConsole.form }),
  (input, user) => startOperation({ ...input, operation: 'migrate-console' }, user),
);

const finding = ofPlan.extend({ check: z.string(), hosts: z.array(z.string()).min(1).max(1000) });

/** Reads the affected files on the hosts and returns only the lines that would change. */
export const previewFix = readOnlyAction('host:connect', finding, async ({ planId, check, hosts }) => {
  const { runbook, refused, why, script, changes } = await prepareFix(planId, { check, hosts: hosts.join(',') });
  if (why?.code === 'gone') throw new ActionFailure('finding-gone', refused?.values);
  if (!runbook) return { script: '', hosts: [], files: [], sha256: '' };
  const files = await changes().catch((error) => {
    throw error instanceof HostError ? new ActionFailure(`errors.${error.code}`, error.values) : error;
  });
  return { script, hosts: runbook.steps.map(({ host }) => host), files, sha256: runbookSha256(runbook) };
});

export const startFix = readOnlyAction(
  'run:start',
  finding.extend({ sha256: startInput.shape.runbookSha256 }),
  ({ planId, check, hosts, sha256 }, user) => {
    const form = { check, hosts: hosts.join(',') };
    return startOperation({ planId, operation: 'fix', form, name: '', runbookSha256: sha256 }, user);
  },
);
