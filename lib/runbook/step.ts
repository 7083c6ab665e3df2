import type { z } from 'zod';
import { quote } from '@/lib/text/quote';
import { scriptFile } from '@/lib/text/script-file';
import type { Milestone } from './milestones';
import { type Step, type StepFile, stepFileSchema, stepSchema } from './runbook';
import { scriptsOfTransfer } from './transfer';

/** sudo's and systemd's PATH may lack /usr/local/bin; messages that scripts read must be in English. */
export const scriptHead =
  'export PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin LC_ALL=C KUBECONFIG=/etc/kubernetes/admin.conf\n';

const draftSchema = stepSchema.omit({ id: true, title: true });
export type StepDraft = Omit<z.input<typeof draftSchema>, 'deadlineSeconds'> & {
  deadlineSeconds?: Partial<Step['deadlineSeconds']>;
  reaches?: readonly Milestone[];
  /** `act` makes a service load `files`: the step is up to date only after an `act` has ended with them. */
  reloads?: true;
};

export function stepId(action: string, host: { name: string }): string {
  return `${action}/${host.name}`;
}

/** Two minutes is the least that any script gets: a host that is short of processor time needs one for what takes a second elsewhere. */
const usualSeconds = { observe: 120, act: 600, verify: 120 };

/** Files are in place before `act` starts, so they prove nothing. Older releases left no stamp, and their hosts must not restart for that. */
function withLoadedStamp({ action, files = [], observe, act }: StepDraft) {
  const stamp = stampPath(`${action}.loaded`);
  const sums = `sha256sum ${files.map(({ path }) => quote(path)).join(' ')}`;
  return {
    observe: `[ ! -e ${stamp} ] || ${sums} 2>/dev/null | cmp -s - ${stamp} || exit 1\n${observe}`,
    act: `install -D -m 0600 /dev/null ${stamp}\n${act}\n${sums} > ${stamp}`,
  };
}

/** A step from its draft: id, title, the scripts' common head and the usual deadlines filled in. */
export function step({ reaches, reloads, ...draft }: StepDraft): Step {
  const { observe, act } = reloads ? withLoadedStamp(draft) : draft;
  const script = (body: string) => `${scriptHead}${body.trim()}\n`;
  const made = stepSchema.parse({
    ...draft,
    id: stepId(draft.action, { name: draft.host }),
    title: { key: `steps.${draft.action}.title`, values: { host: draft.host } },
    observe: script(observe),
    act: script(act),
    verify: script(draft.verify),
    outputs: (draft.outputs ?? []).map((output) => ({ ...output, read: script(output.read) })),
    ...(draft.keeps && { keeps: { ...draft.keeps, read: script(draft.keeps.read) } }),
    ...(draft.transfer && {
      transfer: {
        ...draft.transfer,
        ...Object.fromEntries(scriptsOfTransfer(draft.transfer).map(([name, text]) => [name, script(text)])),
      },
    }),
    deadlineSeconds: { ...usualSeconds, ...draft.deadlineSeconds },
  });
  return reaches ? { ...made, reaches } : made;
}

export function file(path: string, mode: string, content: string): StepFile {
  return stepFileSchema.parse({ path, mode, content });
}

/** bash: every lasting file of the step is on the host as it should be, else exit 1. */
export function filesInPlace(files: StepFile[]): string {
  const lasting = files.filter(({ path }) => !path.startsWith('/run/'));
  if (lasting.length === 0) return '';
  return `sha256sum --check --status 2>/dev/null <<'FILES' || exit 1
${lasting.map(({ path }) => `@{sha256:${path}}  ${path}`).join('\n')}
FILES`;
}

/** What a step left behind to know later that it ran for exactly this input. */
export function stampPath(action: string): string {
  return `/var/lib/slipway/stamps/${action}`;
}

/**
 * bash functions for a step that installs files too large to hash at every look: `stamp` prints what was installed
 * from what, with size and time of each file.
 */
export function stampOf(
  action: string,
  source: string,
  paths: string[],
): { define: string; check: string; write: string } {
  return {
    define: `stamp() { echo ${quote(source)}; stat -c '%n %s %Y' ${paths.map(quote).join(' ')} 2>/dev/null || echo missing; }`,
    check: `[ -f ${stampPath(action)} ] && [ "$(stamp)" = "$(cat ${stampPath(action)})" ] || exit 1`,
    write: `mkdir -p /var/lib/slipway/stamps\nstamp > ${stampPath(action)}`,
  };
}

/**
 * bash: `wait_for SECONDS WHAT COMMAND…` asks until it succeeds; COMMAND prints the state that it sees, and the last one is
 * in the error.
 */
export const waitFor = scriptFile('lib/runbook/wait-for.sh');
export const applyLong = scriptFile('lib/runbook/apply-long.sh');
export const lastWarning = scriptFile('lib/runbook/last-warning.sh');

/**
 * bash for a verify, after an act that has waited for the same. A cluster goes on working between the two, such as an operator that begins to replace pods:
 * what is undone for a moment is waited for again.
 *
 * @param seconds less than the verify's deadline
 */
export const stillHolds = (check: string, seconds = 90): string => `${waitFor}
if shown=$(${check}); then [ -z "$shown" ] || echo "$shown"; else wait_for ${seconds} 'the check to pass again' ${check} || exit 1; fi`;
