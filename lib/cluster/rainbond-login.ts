import {
  administratorOutput,
  administratorSecret,
  noAdministrator,
} from '@/lib/runbook/rainbond/console/console-setup';
import { getRevision } from '@/lib/store/plans';
import { pool } from '@/lib/store/pool';
import { unseal } from '@/lib/store/seal';
import { consoleAddress } from './entry-ports';
import { loadInstalledState } from './installed';

export type RainbondLogin = { url: string; user: string; password: string };

/**
 * Returns the Rainbond console administrator's login, with the generated or last recorded password. Null if Slipway
 * created no account or Rainbond was uninstalled. Secret: return it only to users with `kubeconfig:read`.
 */
export async function rainbondLogin(planId: string): Promise<RainbondLogin | null> {
  const { rows } = await pool().query<{ number: number; revision: number; name: string; password: string }>(
    `SELECT run.number, run.plan_revision AS revision, name.sealed AS name, coalesce(recorded.sealed, password.sealed) AS password
     FROM run JOIN run_value name ON name.run_id = run.id AND name.key = $2
       JOIN run_value password ON password.run_id = run.id AND password.key = 'secret:' || $3::text
       LEFT JOIN plan_secret recorded ON recorded.plan_id = run.plan_id AND recorded.key = $3
     WHERE run.plan_id = $1 ORDER BY run.number DESC LIMIT 1`,
    [planId, `output:${administratorOutput}`, administratorSecret.id],
  );
  const [row] = rows;
  if (!row || ((await loadInstalledState(planId))?.uninstalledBy ?? 0) > row.number) return null;
  const user = unseal(row.name);
  const url = consoleAddress((await getRevision(planId, row.revision)).document);
  return user === noAdministrator || url === null ? null : { url, user, password: unseal(row.password) };
}
