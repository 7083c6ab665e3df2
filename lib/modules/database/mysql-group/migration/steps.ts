import { clusterStep } from '@/lib/runbook/rainbond/cluster-step';
import type { Step } from '@/lib/runbook/runbook';
import type { ServiceTarget } from '@/lib/runbook/service-target';
import { file } from '@/lib/runbook/step';
import { type ScriptParameters, scriptFile } from '@/lib/text/script-file';
import { addressOutput, rainbondAccount } from '../../in-cluster';

const script = (name: string, parameters: ScriptParameters = {}) =>
  scriptFile(`lib/modules/database/mysql-group/migration/${name}.sh`, parameters);

const database = (name: string) =>
  `{host: "@{output:${addressOutput}}", port: 3306, name: ${name}, username: ${rainbondAccount.user}, password: "@{secret:${rainbondAccount.secret}|json}"}`;

/** Moves Rainbond's data from its built-in MySQL to the group. Both steps are up to date on a cluster where Rainbond doesn't use rbd-db. */
export function migrationSteps(target: Pick<ServiceTarget, 'runner'>, needs: string[]): Step[] {
  const state = `${script('state')}\nstate=$(migration_state) || exit 1`;
  const copy = clusterStep(target, {
    action: 'mysql-migrate-copy',
    phase: 'database',
    needs,
    observe: `${state}\n[ "$state" != built-in ] || exit 1`,
    act: script('copy', { transfer: script('transfer') }),
    verify: `${state}
[ "$state" != built-in ] || [ "$(progress)" = copied ] || { echo 'The copy of rbd-db is incomplete' >&2; exit 1; }`,
    deadlineSeconds: { act: 12 * 3600 },
    estimateSeconds: 1,
  });
  const patch = '/run/slipway/mysql-migrate-switch/databases.yaml';
  const { region, console } = rainbondAccount;
  const change = clusterStep(target, {
    action: 'mysql-migrate-switch',
    phase: 'database',
    needs: [copy.id],
    reaches: ['database-ready'],
    files: [file(patch, '0600', `spec:\n  regionDatabase: ${database(region)}\n  uiDatabase: ${database(console)}\n`)],
    observe: `${state}\n[ "$state" = none ] || exit 1`,
    act: script('switch', { patch }),
    verify: `${state}
[ "$state" = none ] || { echo 'Rainbond has not switched to the MySQL group' >&2; exit 1; }
echo 'Rainbond does not use the built-in MySQL'`,
    deadlineSeconds: { act: 1800 },
    estimateSeconds: 1,
  });
  return [copy, change];
}
