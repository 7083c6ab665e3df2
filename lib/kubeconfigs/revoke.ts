import { audit } from '@/lib/auth/audit';
import { startPeriodicTask } from '@/lib/cluster/repeat';
import { log } from '@/lib/log/log';
import { db } from '@/lib/store/db';
import { isPassive } from '@/lib/store/passive';
import { readReports } from '@/lib/watch/reports';
import { deleteAccount, listAccounts } from './accounts';

const roundMs = 3_000;
const retryMs = 30_000;
/** An etcd restore brings deleted accounts back, so clusters are checked again until their last token expires. */
const recheckMs = 300_000;

export type PendingRevocation = { user: string; cluster: string };

/** Lists kubeconfigs of removed or demoted users that haven't been revoked in the cluster yet. */
export async function pendingRevocations(): Promise<PendingRevocation[]> {
  const grants = await db().kubeconfigGrant.findMany({
    where: { state: 'revoking', expiresAt: { gt: new Date() } },
    distinct: ['planId', 'userId'],
    include: { user: { select: { name: true } }, plan: { select: { name: true } } },
  });
  return grants.map(({ user, plan }) => ({ user: user.name, cluster: plan.name }));
}

/** Deletes each of the plan's accounts that has no valid grant. */
async function reconcile(planId: string, now: number): Promise<void> {
  const grants = db().kubeconfigGrant;
  const namesOf = async (where: { state: string; expiresAt?: { gt: Date } }) =>
    (await grants.findMany({ where: { planId, ...where } })).map(({ account }) => account);
  const revoking = await namesOf({ state: 'revoking' });
  // Loaded on demand: the Kubernetes client takes 80 MB of memory.
  const { askCluster } = await import('@/lib/cluster/open-reader');
  await askCluster(planId, async (api) => {
    // List accounts before grants, because a grant is recorded before its account is created.
    const accounts = await listAccounts(api, planId);
    const valid = new Set(await namesOf({ state: 'valid', expiresAt: { gt: new Date(now) } }));
    for (const name of new Set([...revoking, ...accounts])) {
      if (valid.has(name)) continue;
      await deleteAccount(api, name);
      const grant = await grants.findFirst({ where: { account: name } });
      const reason = !grant ? 'unknown' : grant.state === 'valid' ? 'expired' : 'revoked';
      if (accounts.includes(name)) await audit(null, 'kubeconfig.revoke', `plan:${planId}`, { account: name, reason });
    }
  });
  await grants.updateMany({ where: { account: { in: revoking } }, data: { state: 'revoked' } });
  await grants.deleteMany({ where: { planId, expiresAt: { lte: new Date(now) } } });
}

export class Revoker {
  readonly #last = new Map<string, { at: number; failed: boolean }>();

  async round(now = Date.now()): Promise<void> {
    if (await isPassive()) return this.#last.clear();
    const plans = await db().plan.findMany({
      where: { OR: [{ health: { isNot: null } }, { kubeconfigs: { some: {} } }] },
      select: { id: true, name: true, kubeconfigs: { select: { state: true } } },
    });
    const due = plans.filter(({ id, kubeconfigs }) => {
      const last = this.#last.get(id);
      // Reconcile once at startup, because a restored database has no record of kubeconfigs issued after the backup.
      if (!last) return true;
      if (kubeconfigs.some(({ state }) => state === 'revoking')) return !last.failed || now - last.at >= retryMs;
      return (last.failed || kubeconfigs.length > 0) && now - last.at >= recheckMs;
    });
    await Promise.all(due.map((plan) => this.#attempt(plan, now)));
  }

  async #attempt({ id, name }: { id: string; name: string }, now: number): Promise<void> {
    // Waits until the watch reaches the cluster: repeating a refused SSH login could lock the account.
    const [report] = await readReports(id, now);
    if (report?.hosts.length === 0) return;
    try {
      await reconcile(id, now);
      this.#last.set(id, { at: now, failed: false });
    } catch (error) {
      const details = { cluster: name, error: (error as Error).message };
      if (!this.#last.get(id)?.failed) log('warn', 'watch', 'personal kubeconfigs can’t be checked', details);
      this.#last.set(id, { at: now, failed: true });
    }
  }
}

export function startRevoker(): { stop: () => Promise<void> } {
  const revoker = new Revoker();
  return { stop: startPeriodicTask(roundMs, () => revoker.round()) };
}
