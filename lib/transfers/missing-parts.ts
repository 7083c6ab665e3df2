import { contentOf, type MissingPart } from '@/lib/recovery/manifest';
import { claimsAction, partsOfTransfer, snapshotParts } from '@/lib/runbook/transfer';
import { extractErrorLine } from '@/lib/runs/steps/error-line';
import type { DriveContext } from '@/lib/runs/steps/step-context';
import type { StepError } from '@/lib/runs/view';
import { attemptsOf } from '@/lib/runs/worker/attempt-row';

const reasonOf = ({ host, part, code, message }: StepError): Pick<MissingPart, 'why' | 'detail'> =>
  host && code !== 'no-space'
    ? { why: 'unreachable', detail: host }
    : { why: 'failed', detail: (code !== 'deadline' && extractErrorLine(message).slice(0, 300)) || `${part}: ${code}` };

/** Reads the lines of known-claims.sh. */
function unsavedClaims(error: StepError): MissingPart[] {
  const found = [...error.message.matchAll(/^Not saved \((.+)\): (.+)$/gm)].flatMap(([, detail = '', claims = '']) =>
    claims
      .split(' ')
      .map(
        (name): MissingPart => ({ what: 'volume', name, why: detail.startsWith('bound') ? 'new' : 'failed', detail }),
      ),
  );
  return found.length > 0 ? found : [{ what: 'volume', name: '*', ...reasonOf(error) }];
}

/** What a backup's failed steps should have saved: `parts` by their names, and `claims` that have no step. */
export async function failedParts({ held, steps }: DriveContext) {
  const errors = new Map((await attemptsOf(held.pool, held.runId)).map(({ stepId, error }) => [stepId, error]));
  const parts = new Map<string, MissingPart>();
  const claims: MissingPart[] = [];
  for (const { id, action, keeps, transfer } of steps) {
    const error = errors.get(id);
    if (!error) continue;
    if (action === claimsAction) claims.push(...unsavedClaims(error));
    for (const part of keeps ? [snapshotParts[keeps.of ?? 'etcd']] : partsOfTransfer(transfer))
      parts.set(part, { ...contentOf(part), ...reasonOf(error) });
  }
  return { parts, claims };
}
