import { HostError } from '@/lib/hosts/error';
import type { Session } from './session';

/** Allows for a slow image pull, or for Longhorn to reattach a volume. */
export const patienceMs = 15 * 60_000;

export function errorText({ translate }: Session, error: unknown): string {
  if (!(error instanceof HostError)) return (error as Error).message;
  return `${translate(`hosts.errors.${error.code}`, error.values)}\n${error.stderr}`.trim();
}

/** Repeats an attempt while the cluster settles, and prints each new reason. */
export async function retry<T>(session: Session, attempt: () => Promise<T>): Promise<T> {
  const deadline = Date.now() + patienceMs;
  for (let last = ''; ; await session.api.pause()) {
    try {
      return await attempt();
    } catch (error) {
      if (session.signal.aborted || Date.now() > deadline) throw error;
      const reason = errorText(session, error);
      if (reason !== last) session.tell(session.translate('cli.yourHosts.waiting', { reason }));
      last = reason;
    }
  }
}
