'use server';
import { z } from 'zod';
import { action } from '@/lib/auth/action';
import { audit } from '@/lib/auth/audit';
import { allowed, type SessionUser } from '@/lib/auth/permissions';
import { plansWithPausedSchedules, resumeSchedulesOf } from '@/lib/operations/schedules/schedules';
import { endPassiveMode } from '@/lib/store/passive';

export const resumeSlipway = action('backup:write', z.object({}), (_input, user) => resume(user));

/** For an owner, also ends passive mode, because scripts that move Slipway finish with this call. */
export const resumeSchedules = action('run:start', z.object({ planId: z.string().optional() }), ({ planId }, user) =>
  resume(user, planId),
);

async function resume(user: SessionUser, planId?: string): Promise<{ resumed: number }> {
  let resumed = 0;
  for (const { id } of await plansWithPausedSchedules(planId)) {
    const count = await resumeSchedulesOf(id, user);
    await audit(user, 'schedule.resume', `plan:${id}`, { count });
    resumed += count;
  }
  // A mistyped plan ID must not activate the instance.
  const activates = allowed(user, 'backup:write') && (planId === undefined || resumed > 0);
  if (activates && (await endPassiveMode())) await audit(user, 'backup.resume', 'backups');
  return { resumed };
}
