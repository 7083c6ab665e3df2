import { allowed, type SessionUser } from '@/lib/auth/permissions';
import { db } from '@/lib/store/db';

const where = { name: 'admin-kubeconfig' };

export const isAdminRestricted = async (): Promise<boolean> => (await db().restriction.count({ where })) > 0;

export async function restrictAdmin(restricted: boolean): Promise<void> {
  if (restricted) await db().restriction.createMany({ data: where, skipDuplicates: true });
  else await db().restriction.deleteMany({ where });
}

/**
 * Whether a user with `kubeconfig:read` may also download cluster credentials that can't be revoked. Only users and
 * tokens that could lift the restriction are exempt from it.
 */
export const canReadAdminKubeconfig = async (user: Pick<SessionUser, 'role' | 'token'>): Promise<boolean> =>
  allowed(user, 'people:write') || !(await isAdminRestricted());
