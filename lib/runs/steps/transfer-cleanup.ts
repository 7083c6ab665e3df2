import type { StepContext } from './step-context';

/**
 * Runs a transfer's cleanup script, even after cancellation. Tries the fallback hosts instead of waiting for an
 * unreachable host. A cleanup error must not mask the transfer's error.
 */
export async function runTransferCleanup({ drive, step }: StepContext, script: string | undefined): Promise<void> {
  if (!script) return;
  for (const host of [step.host, ...(step.fallbackHosts ?? [])])
    if (await drive.hosts.script(host, script, { deadlineMs: 120_000, signal: drive.shutdown }).catch(() => null))
      return;
}
