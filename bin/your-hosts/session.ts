import type { PlanHead, StoredPlan } from '@/cli/apply/answers';
import { type Api, connect } from '@/cli/apply/api-client';
import { type CommandContext, UnreadableError } from '@/cli/command';
import { sshEndpointKey, sshEndpointOfHost } from '@/lib/plan/place';
import type { Plan } from '@/lib/plan/schema';
import type { Input } from './input';
import { type Progress, readProgress } from './progress';
import { nextStage } from './result';

export type Session = Input & CommandContext & { api: Api; signal: AbortSignal; progress: Progress };

/** Setting a backup target can include the download of restic. */
const timing = { pollMs: 2000, requestMs: 300_000, outageMs: 300_000 };

/** Connects to Slipway, and loads the progress of an earlier attempt. */
export async function openSession(context: CommandContext, input: Input): Promise<Session> {
  const { folder } = input;
  const progress = readProgress(context, folder);
  if (!nextStage(progress)) throw new UnreadableError(context.translate('cli.yourHosts.finished', { folder }));
  const signal = context.interrupted();
  const api = await connect(context, input.options, signal, timing);
  // Only owners can read this. Another role's token would fail much later, at the backup target.
  await api.get('/backups');
  return { ...context, ...input, api, signal, progress };
}

export const planPath = ({ progress }: Session): string => `/plans/${progress.planId}`;

const identity = ({ name, hosts }: Plan) => [name, ...hosts.map(sshEndpointOfHost).map(sshEndpointKey).sort()].join();

/** Refuses a stored plan that this test didn't create, or whose hosts the user didn't confirm. */
export async function checkOwnPlan(session: Session): Promise<void> {
  const { api, plan, progress, folder, translate } = session;
  if (!progress.planId) {
    if ((await api.get<PlanHead[]>('/plans')).some(({ name }) => name === plan.name))
      throw new UnreadableError(translate('cli.yourHosts.planExists', { name: plan.name }));
    return;
  }
  const stored = await api.get<StoredPlan>(planPath(session));
  // Until there is a cluster, the user can correct an address in the file.
  if (nextStage(progress) === 'install' && !stored.installed) return;
  if (identity(stored.plan) !== identity(plan))
    throw new UnreadableError(translate('cli.yourHosts.otherHosts', { folder }));
}
